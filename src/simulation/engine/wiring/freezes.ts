/**
 * Opens and closes the outages of virtual machines that are frozen by held I/O. Several rules act on a volume within one instant, so only the
 * state at its end counts.
 */
import type { SimEventName } from '../../domain/events.ts';
import type { SimEventId, VmId } from '../../domain/ids.ts';
import { isFrozen } from '../../domain/outages/freezes.ts';
import { switchMs } from '../../domain/storage/fabrics.ts';
import { frozenIn, isInTakeover, switchingHostOf, takeoverOf } from '../checks/stalls.ts';
import { eventOf } from '../kernel/history.ts';
import type { FreezeWatch } from '../kernel/kernel.ts';
import { endOutage } from '../kernel/outages.ts';
import type { World } from '../kernel/world.ts';
import { newFreeze } from '../records/virtual-machines.ts';
import { noteApplicationFreezes } from './application-freezes.ts';

/** The event with which the host of a virtual machine began to hold its I/O. */
const holdOf = ({ vms, luns }: World, vm: VmId): SimEventId | undefined =>
  vms[vm].luns
    .flatMap((id) => {
      const access = luns[id].access.find(({ host }) => host === vms[vm].lastHost);
      if (!access) return luns[id].frozen?.because ?? [];
      return access.how === 'waiting' || access.how === 'lost' ? access.because : [];
    })
    .at(0);

/** The event with which a controller or a path began to hand over the I/O of a virtual machine. */
const switchoverOf = (world: World, id: VmId): SimEventId | undefined => {
  const vm = world.vms[id];
  if (vm.luns.some((lun) => isInTakeover(world, world.luns[lun]))) return takeoverOf(world, vm.luns);
  const host = switchingHostOf(world, vm);
  if (!host) return undefined;
  const lostAt = world.hosts[host].pathStallUntil! - switchMs(world.hosts[host]);
  for (let next = world.nextFact - 1; ; next -= 1) {
    const event = eventOf(world.history, next);
    if (!event || event.at < lostAt) return undefined;
    if (event.kind === 'storagePathLost' && event.ids.host === host) return next;
  }
};

const note: FreezeWatch['note'] = (ctx, lastEventId) => {
  const world = ctx.world as World;
  const { vms, outages } = world;
  const frozen = frozenIn(world);
  for (const id of outages.frozenVms ?? [])
    if (!frozen.has(id) && Object.hasOwn(vms, id) && isFrozen(vms[id]))
      endOutage(world, ctx.edit('vms', id), lastEventId);
  for (const id of frozen) {
    if (vms[id].outage !== null) continue;
    const because = holdOf(world, id) ?? switchoverOf(world, id) ?? lastEventId;
    ctx.edit('vms', id).outage = newFreeze(world.now, because);
  }
  if (frozen.size > 0) outages.frozenVms = [...frozen];
  else delete outages.frozenVms;
};

export const freezeWatch: FreezeWatch = {
  after: new Set<SimEventName>([
    'faultInjected',
    'faultHealed',
    'lunFrozen',
    'lunThawed',
    'controllerFailedOver',
    'controllerReturned',
    'arrayGoesOn',
    'storagePathLost',
    'storagePathSwitched',
    'storagePathBack',
    'poolVolumeDetached',
    'poolVolumeLost',
    'volumeWaits',
    'volumeWithoutSharing',
    'volumePaused',
    'volumeChangesHands',
    'volumeBack',
    'volumeLost',
    'volumeNotAccessible',
  ]),
  note,
  noteApplications: noteApplicationFreezes,
};
