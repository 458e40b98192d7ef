/** The File > Import dialog, which turns inventory files into a datacenter after one review page. */
import { useRef } from 'react';
import { useOpening, type OpenOther } from '../../../console/api-hooks/opening.ts';
import { focusBadFigure } from '../../inventory-facts/views/answer-fields.tsx';
import type { ImportAnswer } from '../inventory/tasks.ts';
import type { ImportInput } from '../inventory/review.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { useNoteOfReview } from './lost-review.ts';
import { ReviewPage, type ReviewTools } from './review-page.tsx';
import { StartPage } from './start-page.tsx';
import { useImport, type RequestImport } from './use-import.ts';
import { useIncoming } from './use-incoming.ts';
import './import.css';

export type ImportResult = { file: Blob; input: ImportInput };

type ImportDialogProps = Omit<ReviewTools, 'onAdd'> & {
  given: ImportInput;
  /** `given` is the import of the open datacenter, which the result replaces. Without files, this browser lacks it. */
  isAgain: boolean;
  first: ImportAnswer | undefined;
  ask: RequestImport;
  chooseFiles: (take: (...files: File[]) => void) => void;
  openFile: OpenOther<ImportResult>;
  onAssess: () => void;
  onOpened: () => void;
  onClose: () => void;
};

const WORK_IS_KEPT =
  'Your services, roles, backups, targets, prices and options are kept. Sizes follow the files. Undo returns to the earlier import.';

export function ImportDialog({
  given,
  isAgain,
  first,
  ask,
  chooseFiles,
  openFile,
  onAssess,
  onOpened,
  onClose,
  ...tools
}: ImportDialogProps) {
  const importing = useImport(ask, given, first);
  const { sources, choices, shown, isPending, failure, add } = importing;
  const opening = useOpening(openFile, onOpened);
  const page = useRef<HTMLDivElement>(null);
  useIncoming(add, sources.length > 0);
  useNoteOfReview(sources.length > 0);
  const onAdd = () => chooseFiles(add);
  const open = () => {
    if (!focusBadFigure(page.current) && shown?.file)
      void opening.start({ file: shown.file, input: { sources, choices } });
  };
  const problem =
    failure === null
      ? opening.problem
      : `The import stopped (${failure}). Check the connection, then try again.`;
  return (
    <Dialog
      title={isAgain ? 'Import again' : 'Import your own cluster'}
      open
      wide
      onClose={onClose}
      hasDraft={choices !== given.choices || sources.some((it) => it.choices && !given.sources.includes(it))}
      buttons={
        <>
          <div className="import-note">
            {problem === null ? (
              shown?.file && (isAgain ? WORK_IS_KEPT : opening.kept)
            ) : (
              <FormProblem>{problem}</FormProblem>
            )}
          </div>
          <Button onClick={onClose}>Cancel</Button>
          {shown && (
            <Button
              look="primary"
              disabled={!shown.file || isPending || failure !== null || opening.isPending}
              onClick={open}
            >
              {opening.isLost
                ? 'Import anyway'
                : isAgain
                  ? 'Change the import'
                  : 'Import and find weak points'}
            </Button>
          )}
        </>
      }
    >
      <div ref={page} aria-busy={isPending}>
        {shown ? (
          <ReviewPage {...tools} importing={importing} shown={shown} onAdd={onAdd} />
        ) : isPending ? (
          <p role="status">Reading {sources.length === 1 ? sources[0].name : `${sources.length} files`}…</p>
        ) : (
          <StartPage
            lacksFiles={isAgain && given.sources.length === 0}
            onChoose={onAdd}
            onText={add}
            onAssess={onAssess}
          />
        )}
      </div>
    </Dialog>
  );
}
