/** The bottom row of Setup: Undo and More, then Cancel, Next and Save. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { Button } from '../../ui/controls/button.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import { DismissButton } from '../../ui/layout/dialog.tsx';
import { check } from './draft/problems.ts';
import { isBroken } from './draft/typed-file.ts';
import { closeFile, enterSection, goToCell, travel, type Editor } from './editor.ts';
import { MoreMenu, type MoreProps } from './more-menu.tsx';
import { SECTION_IDS, SECTIONS, TABLES } from './tables/sections.ts';

/** How the result is stored. `problem` says why the last attempt failed. */
export type Saving = {
  start: (edited: Scenario) => void;
  label: string;
  notice: ReactNode;
  /** A dialog that opens above Setup. */
  question?: ReactNode;
  problem: string | null;
  isPending: boolean;
};

/** Saves the draft, or goes to the first cell that is in the way. */
const save = (editor: Editor, saving: Saving): void => {
  if (!closeFile(editor)) return;
  const { first: before, draft } = editor.getState();
  const { scenario, refused } = draft;
  const { valid, cells } = check(scenario, TABLES, before);
  if (valid && refused.length === 0) return saving.start(valid);
  const first = refused.at(0) ?? cells.at(0);
  if (first) goToCell(editor, first);
  editor.setState({ note: 'Correct this first. The setup has not been saved.' });
};

export function SetupButtons({ saving, ...more }: MoreProps & { saving: Saving }) {
  const { editor } = more;
  const { file, past, section } = useStore(editor);
  const [next, undo] = [SECTION_IDS.at(SECTION_IDS.indexOf(section) + 1), past.at(-1)];
  return (
    <>
      {file && (
        <Button disabled={isBroken(file)} onClick={() => closeFile(editor)}>
          Back to the tables
        </Button>
      )}
      {file && file.text !== file.first && (
        <Button onClick={() => editor.setState({ file: null })}>Discard the changes of the file</Button>
      )}
      {!file && undo && (
        <ToolButton
          action={{
            id: 'undo',
            label: `Undo ${undo.label}`,
            icon: 'undo',
            shortcut: 'Ctrl+Z',
            run: () => travel(editor, 'past'),
          }}
        />
      )}
      {!file && <MoreMenu {...more} />}
      <p className="setup-notice" role={saving.problem === null ? undefined : 'alert'}>
        {saving.problem ?? saving.notice}
      </p>
      {saving.question}
      <DismissButton />
      {next && !file && (
        <Button data-repeats onClick={() => enterSection(editor, next)}>
          Next: {SECTIONS[next].title}
        </Button>
      )}
      <Button
        look="primary"
        disabled={saving.isPending || isBroken(file)}
        onClick={() => save(editor, saving)}
      >
        {saving.label}
      </Button>
    </>
  );
}
