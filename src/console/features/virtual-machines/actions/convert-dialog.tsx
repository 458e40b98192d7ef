/** The Convert to Hyper-V dialog: the target hosts with their ratings, and the duration of the copy. */
import { useState } from 'react';
import { useMoveForecast } from '../../../api-hooks/forecasts.ts';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useRatings } from '../../../api-hooks/placement.ts';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import { bestHost } from '../../../../simulation/domain/load/placement.ts';
import { refusalText, type Refusal } from '../../../../simulation/domain/refusals.ts';
import { reasonAndNext } from '../../../../simulation/domain/refusals/refusal-info.ts';
import type { MoveForecast } from '../../../../simulation/domain/machines/vm-move.ts';
import { HostChooser } from '../../../components/placement/host-chooser.tsx';
import { formatMB } from '../../../../lib/format/format.ts';
import { useDatacenter, useEntity, useNameOf } from '../../../store/hooks.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { useChoice } from '../../../ui/input/use-choice.ts';
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';
import { CONVERSION_LEAVES_OUT } from '../../../../simulation/domain/vmware/conversion.ts';
import { Estimate } from '../../../components/estimate.tsx';
import './convert-dialog.css';

/** Hyper-V hosts are rated as for a new virtual machine with the same hardware. */
const useTargets = (id: VmId) => {
  const hosts = useDatacenter(({ tables }) => tables.hosts);
  const { ramMB = 1_024, vcpus = 1, diskMB = 1 } = useEntity('vms', id) ?? {};
  const rated = useRatings({ planned: { ramMB, vcpus, diskMB, highlyAvailable: true } });
  const items = rated.ratings?.items.filter(({ host }) => !hosts.get(host)?.esx);
  const [to, setTo] = useChoice<HostId>(bestHost(items));
  return {
    placement: { ...rated, ratings: rated.ratings && { ...rated.ratings, items: items! } },
    to,
    setTo,
  };
};

export function ConvertDialog({ vm, onClose }: { vm: VmId; onClose: () => void }) {
  const nameOf = useNameOf();
  const runAction = useRunAction();
  const [start, setStart] = useState(true);
  const { placement, to, setTo } = useTargets(vm);
  const choice = { vm, to, transfer: 'network', lun: null, newLunMB: null } as const;
  const answer = useMoveForecast(choice);
  const forecast = to && answer;
  const args = { vm, to, lun: null, start };
  const obstacle = (): string | undefined => {
    if (to === null)
      return placement.ratings ? 'No Hyper-V host is available as a target.' : 'Rating the hosts…';
    if (!forecast)
      return forecast === null ? 'The conversion could not be checked.' : 'Checking the conversion…';
    return forecast.refusal ? refusalText(forecast.refusal).reason : undefined;
  };
  return (
    <ActionDialog
      title={`Convert ${nameOf(vm)} to Hyper-V`}
      topic="Convert to Hyper-V"
      description="Its disks are copied to a Hyper-V host and converted from VMDK to VHD, while it is off."
      height={46}
      wide
      onClose={onClose}
      label={to ? `Convert on ${nameOf(to)}` : 'Convert'}
      blocked={obstacle()}
      onConfirm={() => runAction('convertVm', args)}
      waitsForAnswer
    >
      {forecast?.refusal && <Obstacle vm={vm} refusal={forecast.refusal} />}
      <HostChooser placement={placement} chosen={to} onChoose={setTo} />
      <label className="vm-convert-start">
        <input type="checkbox" checked={start} onChange={({ target }) => setStart(target.checked)} />
        Start {nameOf(vm)} after the conversion
      </label>
      {forecast && !forecast.refusal && <Copy to={to} forecast={forecast} />}
      <p className="ui-muted">{CONVERSION_LEAVES_OUT}</p>
      <ForecastWarnings of={forecast} />
      <ViewScript orders={() => [{ name: 'convertVm', args }]} />
    </ActionDialog>
  );
}

/** Shows a refusal. The two most common ones get a button that fixes them within the dialog. */
function Obstacle({ vm: id, refusal }: { vm: VmId; refusal: Refusal }) {
  const runAction = useRunAction();
  const nameOf = useNameOf();
  const vm = useEntity('vms', id);
  const text = refusalText(refusal);
  const host = refusal.because === 'host-is-limited' && vm?.lastHost;
  const mayShutDown = refusal.because === 'convert-needs-off' && vm?.phase.kind === 'running';
  return (
    <>
      <FormProblem>
        {host || vm?.phase.kind === 'stopping' || mayShutDown ? text.reason : reasonAndNext(text)}
      </FormProblem>
      {host && (
        <p>
          <Button onClick={() => void runAction('enterCredentials', { host })}>
            Enter the credentials of {nameOf(host)}
          </Button>
        </p>
      )}
      {mayShutDown && (
        <p>
          <Button onClick={() => void runAction('shutDownVm', { vm: id })}>Shut down {vm.name}</Button>
        </p>
      )}
    </>
  );
}

function Copy({ to, forecast }: { to: HostId; forecast: MoveForecast }) {
  const { failure, duration, filesMB, lun, newLun, clustered } = forecast;
  const nameOf = useNameOf();
  const cluster = useEntity('hosts', to)?.cluster;
  if (failure !== null) return <FormProblem>This job would fail. {failure}</FormProblem>;
  return (
    <ForecastSentence>
      Copying {formatMB(filesMB)} to {lun ? nameOf(lun) : `a new LUN of ${formatMB(newLun.sizeMB)}`} will take{' '}
      <Estimate of={duration} />.
      {clustered && cluster && ` The virtual machine will be highly available in ${nameOf(cluster)}.`}
    </ForecastSentence>
  );
}
