/** The blocker of a virtual machine whose files are gone. */
import type { LossBlocker } from '../../../domain/backup/disaster.ts';
import { attackIn } from '../../hardware/disasters.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { storeOf } from '../../manage/backup/points.ts';
import { awaitedBy } from '../../manage/recovery/dispatch.ts';
import { canRunFromStore, capacityOf } from '../../manage/recovery/sizes.ts';
import { wayBackOf } from '../../manage/recovery/way-back.ts';
import { untilNextTurn } from '../../kernel/indexes.ts';
import { CopyChoice } from '../../manage/recovery/choice.ts';

const choiceIn = untilNextTurn((world) => new CopyChoice(world));

const isStoreFull = (world: ReadWorld, vm: ReadWorld['vms'][string]): boolean => {
  const store = storeOf(world, vm.loss!.rebuild!.point?.store ?? null);
  return store?.runsMachines === 'onHosts' && canRunFromStore(vm) && store.runs.length >= capacityOf(store);
};

export const lossBlockerOf = (world: ReadWorld, vm: ReadWorld['vms'][string]): LossBlocker => {
  const { by, rebuild } = vm.loss!;
  const kind = 'filesLost';
  if (rebuild) {
    const { point, work } = rebuild;
    const step = work?.stage ?? awaitedBy(world, vm);
    return {
      kind,
      by,
      way: point ? 'restore' : 'install',
      store: point?.store ?? null,
      pointAt: point?.at ?? null,
      step,
      ...(['hardware', 'room', 'queued'].includes(step) && isStoreFull(world, vm) && { isStoreFull: true }),
    };
  }
  const back = wayBackOf(world, vm, choiceIn(world));
  const point = back.way === 'restore' ? back.point : null;
  const isHeld = attackIn(world)?.attack.containedAt === null;
  const step = back.way === 'none' ? 'noWayBack' : isHeld ? 'containment' : 'unordered';
  return { kind, by, way: back.way, store: point?.store ?? null, pointAt: point?.at ?? null, step };
};
