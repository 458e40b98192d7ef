/** The Migrate dialog for a move with the files: to another LUN, a single host or another cluster. */
import { useState, type ReactNode } from 'react';
import { useMoveForecast } from '../../../api-hooks/forecasts.ts';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useRatings } from '../../../api-hooks/placement.ts';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import { isHostExcluded } from '../../../../simulation/domain/load/placement.ts';
import { HostChooser } from '../../../components/placement/host-chooser.tsx';
import { useDatacenter, useEntity, useNameOf } from '../../../store/hooks.tsx';
import { owningHostIn } from '../../../store/selectors/vms/owning-host.ts';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { useChoice } from '../../../ui/input/use-choice.ts';
import { MoveForecastNote } from './move-forecast-note.tsx';
import {
  choiceOf,
  MoveStorage,
  storageProblemAt,
  proposedIn,
  type StorageOptions,
  type StorageChoice,
} from './move-storage.tsx';
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';

type MoveDialogProps = { vm: VmId; toHost: boolean; scopes: ReactNode; onClose: () => void };

/** Rates the hosts outside the machine's cluster, and holds the chosen host, or null. */
const useTarget = (id: VmId, isAsked: boolean) => {
  const rated = useRatings(isAsked ? { vms: [id], among: 'datacenter' } : null);
  const vm = useEntity('vms', id);
  const from = useDatacenter(({ tables }) => vm && owningHostIn(tables, vm));
  const own = useEntity('groups', vm?.group)?.cluster;
  const items = rated.ratings?.items.filter(({ host, cluster }) => host !== from && cluster !== own);
  const [to, setTo] = useChoice<HostId>(items?.find((it) => !isHostExcluded(it))?.host ?? null);
  const placement = { ...rated, ratings: rated.ratings && { ...rated.ratings, items: items! } };
  return { placement, to: isAsked ? to : null, setTo };
};

/**
 * Holds the storage choice, which the first forecast for a host initializes. The last forecast keeps the fields in
 * place while the next one loads.
 */
const useStorage = (vm: VmId, to: HostId | null) => {
  const [held, hold] = useState<{
    to: HostId | null;
    storage: StorageChoice;
    offered: StorageOptions;
  } | null>(null);
  const known = held?.to === to ? held : null;
  const choice = choiceOf(vm, to, known?.storage);
  const forecast = useMoveForecast(choice);
  if (forecast && forecast !== known?.offered)
    hold({ to, storage: known?.storage ?? proposedIn(forecast), offered: forecast });
  return {
    known,
    choice,
    forecast,
    onChange: (storage: StorageChoice) => known && hold({ ...known, storage }),
  };
};

export function MoveDialog({ vm, toHost, scopes, onClose }: MoveDialogProps) {
  const { placement, to, setTo } = useTarget(vm, toHost);
  const { known, choice, forecast, onChange } = useStorage(vm, to);
  const nameOf = useNameOf();
  const runAction = useRunAction();
  const shown = toHost && to === null ? null : known;
  const obstacle = (): string | undefined => {
    if (toHost && to === null)
      return placement.ratings ? 'No host is available as a target.' : 'Rating the hosts…';
    if (forecast === null) return 'The move could not be checked.';
    if (!forecast || !known) return 'Checking the move…';
    if (choice.lun === null && choice.newLunMB === null && choice.transfer !== 'san')
      return 'The new LUN needs a size.';
    return forecast.refusal ? 'The move is not possible as chosen.' : undefined;
  };
  const move = () =>
    runAction('moveVm', { ...choice, forecast: (forecast?.resumes && forecast.duration) || undefined });
  const target = toHost ? to && nameOf(to) : choice.lun ? nameOf(choice.lun) : known && 'a new LUN';
  const general = shown && storageProblemAt(shown.offered, 'vm', 'to');
  return (
    <ActionDialog
      title={`Migrate ${nameOf(vm)}`}
      topic="Move virtual machine"
      height={44}
      wide
      onClose={onClose}
      label={target ? `Move to ${target}` : 'Move'}
      blocked={obstacle()}
      onConfirm={move}
      waitsForAnswer
    >
      {scopes}
      {toHost &&
        (placement.ratings?.items.length === 0 ? (
          <EmptyState title="No other host or cluster">
            To get a target, add a host in the Hosts view.
          </EmptyState>
        ) : (
          <HostChooser placement={placement} chosen={to} onChoose={setTo} />
        ))}
      {general && <FormProblem>{general}</FormProblem>}
      {shown && <MoveStorage {...shown} toHost={toHost} onChange={onChange} />}
      {shown && forecast && <MoveForecastNote vm={vm} to={to} forecast={forecast} />}
      {shown && <ForecastWarnings of={forecast} />}
      {shown && <ViewScript orders={() => [{ name: 'moveVm', args: choice }]} />}
    </ActionDialog>
  );
}
