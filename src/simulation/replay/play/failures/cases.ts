/** The cases of each of the six failures in a datacenter. */
import {
  type FailureKind,
  type Strike,
  isEveryday,
  type RunbookStrike,
  isOfRunbook,
} from '../../../domain/failures/strike.ts';
import type { Fault } from '../../../domain/faults.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Host } from '../../../domain/records/hardware.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { ADAPTERS } from '../../../domain/hosts/adapters.ts';
import { teamOf } from '../../../engine/hardware/network.ts';
import { equipmentNeededIn } from '../../../engine/answers/recovery/rebuild-order.ts';
import { isLocalDisks } from '../../../domain/storage/local-disks.ts';
import type { VmId } from '../../../domain/ids.ts';
import { CONTROLLERS } from '../../../domain/storage/controllers.ts';
import { poolOfHost } from '../../../engine/hardware/pools.ts';
import { checkFault } from '../../../engine/faults/inject-and-heal.ts';
import type { RunbookFailure } from '../../../domain/failures/runbook.ts';

/**
 * `fault` is null for patching. A case with a `likeness` is harmless if an earlier one with the same likeness was, because
 * their hosts are cabled alike.
 */
export type StagedFailure = { strike: Strike; fault: Fault | null; likeness?: string };

type Case = Omit<Strike, 'failure'> & Omit<StagedFailure, 'strike'>;

const runningIn = ({ vms }: World) => Object.values(vms).filter(isServing);

const usedHostsIn = (world: World): Host[] =>
  Array.from(new Set(runningIn(world).map(({ lastHost }) => lastHost)), (id) => world.hosts[id]);

const usedArraysIn = (world: World) => {
  const shared = Object.values(world.guestClusters).flatMap(({ lun }) => lun ?? []);
  const luns = [...runningIn(world).flatMap((vm) => vm.luns), ...shared];
  return Array.from(new Set(luns.map((lun) => world.luns[lun].array)), (id) => world.arrays[id]);
};

/** The parts of a host that decide what the loss of an adapter or a path does. A coordinator of a volume can freeze others. */
const cablingOf = (world: World, { id, cluster, site, fabric, nics, pathsLost, vms, node }: Host): string =>
  JSON.stringify([
    cluster ?? id,
    site,
    fabric,
    pathsLost,
    nics.map(({ network, link, purpose }) => [network, link, purpose]),
    [...new Set(vms.map((vm) => world.vms[vm].group === null))].sort((a, b) => +a - +b),
    node && world.nodes[node].paused,
  ]);

/** The members of a team are equivalent, so one working adapter represents all. Storage adapters fail as paths. */
const adaptersOf = (world: World, host: Host): Case[] =>
  [
    ...new Set(host.nics.flatMap(({ network, purpose }) => (purpose === 'storage' ? [] : (network ?? [])))),
  ].flatMap((network) => {
    const adapter = ADAPTERS.at(teamOf(world, host.id, network).findIndex(({ link }) => link === 'up') + 1)!;
    const which = world.networks[network].name;
    const fault = { kind: 'nicFailure', host: host.id, network, adapter } as const;
    const likeness = which + cablingOf(world, host);
    return adapter === 'all' ? [] : { subject: host.name, part: 'adapter', which, fault, likeness };
  });

const equipmentIn = (world: World): Case[] => {
  const needed = new Set([...equipmentNeededIn(world).values()].flat());
  return Object.values(world.servers).flatMap(({ id, name }) =>
    needed.has(name)
      ? { subject: name, part: 'equipment', fault: { kind: 'equipmentFailure', server: id } }
      : [],
  );
};

/** The disks of a host have no outage of their own: they fail with it, or are destroyed. */
const storageIn = (world: World): Case[] => {
  const arrays = usedArraysIn(world).filter((it) => !isLocalDisks(it));
  const isShared = (vm: VmId) =>
    world.vms[vm].luns.some((lun) => arrays.some(({ id }) => id === world.luns[lun].array));
  return [
    ...arrays.flatMap(({ id: array, name: subject, controllers, pool }): Case[] =>
      pool
        ? pool.servers.map(({ host }) => ({
            subject: world.hosts[host].name,
            part: 'drive',
            fault: { kind: 'driveFailure', host },
          }))
        : [
            { subject, fault: { kind: 'arrayDown', array } },
            ...CONTROLLERS.slice(0, controllers).map((which): Case => ({
              subject,
              part: 'controller',
              which,
              fault: { kind: 'controllerFailover', array, controller: which },
            })),
          ],
    ),
    ...usedHostsIn(world).flatMap((host): Case | [] =>
      !poolOfHost(world, host.id) && host.vms.some(isShared)
        ? {
            subject: host.name,
            part: 'path',
            fault: { kind: 'storagePathLoss', host: host.id, path: 'active' },
            likeness: cablingOf(world, host),
          }
        : [],
    ),
  ];
};

const CASES: Record<FailureKind, (world: World) => Case[]> = {
  host: (world) => [
    ...usedHostsIn(world).map(({ id, name }): Case => ({
      subject: name,
      fault: { kind: 'nodePowerLoss', host: id },
    })),
    ...Object.values(world.networks).map(({ id, name }): Case => ({
      subject: name,
      part: 'switch',
      fault: { kind: 'networkDown', network: id },
    })),
    ...usedHostsIn(world).flatMap((host) => adaptersOf(world, host)),
    ...equipmentIn(world),
  ],
  storage: storageIn,
  patching: (world) => usedHostsIn(world).map(({ name }) => ({ subject: name, fault: null })),
  array: (world) =>
    usedArraysIn(world).map(({ id, name }) => ({
      subject: name,
      fault: { kind: 'arrayDestroyed', array: id },
    })),
  site: ({ sites }) =>
    Object.keys(sites).length === 0
      ? [{ subject: null, fault: { kind: 'datacenterDestroyed' } }]
      : Object.values(sites).map(({ id, name }) => ({
          subject: name,
          fault: { kind: 'siteDestroyed', site: id },
        })),
  ransomware: () => [{ subject: null, fault: { kind: 'ransomwareAttack' } }],
};

/** Leaves out the hosts and storage without a running machine, and the parts that have failed already. */
export const failuresIn = (world: World, failure: FailureKind): StagedFailure[] =>
  CASES[failure](world).flatMap(({ fault, likeness, ...strike }) =>
    fault && isEveryday(failure) && checkFault(world, fault)
      ? []
      : { strike: { failure, ...strike }, fault, ...(likeness && { likeness }) },
  );

export type RunbookCase = { strike: RunbookStrike; fault: Fault };

export const runbookCasesIn = (world: World, failure: RunbookFailure): RunbookCase[] =>
  failuresIn(world, failure).filter((it): it is RunbookCase => isOfRunbook(it.strike));
