/**
 * Records when virtual machines were frozen by held I/O. Several rules act on a volume within one instant, so only the
 * state at its end counts.
 */
import type { SimEventName } from '../../domain/events.ts';
import type { SimEventId, VmId } from '../../domain/ids.ts';
import { NO_FREEZES } from '../../domain/outages/freezes.ts';
import type { Freeze } from '../../domain/records/outages.ts';
import { switchMs } from '../../domain/storage/fabrics.ts';
import { frozenIn, isInTakeover, switchingHostOf, takeoverOf } from '../checks/stalls.ts';
import { eventOf } from '../kernel/history.ts';
import type { FreezeWatch } from '../kernel/kernel.ts';
import { OUTAGES_LISTED, reasonEventsOf } from '../kernel/outages.ts';
import type { World } from '../kernel/world.ts';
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

const openFreeze = (world: World, vm: VmId, lastEventId: SimEventId): Freeze => {
  const because = holdOf(world, vm) ?? switchoverOf(world, vm) ?? lastEventId;
  const reasons = reasonEventsOf(world.history, because);
  return { vm, from: world.now, to: null, planned: false, because, endedBy: null, reasons };
};

const closeFreeze = ({ vms, now, history }: World, freeze: Freeze, lastEventId: SimEventId): Freeze => {
  const { outage } = vms[freeze.vm];
  const over = { ...freeze, to: now, endedBy: outage?.because ?? lastEventId };
  if (!outage || outage.planned) return over;
  return {
    ...over,
    sequel: reasonEventsOf(history, outage.because)[0] === freeze.reasons[0] ? 'sameCause' : 'otherCause',
  };
};

const note: FreezeWatch['note'] = (world, lastEventId) => {
  const { freezes = NO_FREEZES } = world.outages;
  const firstOpen = freezes.findLastIndex(({ to }) => to !== null) + 1;
  const [open, frozen] = [freezes.slice(firstOpen), frozenIn(world)];
  if (open.length === frozen.size && open.every(({ vm }) => frozen.has(vm))) return;
  // A freeze that began and ended in the same instant is dropped.
  const over = open.filter(({ vm, from }) => !frozen.has(vm) && from < world.now);
  const lasting = open.filter(({ vm }) => frozen.delete(vm));
  world.outages.freezes = [
    ...freezes.slice(Math.max(0, firstOpen - OUTAGES_LISTED), firstOpen),
    ...over.map((freeze) => closeFreeze(world, freeze, lastEventId)),
    ...lasting,
    ...Array.from(frozen, (vm) => openFreeze(world, vm, lastEventId)),
  ];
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
