/** The Migrate dialog for virtual machines of ESX. It lists Hyper-V hosts too, with zero stars and the reason. */
import { useMigrationForecasts } from '../../../api-hooks/forecasts.ts';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useRatings } from '../../../api-hooks/placement.ts';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import { priceText } from '../../../../simulation/domain/forecasts/move-price.ts';
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import { bestHost } from '../../../../simulation/domain/load/placement.ts';
import { HostChooser } from '../../../components/placement/host-chooser.tsx';
import { formatDuration, formatQuantity } from '../../../../lib/format/format.ts';
import { useDatacenter, useNameOf } from '../../../store/hooks.tsx';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { useChoice } from '../../../ui/input/use-choice.ts';
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';

type VmotionDialogProps = { vms: readonly VmId[]; to?: HostId | undefined; onClose: () => void };

export function VmotionDialog({ vms, to: first, onClose }: VmotionDialogProps) {
  const nameOf = useNameOf();
  const runAction = useRunAction();
  const tables = useDatacenter((state) => state.tables);
  const placement = useRatings({ vms, among: 'datacenter' });
  const [to, setTo] = useChoice<HostId>(first ?? bestHost(placement.ratings?.items));
  const moves = to ? vms.filter((vm) => tables.vms.get(vm)?.lastHost !== to).map((vm) => ({ vm, to })) : [];
  const plan = { way: 'live', moves } as const;
  const forecast = useMigrationForecasts([plan])(plan);
  const arriving = forecast?.machines.filter(({ why }) => why === null) ?? [];
  const who = vms.length === 1 ? nameOf(vms[0]) : formatQuantity(vms.length, 'virtual machine');
  const obstacle = (): string | undefined => {
    if (moves.length === 0)
      return placement.ratings ? 'No ESX host is available as a target.' : 'Rating the hosts…';
    if (!forecast) return 'Checking the migration…';
    return arriving.length === 0 ? 'VMotion to this host is not possible.' : undefined;
  };
  const migrate = async () => {
    const accepted = await Promise.all(
      arriving.map(({ vm, to: target, downtime, parts }) =>
        runAction('vmotion', {
          vm,
          to: target,
          forecast: downtime && parts ? { ...downtime, parts } : undefined,
        }),
      ),
    );
    return accepted.some(Boolean);
  };
  return (
    <ActionDialog
      title={`Migrate ${who} with VMotion`}
      topic="Migrate with VMotion"
      description="Memory is copied to another ESX host while the guest keeps running."
      height={30}
      wide
      onClose={onClose}
      label={to ? `Migrate to ${nameOf(to)}` : 'Migrate'}
      blocked={obstacle()}
      onConfirm={migrate}
      waitsForAnswer
    >
      <HostChooser placement={placement} chosen={to} onChoose={setTo} />
      {forecast?.machines.map(
        ({ vm, why }) =>
          why !== null && (
            <FormProblem key={vm}>
              {vms.length > 1 && `${nameOf(vm)}: `}
              {why}
            </FormProblem>
          ),
      )}
      {forecast && arriving.length > 0 && (
        <ForecastSentence>
          VMotion will take about <strong>{formatDuration(forecast.all.ms)}</strong>.{' '}
          {arriving.length > 1 ? 'Each virtual machine' : nameOf(arriving[0].vm)} pauses for{' '}
          {arriving.length > 1 && 'up to '}
          {formatDuration(Math.max(...arriving.map(({ downtime }) => downtime!.ms)))} at the end, and no
          session is lost.{forecast.price && ` ${priceText(forecast.price)}`}
        </ForecastSentence>
      )}
      <ForecastWarnings of={forecast} />
      {moves.length > 0 && <ViewScript orders={() => moves.map((args) => ({ name: 'vmotion', args }))} />}
    </ActionDialog>
  );
}
