/** Refusals of actions and faults on sites. */
import type { RefusalInfo } from './refusal-info.ts';

export const siteRefusals = {
  'has-sites': {
    title: 'The datacenter already has sites',
    reason: 'This action adds a second site to a datacenter that has only one.',
    next: 'Choose File, Setup, and add the site under Sites and hosts.',
  },
  'site-name-taken': {
    title: 'The name is taken',
    reason: 'The new site or its hardware would have the name {name}, which is already in use.',
    next: 'Enter another name for the new site.',
  },
  'site-with-shared-volume': {
    title: 'The cluster has a shared volume',
    reason:
      'All nodes of {cluster} use {lun} at the same time. In this simulation, a cluster in two sites can have only Cluster Shared Volumes, and only from Windows Server 2016.',
    next: 'Choose File, New, and select a second site there. Each virtual machine then gets its own LUN.',
  },
  'site-with-sas': {
    title: 'The array cannot replicate',
    reason: '{cluster} uses a shared SAS array, which cannot send a copy to another site.',
    next: 'Choose File, Setup, and give the storage the kind iSCSI or Fibre Channel.',
  },
  'site-without-luns': {
    title: 'Nothing to replicate',
    reason: '{cluster} has no LUNs with data that a second site could take over.',
    next: 'Create a highly available virtual machine first.',
  },
  'site-needs-two-nodes': {
    title: 'Only one node',
    reason: '{cluster} has only one node, so it would lose quorum while its witness is changed.',
    next: 'Add a second node to {cluster} first.',
  },
  'site-needs-all-nodes': {
    title: 'A node is down',
    reason: 'Not all nodes of {cluster} are up, so changing its votes could stop the cluster.',
    next: 'Start or evict the nodes that are down, then try again.',
  },
  'unknown-site': {
    title: 'No such site',
    reason: 'There is no site {id} in this datacenter.',
    next: 'Choose one of the sites of this datacenter.',
  },
  'unknown-site-link': {
    title: 'No such link',
    reason: 'There is no link {id} between the sites of this datacenter.',
    next: 'Choose one of the links of this datacenter.',
  },
  'target-in-other-site': {
    title: 'The disks are in another site',
    reason: '{host} cannot reach {lun}, because a host reaches only the arrays of its own site.',
    next: 'Choose a node in the same site, or fail over the whole site.',
  },
  'disks-in-other-site': {
    title: 'The disks are in another site',
    reason: '{name} cannot start on {host}, because {lun} is in {site}, and {copy}.',
    next: 'If {site} is lost, choose Fail over site for it, which makes a copy writable. Otherwise, bring a node of {site} into the cluster.',
  },
  'site-not-replicated': {
    title: 'Nothing to fail over',
    reason: 'No array in {site} is replicated to {to}.',
    next: 'Choose the site that has the writable LUNs.',
  },
  'site-copy-unusable': {
    title: 'No usable copy',
    reason: 'The copy on {array} cannot be used: {why}.',
    next: 'Restore the array, or wait until the copy is resynchronized.',
  },
  'site-copy-suspended': {
    title: 'The copy is out of date',
    reason: 'The replication to {array} is suspended, so that array lacks the current data.',
    next: 'Start the resynchronization while both sites are up, and fail over when it has finished.',
  },
  'site-failover-running': {
    title: 'A failover is running',
    reason: '{site} is being failed over to {to}.',
    next: 'Wait until the job finishes.',
  },
  'site-runs-twice': {
    title: 'Both sites are running',
    reason: 'The virtual machines are already running in both {site} and {to}.',
    next: 'Restore the link, or shut down the hosts of one site.',
  },
  'site-has-no-node': {
    title: 'No node in the other site',
    reason: 'No node of {cluster} is running in {to}.',
    next: 'Start a node there, or add one to the cluster.',
  },
  'site-has-no-directory': {
    title: 'No domain controller',
    reason:
      'No domain controller responds in {to}, so its nodes cannot start {cluster}, even with forced quorum.',
    next: 'Restore a domain controller that these nodes can reach.',
  },
  'site-not-ready': {
    title: 'A planned failover is not possible',
    reason: 'A planned failover needs both sites, but {why}.',
    next: 'Use a forced failover, or restore the site first.',
  },
  'site-is-working': {
    title: 'No need to force',
    reason: '{site} is running and can send its last writes to {to}.',
    next: 'Use a planned failover, which loses no work.',
  },
  'site-has-local-machine': {
    title: 'A virtual machine cannot follow',
    reason: '{vm} runs from a replicated LUN, but is not highly available.',
    next: 'Shut down {vm} first.',
  },
  'site-addresses-fit': {
    title: 'No changes',
    reason: 'All virtual machines in {site} have addresses in the subnet of their host.',
    next: '',
  },
} as const satisfies Record<string, RefusalInfo>;
