/** Forecasts the effect of a backup or a restore, before the user submits the form. */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { BackupForecast as Told } from '../../../simulation/domain/backup/backup.ts';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { ForecastSentence } from '../../ui/controls/forecast-sentence.tsx';
import type { FormValues } from './start-values.ts';

const PARTS: Partial<Record<ActionForm['operation'], keyof Told>> = {
  backUpVm: 'backup',
  restoreVm: 'restore',
};

const countIn = (value: unknown): number | undefined =>
  typeof value === 'string' && /^[1-9]\d{0,6}$/.test(value.trim()) ? Number(value) : undefined;

/** Shows nothing for another action, or until a virtual machine is chosen. */
export function BackupForecastNote({ form, values }: { form: ActionForm; values: FormValues }) {
  const vm = values['params.vm'];
  const query = { backup: countIn(values['body.backup']), keep: countIn(values['body.keep']) };
  const part = PARTS[form.operation];
  const isRedacted = useDatacenter((state) => state.isRedacted);
  if (part === undefined || typeof vm !== 'string' || vm === '') return null;
  return (
    <section aria-label="Forecast" aria-live="polite">
      {isRedacted ? (
        <p className="ui-muted">{HIDDEN.forecast}</p>
      ) : (
        <Loaded key={vm} vm={vm as VmId} part={part} query={query} />
      )}
    </section>
  );
}

function Loaded({
  vm,
  part,
  query,
}: {
  vm: VmId;
  part: keyof Told;
  query: Record<string, number | undefined>;
}) {
  const { data, error } = useAnswer('backupOutlook', { params: { vm }, query });
  if (data) return <ForecastSentence>{data[part]}</ForecastSentence>;
  return (
    <p className="ui-muted">{error ? 'The forecast could not be loaded.' : 'Calculating the forecast…'}</p>
  );
}
