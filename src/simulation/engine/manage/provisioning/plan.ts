/** Where a new virtual machine goes, or why it cannot be created. The action and its forecast share this. */
import type { PlannedDeployment } from '../../../domain/machines/deployment.ts';
import type { HostId } from '../../../domain/ids.ts';
import { fitsVersion } from '../../../domain/versions/limits.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import { nameKey } from '../../../domain/names.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { runToCompletion, type Sliced } from '../../../../lib/slices.ts';
import { limitedRefusal } from '../../../domain/vmware/limits.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { versionOn } from '../../hardware/version.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { hasProcessorsFor } from '../../hyperv/processors.ts';
import { isFull } from '../../hyperv/virtual-machine.ts';
import { owningHostOf } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { readAll } from '../../kernel/small-tables.ts';
import { checkKnownHost, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { isVm } from './copy.ts';
import { comingMB } from '../placement/coming.ts';
import { homeFor, type VmArrival, type HomeLun } from './luns.ts';
import { checkPassThrough } from './pass-through.ts';
import { checkNewLunChoice } from './paths.ts';
import { hostsByRating } from './rating.ts';
import { networkObstacle } from './routes.ts';
import { vmSpecOf, type VmSpec } from './sources.ts';
import { can } from '../../../domain/versions/versions.ts';
import { checkNewVersion, checkRunsVersion, checkRunsVersionOf } from '../../checks/vm-version.ts';

export type ResolvedDeployment = VmArrival & { home: HomeLun };

const checkNewName = (world: ReadWorld, name: string): CheckResult => {
  const key = nameKey(name);
  const other = readAll(world.vms).find((vm) => nameKey(vm.name) === key);
  return other ? refuse('vm-name-taken', 'name', { vm: other.name }) : null;
};

/** Completes "HOST1 cannot take SQL01: …". */
const whyUnfit = (world: ReadWorld, { wish, host: id, highlyAvailable }: VmArrival): string | null => {
  const host = world.hosts[id];
  if (wish.from !== null && (host.esx !== null) !== (wish.options?.isOfEsx === true))
    return host.esx
      ? 'it runs VMware ESX, which cannot use VHD files'
      : 'it runs Hyper-V, which cannot use VMDK files';
  if (host.power.kind !== 'on' || host.goingDown !== null) return 'it is not running, or is shutting down';
  if (host.vmms === 'stopped') return 'its Virtual Machine Management service is stopped';
  if (host.maintenance !== null) return 'it is in maintenance mode';
  if (!hasProcessorsFor(host, wish.hardware)) return 'it has too few logical processors';
  if (!fitsVersion({ ...wish.hardware, disks: wish.disks }, versionOn(world, id)))
    return 'its version of Windows Server does not support a virtual machine of this size';
  if (wish.options?.generation && (host.esx || !can(versionOn(world, id), 'generation2')))
    return 'it does not support generation 2';
  if (isFull(world, host)) return 'it already runs its maximum number of virtual machines';
  if (!highlyAvailable) return null;
  if (host.node === null) return 'only a cluster node can have a highly available virtual machine';
  if (!isActiveNode(world, host.node) || world.nodes[host.node].leaving !== null) return 'its node is not Up';
  return world.nodes[host.node].paused ? 'its node is paused' : null;
};

const checkRunsCopy = (world: ReadWorld, { wish: { from, options }, host }: VmArrival): CheckResult => {
  if (from === null) return null;
  if (isVm(from)) return checkRunsVersionOf(world, from, host, 'host');
  const stored = { name: world.library[from].name, version: options?.configurationVersion, present: null };
  return checkRunsVersion(world, stored, host, 'host');
};

const checkHost = (world: ReadWorld, arrival: VmArrival): CheckResult => {
  const { wish, host } = arrival;
  const names = { host: world.hosts[host].name, vm: wish.name };
  const why = whyUnfit(world, arrival);
  if (why !== null) return refuse('host-unfit', 'host', { ...names, why });
  const otherVersion = checkRunsCopy(world, arrival);
  if (otherVersion) return otherVersion;
  if (world.hosts[host].esx?.credentials === false) return limitedRefusal(names.host, 'host');
  const needMB = vmMemoryMB(wish.hardware.ramMB);
  const freeMB = Math.max(0, freeMemoryMB({ world }, host) - comingMB(world, host));
  if (needMB > freeMB) return refuse('host-lacks-memory', 'host', { ...names, needMB, freeMB });
  const { from } = wish;
  const obstacle = from && networkObstacle(world, isVm(from) ? owningHostOf(world, from) : null, host);
  return obstacle && refuse('copy-blocked', 'host', { why: obstacle.why });
};

/** Unless the action says so, a virtual machine is highly available if its source is and its host is a cluster node. */
export const arrivalAt = (
  world: ReadWorld,
  planned: PlannedDeployment,
  spec: VmSpec,
  host: HostId,
): VmArrival => ({
  wish: spec,
  host,
  highlyAvailable:
    planned.highlyAvailable ?? (spec.hardware.highlyAvailable && world.hosts[host].node !== null),
});

const planOn = (
  world: ReadWorld,
  planned: PlannedDeployment,
  spec: VmSpec,
  host: HostId,
): ResolvedDeployment | Refusal => {
  const arrival = arrivalAt(world, planned, spec, host);
  const version = planned.action === 'createVm' ? planned.configurationVersion : undefined;
  const home =
    (version && checkNewVersion(world, version, host)) ??
    checkHost(world, arrival) ??
    homeFor(world, arrival, planned);
  if ('ok' in home) return home;
  return (
    checkNewLunChoice(world, arrival, planned, home) ??
    checkPassThrough(world, arrival, home) ?? { ...arrival, home }
  );
};

/** Searching thousands of LUNs is slow, and hosts without space have the worst ratings anyway. */
const MAX_LUN_SEARCHES = 16;

/** The fields of the refusals that come before the search for a LUN. */
const OF_HOST: readonly Refusal['field'][] = ['host', 'configurationVersion'];

/**
 * Returns the refusal of the host that came closest: one that lacked only a LUN, else the one with the most free
 * memory.
 */
const closest = (refusals: readonly Refusal[]): Refusal =>
  refusals.find(({ field }) => !OF_HOST.includes(field)) ??
  refusals
    .filter(({ because }) => because === 'host-lacks-memory')
    .sort((a, b) => Number(b.facts.freeMB) - Number(a.facts.freeMB))
    .at(0) ??
  refusals[0];

/** Plans the deployment on the best-rated host that can take it. */
function* planOnBest(
  world: ReadWorld,
  planned: PlannedDeployment,
  spec: VmSpec,
): Sliced<ResolvedDeployment | Refusal> {
  const refusals: Refusal[] = [];
  let searches = 0;
  for (const host of yield* hostsByRating(world, spec, planned.highlyAvailable)) {
    yield;
    const plan = planOn(world, planned, spec, host);
    if (!('ok' in plan)) return plan;
    refusals.push(plan);
    if (planned.lun === null && !OF_HOST.includes(plan.field)) searches += 1;
    if (searches === MAX_LUN_SEARCHES) break;
  }
  return closest(refusals);
}

export function* planInSlices(
  world: ReadWorld,
  planned: PlannedDeployment,
): Sliced<ResolvedDeployment | Refusal> {
  const spec = vmSpecOf(world, planned);
  if ('ok' in spec) return spec;
  const { host, lun, newLun } = planned;
  const plan =
    checkNewName(world, spec.name) ??
    (lun !== null && newLun !== null ? refuse('two-luns', 'newLun', {}) : null) ??
    (host === null
      ? yield* planOnBest(world, planned, spec)
      : (checkKnownHost(world, host, 'host') ?? planOn(world, planned, spec, host)));
  // A user who entered an amount of memory expects the refusal at that field.
  const isOfMemory =
    'ok' in plan && plan.because === 'host-lacks-memory' && 'ramMB' in planned && planned.ramMB !== null;
  return isOfMemory ? { ...plan, field: 'ramMB' } : plan;
}

export const planDeployment = (world: ReadWorld, planned: PlannedDeployment): ResolvedDeployment | Refusal =>
  runToCompletion(planInSlices(world, planned));
