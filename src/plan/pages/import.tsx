/**
 * Connects the File, Import dialog to its worker, to the assessment, and to the code that opens the resulting
 * datacenter.
 */
import { Suspense, use, useState } from 'react';
import { useClient } from '../../console/api-hooks/client.tsx';
import type { RisksJob } from '../risks/model/analysis.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { ColumnTable } from '../assessment/views/columns.tsx';
import { ImportDialog, type ImportResult } from '../import/views/import-dialog.tsx';
import { inventorySourceOf } from '../import/views/use-import.ts';
import { requestAssessment } from '../assessment/worker/client.ts';
import { passToAssessment } from '../assessment/worker/saved-question.ts';
import type { AssessmentQuestion } from '../assessment/worker/question.ts';
import type { ImportAnswer } from '../import/inventory/tasks.ts';
import { requestImport } from '../import/inventory/client.ts';
import type { InventorySource } from '../import/inventory/inventory.ts';
import { SUGGESTED, type ImportInput } from '../import/inventory/review.ts';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import { chooseFile } from '../../console/datacenters/choose-file.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { changeDesign } from './change-design.ts';
import { importOf } from './kept-import.ts';
import { fetchJob } from '../risks/views/fetch-job.ts';
import { DEFAULT_HOSTS } from '../assessment/model/hosts.ts';

const chooseFiles = (take: (...files: File[]) => void) =>
  chooseFile(take, true, '.xlsx,.xlsm,.csv,.tsv,.txt,.json');

const questionOf = ({ name, content }: InventorySource): AssessmentQuestion => ({
  title: name,
  source: content,
  choices: {},
  hosts: DEFAULT_HOSTS,
  leaveOut: false,
});

const canAssess = async (source: InventorySource, signal: AbortSignal): Promise<boolean> => {
  const answer = await requestAssessment(questionOf(source), signal);
  return 'rows' in answer && answer.rows.good > 0;
};

type ImportProps = {
  files: LazyFiles;
  given?: readonly File[];
  /** The result of reading `given`, if that has already been done. */
  first?: ImportAnswer;
  goTo: ViewProps['goTo'];
  onClose: () => void;
};

function Importing({
  files,
  given = [],
  first,
  goTo,
  onClose,
  again,
}: ImportProps & { again?: Promise<ImportInput | null> }) {
  const kept = again && use(again);
  const [input] = useState(() => kept ?? { sources: given.map(inventorySourceOf), choices: SUGGESTED });
  const open = async ({ file, input: used }: ImportResult, keep: boolean) =>
    again
      ? changeDesign(files, ({ reimport }) => reimport(file, used)).then(
          ({ run }) => ({ ok: true, run }) as const,
          ({ message }: Error) => ({ ok: false, message }) as const,
        )
      : (await files()).openFile(file, keep, used);
  const leaveFor: typeof goTo = (view) => {
    onClose();
    goTo(view);
  };
  const assess = (source: InventorySource) => {
    passToAssessment(questionOf(source));
    leaveFor('assessment');
  };
  return (
    <ImportDialog
      given={input}
      isAgain={again !== undefined}
      first={first}
      ask={requestImport}
      chooseFiles={chooseFiles}
      Columns={ColumnTable}
      assessment={{ fits: canAssess, open: assess }}
      openFile={open}
      onAssess={() => leaveFor('assessment')}
      onOpened={again ? onClose : () => leaveFor('weak-points')}
      onClose={onClose}
    />
  );
}

/** Risks notes its answers in the datacenter. The review must show them, too. */
const withAnswersOfRisks = async (kept: ImportInput, job: RisksJob): Promise<ImportInput> => {
  const { applied = [] } = job.saved.datacenter as Pick<Scenario, 'applied'>;
  if (!applied.some(({ fixes }) => fixes?.some(({ kind }) => kind === 'answer'))) return kept;
  const { askFacts } = await import('../options/worker/client.ts');
  const inquiry = await askFacts('findQuestions', [{ job, kept, onlyFacts: true }]);
  const given = inquiry!.facts.flatMap((it) =>
    it.origin === 'answered' ? [[it.key, it.value] as const] : [],
  );
  return {
    ...kept,
    choices: { ...kept.choices, answers: { ...kept.choices.answers, ...Object.fromEntries(given) } },
  };
};

/** With `isAgain`, begins with the files and choices of the open datacenter, and changes that one. */
export function Import({ isAgain = false, ...props }: ImportProps & { isAgain?: boolean }) {
  const client = useClient();
  const readKept = async () => {
    const kept = await importOf(await props.files());
    return kept && withAnswersOfRisks(kept, await fetchJob(client)).catch(() => kept);
  };
  const [again] = useState(() => (isAgain ? readKept().catch(() => null) : undefined));
  return (
    <Suspense>
      <Importing {...props} again={again} />
    </Suspense>
  );
}
