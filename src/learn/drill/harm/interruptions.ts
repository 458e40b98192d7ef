/** Finds the outages that a learner caused, by tracing each outage's root cause to one of the learner's actions. */
import { LONGEST_INTERRUPTION } from '../../../simulation/domain/exercise/drill.ts';
import type { PastOutage } from '../../../simulation/domain/records/outages.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { DrillRun } from '../run.ts';
import { harmsTo, type Harm } from './handover.ts';
import { chainOf } from '../../../simulation/engine/kernel/history.ts';

/**
 * An outage longer than this is the harm `stopped` rather than `interrupted`, so that a brief interruption in the
 * solution does not excuse it.
 */
const LONG = 15 * MINUTE;

const STOPS = new Set(['saveVm', 'pauseVm', 'offlineGroup', 'startVolumeMaintenance']);

/** Whether an outage is the unavoidable cost of a move: without live migration, every move interrupts. */
const isPriceOfMove = (
  { world }: DrillRun,
  { vm, memory, from, to }: PastOutage,
  action: string,
): boolean => {
  const { lastHost, liveMigration = true } = world.vms[vm];
  const { cluster } = world.hosts[lastHost];
  const movesLive = liveMigration && (cluster === null || can(world.clusters[cluster].os, 'liveMigration'));
  return !movesLive && !memory && !STOPS.has(action) && to - from <= LONG;
};

/**
 * Returns the outages that have not ended, with zero length, so that only a loss of memory counts. A virtual machine
 * that may stay off must still be stopped cleanly.
 */
const openIn = ({ world }: DrillRun): PastOutage[] =>
  Object.values(world.vms).flatMap(({ id, outage }) =>
    outage
      ? {
          ...outage,
          vm: id,
          to: outage.from,
          reasons: chainOf(world.history, outage.because).map((event) => event.id),
        }
      : [],
  );

export const interruptionsIn = (run: DrillRun): Harm[] => {
  const names = new Map(run.handover.vms.map(({ id, name }) => [id, name]));
  return [...run.world.outages.past, ...openIn(run)].flatMap((outage) => {
    const { vm, from, to, memory, reasons } = outage;
    const [name, action] = [run.world.vms[vm] && names.get(vm), run.caused.get(reasons[0])];
    if (!name || !action || from < action.at || isPriceOfMove(run, outage, action.do)) return [];
    return harmsTo(name, {
      [to - from > LONG ? 'stopped' : 'interrupted']:
        memory !== 'lost' &&
        to - from > LONGEST_INTERRUPTION &&
        `was healthy, and you interrupted it for ${formatDuration(to - from)}`,
      power: memory === 'lost' && 'lost its memory through your action',
    });
  });
};
