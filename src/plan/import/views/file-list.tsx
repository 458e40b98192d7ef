/** The files of an import: how each of their tables was understood, and why a file was not read. */
import { useRef, type ReactNode } from 'react';
import type { InventoryFile, InventorySource, InventoryTableChoices } from '../inventory/inventory.ts';
import { fileProblems } from '../inventory/review-text.ts';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { ReadTable, type ColumnsComponent } from './read-table.tsx';
import type { ImportState } from './use-import.ts';

type FileListProps = {
  files: readonly InventoryFile[];
  /** The sources that `files` were read from. While a request is pending, `importing` has newer ones. */
  sources: readonly InventorySource[];
  importing: ImportState;
  Columns: ColumnsComponent;
  onAdd: () => void;
  children: ReactNode;
};

export function FileList({ files, sources, importing, Columns, onAdd, children }: FileListProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const { sources: latest, setSources } = importing;
  const remove = (content: Blob) => {
    // The button is removed with its file, so the focus would otherwise be lost.
    heading.current?.focus();
    setSources(latest.filter((it) => it.content !== content));
  };
  const choose = (content: Blob, table: number, choices: InventoryTableChoices) =>
    setSources(
      latest.map((it) =>
        it.content === content ? { ...it, choices: { ...it.choices, [table]: choices } } : it,
      ),
    );
  return (
    <section aria-label="Read">
      <header>
        <h4 ref={heading} tabIndex={-1}>
          Read
        </h4>
        <LinkButton onClick={onAdd}>Add files…</LinkButton>
      </header>
      {children}
      <ul>
        {files.map((file, place) => {
          const { content } = sources[place];
          return (
            <li key={`${place} ${file.name} ${content.size}`} className="import-file">
              <p>
                <b>{file.name}</b> <span className="ui-muted">{file.savedAs}</span>{' '}
                <LinkButton label={`Remove ${file.name}`} onClick={() => remove(content)}>
                  Remove
                </LinkButton>
              </p>
              {file.problem && <FormProblem>{fileProblems([file])}</FormProblem>}
              {file.tables.map((table, i) => (
                <ReadTable
                  key={i}
                  table={table}
                  isNeeded={file.problem !== null}
                  choices={latest.find((it) => it.content === content)?.choices?.[i] ?? {}}
                  Columns={Columns}
                  onChange={(choices) => choose(content, i, choices)}
                />
              ))}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
