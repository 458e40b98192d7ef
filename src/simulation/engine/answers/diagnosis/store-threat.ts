/** Finds out whether an action would stop machines that run from a store, which then lose their changes (R-2114). */
import type { SimEvent } from '../../../domain/events.ts';
import type { VmId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import { recordIn } from '../../hardware/esx-object.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { eventsSince } from '../../kernel/history.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { HORIZON_MS, play, type AnyAction } from './copy-threat.ts';

export const stoppedOnStoreIn = (events: readonly SimEvent[]): Set<VmId> =>
  new Set(events.flatMap(({ kind, ids }) => (kind === 'vmStoppedOnStore' ? ids.vm! : [])));

/** Returns the machines that would stop only with the action. A fault is no decision, and its forecast tells. */
export const stoppedOnStoreBy = (world: ReadWorld, action: AnyAction): VmId[] => {
  const running = allOf(world.stores).flatMap(({ runs }) =>
    runs.filter((vm) => world.vms[vm].fromStore!.host),
  );
  if (running.length === 0 || action.name === 'injectFault') return [];
  // An action on machines stops no others.
  const named = 'vm' in action.args ? [action.args.vm] : 'vms' in action.args && action.args.vms;
  if (Array.isArray(named) && named.every((vm) => vm && !recordIn(world.vms, vm)?.fromStore)) return [];
  const after = play(world, [], action, world.now + HORIZON_MS)?.after;
  if (!after) return [];
  const stoppedIn = ({ history }: typeof after) => stoppedOnStoreIn(eventsSince(history, world.nextFact));
  const stopped = stoppedIn(after);
  if (stopped.size === 0) return [];
  const anyway = stoppedIn(play(world, [], null, after.now)!.after);
  return running.filter((vm) => stopped.has(vm) && !anyway.has(vm));
};

/** Returns one warning for all these machines, or none. */
export const storeThreats = (world: ReadWorld, action: AnyAction): { vm: VmId; text: string }[] => {
  const vms = stoppedOnStoreBy(world, action);
  if (vms.length === 0) return [];
  const names = listed(
    vms.map((vm) => world.vms[vm].name),
    3,
  );
  const rest =
    vms.length === 1
      ? 'runs from a backup. It loses all changes since it was started'
      : 'run from a backup. They lose all changes since they were started';
  return [{ vm: vms[0], text: `This stops ${names}, which ${rest}.` }];
};
