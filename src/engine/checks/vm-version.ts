/** Whether a target host supports the configuration version of a virtual machine (R-1600). */
import { OS_KEYS, OS_NAMES, OS_YEARS, type ClusterOs } from '../../domain/versions/cluster-os.ts';
import type { HostId, VmId } from '../../domain/ids.ts';
import {
  defaultVmVersion,
  hostsRunning,
  vmVersionOf,
  type VmVersion,
} from '../../domain/machines/vm-versions.ts';
import { installedOn } from '../hardware/version.ts';
import { versionOf } from '../hyperv/vm-files.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { refuse, type CheckResult } from './command-rule.ts';

/** Returns undefined if the virtual machine has no version that a move would keep. */
export const configurationOf = (world: ReadWorld, id: VmId): VmVersion | undefined =>
  world.vms[id].esx ? undefined : vmVersionOf(world.vms[id], versionOf(world, id));

/** `present` is the operating system of the current host; null in the library. */
type Coming = { name: string; version: VmVersion | undefined; present: ClusterOs | null };

export const runsVersion = (
  world: ReadWorld,
  { name: vm, version, present }: Coming,
  to: HostId,
  field: string,
): CheckResult => {
  // A standalone host with no version in the datacenter file can join a cluster of any version, so it never counts as
  // too old.
  const isUnstated = world.hosts[to].cluster === null && world.hosts[to].os === null;
  if (version === undefined || isUnstated) return null;
  const [os, able] = [installedOn(world, to), hostsRunning(version)];
  if (able.includes(os)) return null;
  const facts = { vm, version, host: world.hosts[to].name, os: OS_NAMES[os] };
  if (OS_KEYS.indexOf(os) < OS_KEYS.indexOf(able[0]))
    return refuse('vm-version-too-new', field, { ...facts, first: OS_NAMES[able[0]] });
  const between = able.filter((it) => hostsRunning(defaultVmVersion(it)!).includes(os));
  return present !== null && between.includes(present)
    ? refuse('vm-version-not-upgraded', field, facts)
    : refuse('vm-version-too-old', field, {
        ...facts,
        between: between.map((it) => OS_YEARS[it]).join(' or '),
      });
};

export const runsVersionOf = (world: ReadWorld, id: VmId, to: HostId, field = 'to'): CheckResult =>
  runsVersion(
    world,
    { name: world.vms[id].name, version: configurationOf(world, id), present: versionOf(world, id) },
    to,
    field,
  );
