/** Forecasts the effect of a backup or a restore, before the user submits the form. */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { BackupForecast as Told } from '../../../simulation/domain/backup/backup.ts';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { ForecastSentence } from '../../ui/controls/forecast-sentence.tsx';
import type { ActionArgs } from '../../../simulation/domain/actions.ts';
import type { FormReadResult } from './read-form.ts';

const PARTS: Partial<Record<ActionForm['operation'], keyof Told>> = {
  backUpVm: 'backup',
  restoreVm: 'restore',
};

type Query = Pick<ActionArgs['restoreVm'] & ActionArgs['backUpVm'], 'backup' | 'store' | 'pointAt' | 'keep'>;

/** Shows nothing for another action, or until the form is valid. */
export function BackupForecastNote({ form, read }: { form: ActionForm; read: FormReadResult }) {
  const part = PARTS[form.operation];
  const isRedacted = useDatacenter((state) => state.isRedacted);
  if (part === undefined || !read.ok) return null;
  const { vm } = read.parts.params as { vm: VmId };
  const { backup, store, pointAt, keep } = read.parts.body as Query;
  return (
    <section aria-label="Forecast" aria-live="polite">
      {isRedacted ? (
        <p className="ui-muted">{HIDDEN.forecast}</p>
      ) : (
        <Loaded key={vm} vm={vm} part={part} query={{ backup, store, pointAt, keep }} />
      )}
    </section>
  );
}

function Loaded({ vm, part, query }: { vm: VmId; part: keyof Told; query: Query }) {
  const { data, error } = useAnswer('backupOutlook', { params: { vm }, query });
  if (data) return <ForecastSentence>{data[part]}</ForecastSentence>;
  return (
    <p className="ui-muted">{error ? 'The forecast could not be loaded.' : 'Calculating the forecast…'}</p>
  );
}
