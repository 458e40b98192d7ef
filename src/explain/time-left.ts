/** How long a virtual machine that is starting or migrating still needs, if nothing else happens. */
import { arrayRates } from '../domain/storage/array-rates.ts';
import { APPS, GUESTS } from '../domain/machines/guests.ts';
import type { ArrayId, VmId } from '../domain/ids.ts';
import type { Flow, Migration, Vm } from '../domain/records/virtual-machines.ts';
import { bootIoRate, bootWork, REFERENCE_STARTUP } from '../domain/machines/startup.ts';
import type { SimMs } from '../domain/units.ts';
import { flowDone, vmHost } from '../domain/machines/vm-status.ts';
import type { DatacenterState, Tables } from '../store/datacenter-store.ts';
import { flowIdOf } from '../store/vm-activity.ts';
import { endsOf, type Task } from './shared-work.ts';

export type Mirror = Pick<DatacenterState, 'tables' | 'at' | 'versions' | 'datacenter'>;

/** The cost of a prediction grows with the square of the guests that boot from one array. */
const MOST_BOOTS = 150;
/** The usual time from the takeover of a disk until its guest boots. */
const TAKEOVER_MS = 6_000;

const flowOf = (vm: Vm, { flows }: Tables): Flow | undefined => {
  const id = flowIdOf(vm);
  return id === null ? undefined : flows.get(id);
};

const restOf = (flow: Flow, now: SimMs): Task => ({
  from: now,
  work: flow.total - flowDone(flow, now),
  cap: flow.cap,
});

/** Whether the cluster is bringing the group of a virtual machine online. */
export const isArriving = ({ group }: Vm, { groups, nodes }: Tables): boolean => {
  const { work, owner } = (group && groups.get(group)) ?? {};
  const node = work?.kind === 'changingOwner' ? work.to : work?.kind === 'comingOnline' ? owner : null;
  return Boolean(node && nodes.get(node)?.phase.kind === 'active');
};

/** The work that is left for the processors; null for a guest that is not booting or about to. */
const processorTask = (vm: Vm, { tables, at }: Mirror): Task | null => {
  const whole = (from: SimMs): Task => ({ from, work: bootWork(vm, 'cpu'), cap: vm.vcpus });
  if (vm.phase.kind === 'starting') return whole(vm.phase.until);
  if (vm.phase.kind === 'off') return isArriving(vm, tables) ? whole(at + TAKEOVER_MS) : null;
  const flow = flowOf(vm, tables);
  if (flow?.kind === 'bootCpu') return restOf(flow, at);
  return flow?.kind === 'bootDisk' && !flow.stalled ? { ...whole(at), work: 0 } : null;
};

/** Guests share the processors of their host, then the disks of their array, which can double the time of a boot. */
const predictBoots = (id: ArrayId, state: Mirror): Map<VmId, SimMs> => {
  const { tables, at } = state;
  const array = tables.arrays.get(id)!;
  const boots = array.luns.flatMap((lun) =>
    (tables.luns.get(lun)?.vms ?? []).flatMap((one) => {
      const vm = tables.vms.get(one);
      const task = vm?.luns[0] === lun && processorTask(vm, state);
      return task ? [{ vm, task, host: vmHost(vm.phase) }] : [];
    }),
  );
  if (boots.length > MOST_BOOTS) return new Map();
  const reads = [...new Set(boots.map(({ host }) => host))].flatMap((host) => {
    const here = boots.filter((boot) => boot.host === host);
    const ends = endsOf(
      here.map(({ task }) => task),
      (host && tables.hosts.get(host)?.logicalCpus) ?? Infinity,
    );
    return here.map(({ vm }, i) => {
      const flow = flowOf(vm, tables);
      const work = flow?.kind === 'bootDisk' ? restOf(flow, at).work : bootWork(vm, 'disk');
      return { vm: vm.id, from: ends[i], work, cap: bootIoRate(vm) };
    });
  });
  return new Map(endsOf(reads, arrayRates(array).iops).map((end, i) => [reads[i].vm, end]));
};

/** A prediction holds until a record changes. */
const predictions = new WeakMap<Mirror['versions'], Map<ArrayId, Map<VmId, SimMs>>>();

const sharedBootEnd = (vm: Vm, state: Mirror): SimMs | undefined => {
  const array = state.tables.luns.get(vm.luns[0])?.array;
  if (array === undefined) return undefined;
  const known = predictions.get(state.versions) ?? new Map<ArrayId, Map<VmId, SimMs>>();
  predictions.set(state.versions, known);
  if (!known.has(array)) known.set(array, predictBoots(array, state));
  return known.get(array)!.get(vm.id);
};

const isReference = ({ datacenter }: Mirror): boolean => datacenter?.timing.profile === 'reference';

export const applicationMs = (vm: Vm, state: Mirror): number =>
  isReference(state) ? REFERENCE_STARTUP.application : APPS[vm.app].readyMs;

