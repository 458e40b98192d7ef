/** Setup: one editor for any datacenter, with its picture and forecast beside the tables. */
import { Tabs } from '@base-ui/react/tabs';
import { useEffect, useEffectEvent, useMemo, useState, type ClipboardEvent, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { pastedTextOf } from '../../ui/input/pasted.ts';
import { useShallow } from 'zustand/react/shallow';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { DraftPreview, type DraftPicture } from '../../components/draft-preview/draft-preview.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { useMedia } from '../../ui/layout/use-media.ts';
import type { CellProblem } from './draft/problems.ts';
import { retyped } from './draft/typed-file.ts';
import { Workspace } from './draft/workspace.ts';
import {
  closeFile,
  createEditor,
  goToStart,
  openSection,
  pasteInto,
  travel,
  type Editor,
  type SetupStart,
} from './editor.ts';
import { FileEditor } from './file-editor.tsx';
import { isChanged, restoreDraft, watchDraft, type KeptDraft } from './kept-draft.ts';
import { endOf, type MoreProps } from './more-menu.tsx';
import { SectionPane } from './section-pane.tsx';
import { SetupButtons, type Saving } from './setup-buttons.tsx';
import { cursorIn, sheetViewOf, type SheetView } from './sheet/sheet-view.ts';
import { isTable } from './sheet/sheet.tsx';
import { SECTION_IDS, sectionOf, sectionWith, type SectionId } from './tables/sections.ts';
import { useChecked } from './use-checked.ts';
import './setup.css';

type SetupProps = SetupStart &
  Pick<MoreProps, 'chooseFile' | 'readBook' | 'onImport'> & {
    title?: string;
    scenario: Scenario;
    /** An unsaved edit of `scenario` to go on with, and the note that explains it. */
    kept?: { draft: KeptDraft; note: string } | undefined;
    onDraft: (draft: KeptDraft | null) => void;
    saving: Saving;
    picture: DraftPicture;
    onClose: () => void;
  };

/** While text is typed, Ctrl+Z is the browser's. */
const undoByKey = (editor: Editor, event: KeyboardEvent): void => {
  const key = event.ctrlKey || event.metaKey ? event.key.toLowerCase() : '';
  const target = event.target as Element;
  if (
    (key !== 'z' && key !== 'y') ||
    editor.getState().file ||
    target.matches('.setup-typing, [type=search]')
  )
    return;
  event.preventDefault();
  event.stopPropagation();
  travel(editor, key === 'y' || event.shiftKey ? 'future' : 'past');
  if (target.closest('table')) editor.setState(({ table }) => ({ focusIn: table }));
};

/** Takes a table that is pasted outside of the sheets, such as right after a click on a tab. */
const pasteAnywhere = (editor: Editor, view: SheetView, event: ClipboardEvent): void => {
  const text = pastedTextOf(event.clipboardData);
  if (editor.getState().file || event.defaultPrevented || !view.table.add || !isTable(text)) return;
  event.preventDefault();
  pasteInto(editor, view.table, text, endOf(view));
};

export function SetupDialog({
  title = 'Setup',
  scenario,
  kept,
  onDraft,
  saving,
  picture,
  chooseFile,
  readBook,
  onImport,
  onClose,
  ...start
}: SetupProps) {
  const [editor] = useState(() => {
    const created = createEditor(scenario, kept ? {} : start);
    if (kept) restoreDraft(created, kept.draft, kept.note);
    // The draft opens where it was left, unless Setup was asked for a certain place.
    if (kept && start.section && kept.draft.file === undefined) goToStart(created, start);
    return created;
  });
  const report = useEffectEvent(onDraft);
  useEffect(() => watchDraft(editor, (now) => report(now)), [editor]);
  // A key that is typed into a cell must not draw the tables again.
  const { draft, file, hasDraft, section, table, cursors, filter, showsAll } = useStore(
    editor,
    useShallow((state) => ({ ...state, typing: null, hasDraft: isChanged(state) })),
  );
  const isPhone = useMedia('(max-width: 699px)');
  const isNarrow = useMedia('(width < 1100px), (height < 480px)');
  const workspace = useMemo(() => new Workspace(draft.scenario), [draft.scenario]);
  const { cells, others, isChecking, validText } = useChecked(scenario, draft.scenario);
  const problems = [...draft.refused, ...cells];
  const views = useMemo(
    () =>
      sectionWith(section)
        .tables.filter((it) => showsAll || !it.isRare?.(workspace))
        .map((it) => sheetViewOf(it, { draft, workspace, problems: cells, filter, showsAll }))
        .filter((it) => it.rows.length > 0 || it.table.addLabel),
    [section, draft, workspace, cells, filter, showsAll],
  );
  const view = views.find((it) => it.table === table) ?? views[0];
  const name = view.nameAt(cursorIn(view, cursors[view.table.id]).row);
  const subject = view.table.subject && name !== '' ? { kind: view.table.subject, name } : undefined;
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- React's events from the dialog bubble up to here
    <div
      hidden
      onKeyDown={(event) => undoByKey(editor, event)}
      onPaste={(event) => pasteAnywhere(editor, view, event)}
    >
      <Dialog
        title={title}
        topic="Setup"
        open
        hasDraft={hasDraft}
        onClose={onClose}
        buttons={<SetupButtons {...{ editor, view, saving, chooseFile, readBook, onImport }} />}
      >
        <Tabs.Root
          className="setup"
          value={section}
          onValueChange={(id: SectionId) => closeFile(editor) && openSection(editor, id)}
        >
          <Tabs.List className="setup-tabs" aria-label="Sections" activateOnFocus>
            {SECTION_IDS.map((id) => (
              <SectionTab key={id} {...{ id, workspace, problems }} />
            ))}
          </Tabs.List>
          <Tabs.Panel
            key={section}
            value={section}
            className="setup-section"
            aria-busy={isChecking}
            tabIndex={-1}
          >
            {file ? (
              <FileEditor {...file} onEdit={(text) => editor.setState({ file: retyped(file.first, text) })} />
            ) : (
              <SectionPane {...{ editor, workspace, views, problems, others, isPhone }} />
            )}
          </Tabs.Panel>
          <DraftPreview text={validText} subject={subject} picture={picture} hidesPicture={isNarrow} />
        </Tabs.Root>
      </Dialog>
    </div>
  );
}

function SectionTab({
  id,
  workspace,
  problems,
}: {
  id: SectionId;
  workspace: Workspace;
  problems: readonly CellProblem[];
}) {
  const { title, main, isCounted } = sectionWith(id);
  const wrong = problems.filter(({ table }) => sectionOf(table) === id).length;
  return (
    <Tabs.Tab value={id} className="ui-tab">
      {title}
      {wrong > 0 ? (
        <StatusShape status="error" title={formatQuantity(wrong, 'refused cell')} />
      ) : (
        isCounted && <small>{` ${main.rows(workspace).length}`}</small>
      )}
    </Tabs.Tab>
  );
}
