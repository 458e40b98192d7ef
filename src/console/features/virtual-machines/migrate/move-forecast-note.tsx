/** The forecast of a move with the files: its duration, and whether the virtual machine keeps running. */
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import type { MoveForecast } from '../../../../simulation/domain/machines/vm-move.ts';
import { useEntity, useNameOf } from '../../../store/hooks.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { Estimate } from '../../../components/estimate.tsx';

export function MoveForecastNote({
  vm,
  to,
  forecast,
}: {
  vm: VmId;
  to: HostId | null;
  forecast: MoveForecast;
}) {
  const { refusal, failure, duration, resumes, clustered, transfer } = forecast;
  const nameOf = useNameOf();
  const machine = useEntity('vms', vm);
  const wasClustered = Boolean(machine?.group);
  const cluster = useEntity('hosts', to)?.cluster;
  if (refusal) return null;
  if (failure !== null) return <FormProblem>This job would fail. {failure}</FormProblem>;
  const time = <Estimate of={duration} />;
  const copied = forecast.live && to !== null && to !== machine?.lastHost ? 'files and memory' : 'files';
  const work = transfer === 'san' ? 'its LUNs move to the target' : `its ${copied} are copied`;
  return (
    <ForecastSentence>
      {forecast.live ? (
        <>
          {nameOf(vm)} will keep running while {work}, for {time}.
        </>
      ) : resumes ? (
        <>
          {nameOf(vm)} will be unavailable for {time}: it is saved while {work}, and then continues without a
          restart.
        </>
      ) : (
        <>
          {nameOf(vm)} is not running, and cannot be started for {time}, while {work}.
        </>
      )}
      {wasClustered && !clustered && ' It will no longer be highly available.'}
      {clustered && cluster && ` It will be highly available in ${nameOf(cluster)}.`}
    </ForecastSentence>
  );
}