/** Whether it waits for the way to its disks, for the other controller of their array, or for the way to its users. */
const isHeldUp = ({ luns, phase, connected }: Vm, tables: Tables): boolean =>
  !connected ||
  luns.some((id) => {
    const lun = tables.luns.get(id);
    const isCutOff = lun?.access.some(
      ({ host, how }) => host === vmHost(phase) && how !== 'direct' && how !== 'redirected',
    );
    const array = lun && tables.arrays.get(lun.array);
    const isStalled = Boolean(array?.stallUntil && array.controllersOut.includes(lun!.controller));
    return Boolean(lun?.frozen) || isCutOff || isStalled;
  });

/** A site failover shuts down whatever runs on the disks of the site that it leaves. */
const isInFailingSite = (vm: Vm, { sites, luns, arrays }: Tables): boolean =>
  sites.size > 0 &&
  vm.luns.some((id) => {
    const array = luns.get(id)?.array;
    const site = array && arrays.get(array)?.site;
    return Boolean(site) && sites.get(site!)?.failover?.endedAt === null;
  });

/** Returns the time until a starting virtual machine is available; null where it cannot be known. */
export const startupLeftMs = (vm: Vm, state: Mirror, now: SimMs): number | null => {
  const { phase } = vm;
  // A guest whose group is going offline is shut down as soon as it has booted.
  const isLeaving = vm.group !== null && state.tables.groups.get(vm.group)?.work?.kind === 'goingOffline';
  if (isLeaving || isInFailingSite(vm, state.tables) || isHeldUp(vm, state.tables)) return null;
  const step = phase.kind === 'running' ? phase.guest : phase;
  const until = ('until' in step ? step.until : null) ?? now;
  if (step.kind === 'applicationStarting') return Math.max(0, until - now);
  const booted = isReference(state)
    ? until + (step.kind === 'starting' ? REFERENCE_STARTUP.boot[GUESTS[vm.guest].install] : 0)
    : sharedBootEnd(vm, state);
  return booted === undefined ? null : Math.max(0, booted - now) + applicationMs(vm, state);
};

/** The transfers of one host share its storage link, and each gets faster when another one ends. */
const transferLeftMs = (flow: Flow, tables: Tables, now: SimMs): number => {
  const all = (tables.hosts.get(flow.host)?.vms ?? [])
    .flatMap((id) => flowOf(tables.vms.get(id)!, tables) ?? [])
    .filter(({ kind, stalled }) => kind === flow.kind && !stalled);
  const capacity = all.reduce((sum, { rate }) => sum + rate, 0);
  return (
    endsOf(
      all.map((one) => restOf(one, now)),
      capacity,
    )[all.indexOf(flow)] - now
  );
};

/** The usual time from the last byte that is restored until the guest runs. */
const RESUME_MS = 2_000;

/** The time of a live migration is foretold for links that it has to itself. */
const sharesLinks = ({ id, from, to, live }: Migration, { hosts, vms, migrations }: Tables): boolean =>
  live !== null &&
  [from, to].some((host) => {
    const { vms: own = [], shells = [] } = hosts.get(host) ?? {};
    return [...own, ...shells].some((vm) => {
      const other = vms.get(vm)?.migration;
      return other && other !== id && migrations.get(other)?.live;
    });
  });

/** The cluster service of either node has to take the next step. */
const hasHungEnd = ({ from, to }: Migration, { hosts, nodes }: Tables): boolean =>
  [from, to].some((host) => {
    const node = hosts.get(host)?.node;
    return Boolean(node && nodes.get(node)?.hungUntil);
  });

/** Returns what is left of the present part of a migration and of each later one; null where it is held up, overdue or not known. */
export const migrationLeftMs = (vm: Vm, migration: Migration, state: Mirror, now: SimMs): number[] | null => {
  const { startedAt, savedAt, restoringAt, predicted, drawn, live } = migration;
  const { phase } = vm;
  const flow = flowOf(vm, state.tables);
  if (flow?.stalled || isHeldUp(vm, state.tables) || sharesLinks(migration, state.tables)) return null;
  if (hasHungEnd(migration, state.tables)) return null;
  if (phase.kind === 'restoring' && phase.read) return [Math.max(0, (phase.until ?? now) - now)];
  const [present, ...later] = [
    predicted.saveMs * drawn.save,
    predicted.ownerMs * drawn.owner,
    live ? 0 : predicted.restoreMs * drawn.restore,
  ].slice(restoringAt !== null ? 2 : savedAt !== null ? 1 : 0);
  const resume = flow?.kind === 'restore' && !isReference(state) ? RESUME_MS : 0;
  const left =
    flow && !live
      ? transferLeftMs(flow, state.tables, now) + resume
      : (restoringAt ?? savedAt ?? startedAt) + present - now;
  return left > -present / 2 ? [Math.max(0, left), ...later] : null;
};
