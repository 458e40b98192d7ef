/** The planned downtime of a history, for the head of its report. */
import { jobLabel } from '../../domain/actions.ts';
import { actionNoun } from '../../domain/outages/action-text.ts';
import type { PlannedDowntime, Report } from '../../domain/outages/report.ts';
import { DECIDES_TO_MOVE } from '../../domain/records/outages.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { factsSince } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Counted } from './report-harms.ts';

const STOPS = [
  ['shutDownVm', 'shut it down'],
  ['turnOffVm', 'turned it off'],
  ['saveVm', 'saved its state'],
  ['pauseVm', 'paused it'],
] as const;

/** A machine that was stopped during its move stays down for that reason. */
const laterStop = ({ history }: World, { vm, because, to }: Counted) =>
  to === null &&
  factsSince(history, because).findLast(
    ({ kind, ids, data }) =>
      kind === 'ordered' && ids.vm === vm && STOPS.some(([it]) => jobLabel(it) === data!.command),
  );

const told = (world: World, outages: readonly Counted[]): PlannedDowntime | null => {
  if (outages.length === 0) return null;
  const stop = outages.length === 1 && laterStop(world, outages[0]);
  const chain = stop ? [stop] : explanationIn(world)(outages[0]).chain;
  const isOrder =
    chain.at(0)?.kind === 'ordered' &&
    !chain.some(({ kind }) => DECIDES_TO_MOVE.has(kind)) &&
    outages.every((it) => rootOf(world.history, it) === rootOf(world.history, outages[0]));
  const isParked = outages.every(
    ({ vm, to }) => to === null && world.vms[vm].phase.kind === 'saved' && world.vms[vm].migration === null,
  );
  return {
    names: [...new Set(outages.map(({ vm }) => nameIn(world)(vm)))],
    from: stop ? stop.at : outages[0].from,
    ms: outages[0].ms,
    isRepeated: new Set(outages.map(({ vm }) => vm)).size < outages.length,
    action:
      (isOrder &&
        actionNoun(
          chain[0],
          outages.every(({ vm }) => vm === chain[0].ids.vm),
        )) ||
      '',
    done:
      isOrder &&
      chain[0].data!.command === jobLabel('startMaintenanceMode') &&
      isParked &&
      !chain.some(({ kind }) => kind === 'migrationStarted')
        ? `saved ${outages.length > 1 ? 'their' : 'its'} state for ${actionNoun(chain[0])}`
        : (STOPS.find(([kind]) => isOrder && jobLabel(kind) === chain[0].data!.command)?.[1] ?? ''),
  };
};

/** `outages`: the longest first. */
export const plannedIn = (world: World, outages: readonly Counted[]): Pick<Report, 'stopped' | 'planned'> => {
  const all = outages.filter(({ planned }) => planned);
  const byCause = [...Map.groupBy(all, (it) => rootOf(world.history, it)).values()];
  return {
    stopped: told(
      world,
      all.filter(({ to }) => to === null),
    ),
    planned: told(world, byCause.find((own) => own.every(({ to }) => to !== null)) ?? []),
  };
};
