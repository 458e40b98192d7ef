/** Refusals as short clauses, for texts that give a reason for each of several nodes or virtual machines. */
import type { HostId } from '../../domain/ids.ts';
import type { RefusalCode } from '../../domain/refusals.ts';
import type { ReadWorld } from '../kernel/context.ts';
import type { CheckResult } from './command-rule.ts';

/** Reasons that concern the virtual machine, whatever the node. Each completes "it stays, since …". */
const OF_MACHINE: Partial<Record<RefusalCode, string>> = {
  'vmms-stopped': 'the Virtual Machine Management service on its host is not running',
  'service-hung': 'the cluster service on its host is not responding',
  'vm-not-running': 'the virtual machine is not running',
  'group-not-online': 'some resources of its group are not Online',
  'shared-iso': 'a shared ISO image is in its DVD drive',
  'several-in-group': 'its group contains other virtual machines',
  'vm-not-live': 'it cannot be live migrated, and needs a quick migration',
  'vm-needs-move-type':
    'it cannot be live migrated, and its default move type must be set to quick migration',
};
export const whyStays = ({ because }: NonNullable<CheckResult>): string =>
  OF_MACHINE[because] ?? 'no action on the virtual machine is possible now';

const OTHER_VERSION = 'unable to run its configuration version';

/** Reasons that concern one node. Each completes "NODE2 is …". */
const OF_NODE: Partial<Record<RefusalCode, string>> = {
  'target-paused': 'paused',
  'already-there': 'already its host',
  'target-down': 'down',
  'target-not-in-cluster': 'not a node of its cluster',
  'target-leaving': 'stopping its cluster service',
  'service-hung': 'not responding',
  'target-not-possible-owner': 'not a possible owner',
  'target-in-maintenance': 'in maintenance mode',
  'target-breaks-affinity': 'ruled out by a role that it must be kept apart from',
  'vm-version-not-upgraded': OTHER_VERSION,
  'vm-version-too-old': OTHER_VERSION,
  'vm-version-too-new': OTHER_VERSION,
  'processor-unfit': 'missing processor features that the virtual machine uses',
  'network-not-there': 'missing the virtual network',
  'no-common-subnet': 'not reachable on the same subnet',
};

/** A node that is cut off is Down for its cluster, but its host is not. */
const stateOf = (world: ReadWorld, host: HostId, because: RefusalCode): string =>
  because === 'target-down' && world.hosts[host].power.kind === 'on'
    ? 'not an active member of the cluster'
    : (OF_NODE[because] ?? 'not available');

/**
 * Returns why a virtual machine cannot move to a node. The full refusal texts are not loaded when the simulation
 * starts.
 */
export const whyNotTo = (world: ReadWorld, host: HostId, refusal: NonNullable<CheckResult>): string =>
  refusal.field === 'vm'
    ? whyStays(refusal)
    : 'lun' in refusal.facts
      ? `${world.hosts[host].name} cannot reach ${refusal.facts.lun}${refusal.because === 'target-in-other-site' ? ', which is in another site' : ''}`
      : `${world.hosts[host].name} is ${stateOf(world, host, refusal.because)}`;
