/** The parts that the dialogs for a new virtual machine share: the host, the LUN, and the forecast. */
import type { DeploymentPlan, LunChoice } from '../../../../simulation/domain/machines/deployment.ts';
import { HostChooser } from '../../../components/placement/host-chooser.tsx';
import { formatDuration, formatMB } from '../../../../lib/format/format.ts';
import { useNameOf } from '../../../store/hooks.tsx';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { PhaseBar } from '../../../ui/controls/phase-bar.tsx';
import { CheckField, Problem, problemAt, SelectField } from './fields.tsx';
import type { Deployment } from './use-deployment.ts';
import { NewLunField, SystemDiskField } from './volume-fields.tsx';
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';

type Props = { deployment: Deployment };

export function HostPart({ deployment: { placement, host, chooseHost, problem } }: Props) {
  return (
    <>
      <Problem text={problemAt(problem, 'host')} />
      <HostChooser placement={placement} chosen={host} onChoose={chooseHost} />
    </>
  );
}

const keyOf = ({ id }: LunChoice): string => id ?? 'new';

const lunHint = (lun: LunChoice | undefined, isClustered: boolean | null): string | undefined => {
  if (lun?.isShared) return 'All nodes use this volume, so its virtual machines fail over independently.';
  return isClustered
    ? 'Only one node can own a LUN, so a virtual machine needs its own to fail over independently.'
    : undefined;
};

export function StoragePart({ deployment }: Props) {
  const { lun, pickLun, forecast, problem, order, start, setStart } = deployment;
  const nameOf = useNameOf();
  const listed = forecast?.luns ?? [];
  const luns = lun && !listed.some((it) => keyOf(it) === keyOf(lun)) ? [lun, ...listed] : listed;
  const textOf = ({ id, name, array, freeMB }: LunChoice): string =>
    id === null
      ? `${name} (new): ${formatMB(freeMB)} on ${nameOf(array)}`
      : `${name}: ${formatMB(freeMB)} free`;
  const none = [null, forecast === undefined ? 'Looking for a LUN…' : 'Choose automatically'] as const;
  return (
    <>
      <SelectField
        label="LUN"
        hint={deployment.newLunChoice.newLunKind ? undefined : lunHint(lun, order.args.highlyAvailable)}
        problem={problemAt(problem, 'lun', 'newLun')}
        value={lun ? keyOf(lun) : null}
        options={[...(lun ? [] : [none]), ...luns.map((it) => [keyOf(it), textOf(it)] as const)]}
        onChange={(key) => pickLun(luns.find((it) => keyOf(it) === key))}
      />
      {lun?.id === null && <NewLunField deployment={deployment} />}
      {deployment.isBlank && <SystemDiskField deployment={deployment} />}
      <CheckField label="Start the virtual machine when it is complete" checked={start} onChange={setStart} />
    </>
  );
}

type TimesProps = { name: string; isBlank: boolean; plan: DeploymentPlan };

function Times({ name, isBlank, plan: { times, filesMB } }: TimesProps) {
  if (times === null)
    return (
      <ForecastSentence>
        As things are now, this job would fail or take more than four hours.
      </ForecastSentence>
    );
  const { copyMs, setupMs, startMs } = times;
  return (
    <>
      <ForecastSentence>
        {name} will be {startMs > 0 ? 'available' : 'created'} in about{' '}
        <strong>{formatDuration(copyMs + setupMs + startMs)}</strong>.
      </ForecastSentence>
      <PhaseBar
        label={`Creation of ${name}`}
        phases={[
          { label: `${isBlank ? 'Write' : 'Copy'} ${formatMB(filesMB)}:`, ms: copyMs },
          { label: isBlank ? 'Install' : 'Customize', ms: setupMs },
          { label: 'Start', ms: startMs },
        ]}
      />
    </>
  );
}

export function ForecastPart({ deployment: { forecast, isBlank }, name }: Props & { name: string }) {
  return (
    <div className="wizard-forecast" role="status">
      {forecast?.plan && <Times name={name} isBlank={isBlank} plan={forecast.plan} />}
      <ForecastWarnings of={forecast} />
      {forecast === undefined && <p className="ui-muted">Calculating how long it takes…</p>}
      {forecast === null && <p className="ui-muted">The forecast could not be loaded.</p>}
    </div>
  );
}
