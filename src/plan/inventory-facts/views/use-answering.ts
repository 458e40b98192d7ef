/** Gives answers about an import to the open datacenter, and reports a failure. */
import type { Answers } from '../model/fact.ts';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { useReplacement } from '../../../console/api-hooks/commands.ts';

/** Opens the datacenter with these answers, and returns its run. Rejects with the reason if nothing was changed. */
export type GiveAnswers = (answers: Answers) => Promise<{ run: number }>;

type Notify = (notice: { kind: 'error'; title: string; text: string }) => void;

export const useAnswering = (giveAnswers: GiveAnswers, notify: Notify) => {
  const readOnly = useReadOnly();
  const { mutateAsync, isPending } = useReplacement(giveAnswers);
  return {
    /** Why no answer can be given now. */
    disabled: isPending ? 'The last answer is being applied.' : readOnly,
    /** Returns the new run, or undefined if nothing was changed. */
    give: (answers: Answers): Promise<number | undefined> =>
      mutateAsync(answers).then(
        ({ run }) => run,
        ({ message }: Error) => {
          notify({ kind: 'error', title: 'The answer was not applied', text: message });
          return undefined;
        },
      ),
  };
};
