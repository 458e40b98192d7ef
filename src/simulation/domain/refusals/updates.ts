/** Refusals of rolling updates and upgrades. */
import type { RefusalInfo } from './refusal-info.ts';

export const updateRefusals = {
  'update-in-progress': {
    title: 'The cluster is being updated',
    reason: 'An {what} of {cluster} is in progress.',
    next: 'Wait until the {what} has finished.',
  },
  'no-updates': {
    title: 'No updates are needed',
    reason:
      'The nodes of {cluster} have all updates that WSUS offers. The next ones are published in {days|day|days}.',
    next: '',
  },
  'cluster-not-whole': {
    title: 'The cluster cannot spare a node',
    reason: 'No node of {cluster} can be taken out for updates, because {why}.',
    next: 'Bring all nodes into service, with a vote to spare. Then update the cluster.',
  },
  'node-cannot-be-emptied': {
    title: 'A node cannot be emptied',
    reason: '{host} cannot be emptied for its updates. {why}.',
    next: 'Shut down {vm} or remove what keeps it on {host}, then update the cluster.',
  },
  'no-rolling-upgrade': {
    title: 'No upgrade in place',
    reason: '{name} runs {os}. Upgrades begin with Windows Server 2012 R2.',
    next: 'Add hosts with a later version, and move the virtual machines to them.',
  },
  'version-is-newest': { title: 'No later version', reason: '{name} already runs {os}.', next: '' },
  'level-is-behind': {
    title: 'One version at a time',
    reason: '{name} already {runs} {os}, and {cluster} is still at functional level {level}.',
    next: 'Upgrade any older nodes, then update the functional level.',
  },
  'host-in-setup': {
    title: 'Setup is running',
    reason: '{host} is installing the next version of Windows Server.',
    next: 'Wait until Setup has finished.',
  },
  'node-not-drained': {
    title: 'The node is not drained',
    reason: '{host} must be paused and run no roles before Setup starts.',
    next: 'Drain the roles of {host}, and shut down those that cannot move. Then upgrade Windows.',
  },
  'host-runs-vms': {
    title: 'The host is not empty',
    reason: '{host} still runs {vms}.',
    next: 'Move or shut down its virtual machines, then upgrade Windows.',
  },
  'upgrade-strands-vm': {
    title: 'A configuration version is too old',
    reason: '{os} cannot run {vms}, with configuration version {version}.',
    next: 'Shut down {vms}, and upgrade the configuration version first.',
  },
  'upgrade-blocked': {
    title: 'The cluster cannot spare a node',
    reason: '{cluster} cannot spare a node for an upgrade, because {why}.',
    next: 'Bring all nodes into service before the upgrade.',
  },
  'upgrade-lacks-vote': {
    title: 'The cluster cannot spare a vote',
    reason: '{cluster} cannot spare a node for an upgrade, because {why}.',
    next: 'Add a node with a vote. Or shut down the virtual machines, and upgrade Windows on each node by hand.',
  },
  'upgrade-during-backup': {
    title: 'A backup is in progress',
    reason: 'The backup of {vms} has not finished, and would fail in a drain.',
    next: 'Wait until the backup has finished, or cancel its job.',
  },
  'node-cannot-be-drained': {
    title: 'A node cannot be drained',
    reason: '{host} cannot be drained for its upgrade. {why}.',
    next: 'Shut down {vm} or remove what keeps it on {host}, then upgrade the cluster.',
  },
  'level-is-current': {
    title: 'The cluster is not in mixed mode',
    reason: 'All nodes of {cluster} run {os}, which is also its functional level.',
    next: '',
  },
  'level-not-ready': {
    title: 'The functional level cannot be updated',
    reason: 'The functional level of {cluster} cannot be updated, because {why} (event 1664).',
    next: 'Upgrade or evict the older nodes, and bring all nodes into service.',
  },
  'cluster-in-mixed-mode': {
    title: 'The cluster is in mixed mode',
    reason: 'The version of {name} cannot be upgraded while {cluster} is in mixed mode.',
    next: 'Upgrade all nodes, and update the functional level first.',
  },
  'pool-is-current': {
    title: 'No storage pool to update',
    reason: '{cluster} has no storage pool that is older than its functional level.',
    next: '',
  },
} as const satisfies Record<string, RefusalInfo>;
