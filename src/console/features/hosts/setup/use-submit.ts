/** Submits the action of a dialog, and assigns a refusal to the field that it names. */
import { useCommand } from '../../../api-hooks/commands.ts';
import { fieldProblemText } from '../../../api-hooks/field-text.ts';
import type { ScriptAction } from '../../../../api/client/script-action.ts';
import { useNotify } from '../../../ui/layout/notices.tsx';

/** `fields` are the fields that the dialog shows. `title` is the title of the notice that the job has started. */
export const useSubmit = <Field extends string>(
  fields: readonly Field[],
  title: string,
  onDone: () => void,
) => {
  const { mutate, error, isPending, reset } = useCommand();
  const notify = useNotify();
  const text = error?.message;
  const field = fields.find((one) => one === error?.field?.split('.')[0]);
  return {
    problemAt: (at: Field) => (error && at === field ? fieldProblemText(error) : undefined),
    otherProblem: field === undefined ? text : undefined,
    isRefused: error !== null,
    clearProblem: () => error && reset(),
    submit: (action: ScriptAction) => {
      if (isPending) return;
      mutate(action, {
        onSuccess: (answer) => {
          if ('job' in answer)
            notify({
              kind: 'info',
              title,
              text: `Job ${answer.job.slice('job:'.length)} started.`,
              about: answer.job,
            });
          onDone();
        },
      });
    },
  };
};
