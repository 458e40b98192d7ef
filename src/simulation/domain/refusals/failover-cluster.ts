/** Refusals that concern a cluster, its quorum or its nodes. */
import type { RefusalInfo } from './refusal-info.ts';

export const clusterRefusals = {
  'unknown-cluster': {
    title: 'No such cluster',
    reason: 'There is no failover cluster {id} in this datacenter.',
    next: 'Choose a cluster from the Hosts view.',
  },
  'no-witness': {
    title: 'No such witness',
    reason: '{cluster} uses {model} and has no {what}.',
    next: 'Choose another cluster, or configure the cluster quorum settings first.',
  },
  'quorum-undecided': {
    title: 'Quorum is being determined',
    reason: 'The nodes of {cluster} are {state}. Nothing can be changed until quorum has been determined.',
    next: 'Wait about 10 seconds, then try again.',
  },
  'witness-missing': {
    title: 'No witness chosen',
    reason: '{model} needs a {what}.',
    next: 'Choose a {what}, or choose Node Majority.',
  },
  'witness-not-needed': {
    title: 'Witness not needed',
    reason: '{model} does not use a {what}.',
    next: 'Remove the {what}, or choose a model that uses one.',
  },
  'too-few-votes': {
    title: 'Too few votes',
    reason: 'With these settings, the running nodes of {cluster} would not have enough votes for quorum.',
    next: 'Start the nodes that are down, or keep the votes of more running nodes.',
  },
  'witness-is-shared-volume': {
    title: 'A shared volume cannot be the witness',
    reason: '{lun} is a Cluster Shared Volume, and a witness disk belongs to one node at a time.',
    next: 'Choose a disk in Available Storage, or create a LUN for the witness.',
  },
  'same-quorum': {
    title: 'No changes',
    reason: '{cluster} already uses this quorum configuration ({model}).',
    next: 'Choose another model or another witness.',
  },
  'no-cluster-network': {
    title: 'No cluster network',
    reason:
      '{host} is not connected to any network that the cluster may use, so it cannot start the cluster.',
    next: 'Connect {host} to a cluster network first.',
  },
  'quorum-reachable': {
    title: 'The cluster is running',
    reason: '{host} can reach {other}, where {cluster} is running.',
    next: 'Start the cluster service on {host} instead: the node then joins the cluster.',
  },
  'quorum-forced': {
    title: 'Quorum is already forced',
    reason:
      '{cluster} is already running with forced quorum on {other}. Forcing it on a second node would create a second copy of the cluster database.',
    next: 'Restore the network between the two nodes, or stop the cluster service on {other} first.',
  },
  'witness-is-online': {
    title: 'Already Online',
    reason: 'The witness of {cluster} is already Online and has its vote.',
    next: '',
  },
  'witness-is-defended': {
    title: 'The witness disk is defended',
    reason:
      '{lun} is a witness disk. Its owner node checks the reservation every 3 s and reclaims it immediately.',
    next: 'Choose the disk of a virtual machine, or remove the LUN from all hosts.',
  },
  'node-leaving': {
    title: 'The cluster service is already stopping',
    reason: 'The cluster service on {host} is already stopping.',
    next: 'Wait until its groups have moved and the service has stopped.',
  },
  'stop-costs-quorum': {
    title: 'The cluster would lose quorum',
    reason: 'Without {host}, {cluster} would lose quorum and stop.',
    next: 'Start the cluster service on another node first. To stop the whole cluster, use Stop-Cluster.',
  },
  'service-running': {
    title: 'The cluster service is already running',
    reason: 'The cluster service on {host} is already running: the node is {state}.',
    next: '',
  },
  'service-stopping': {
    title: 'The cluster service is still stopping',
    reason: 'The cluster service on {host} is stopping. It moves its groups to other nodes first.',
    next: 'Wait until the service has stopped, then start it again.',
  },
  'already-a-node': {
    title: 'Already a cluster node',
    reason: '{host} is already a node of {cluster}.',
    next: 'Choose a host that is not in a cluster, or evict {host} from {cluster} first.',
  },
  'node-not-cleared': {
    title: 'The host is still joined to a cluster',
    reason:
      '{host} could not be reached when {cluster} evicted it, so it still has the configuration of that cluster.',
    next: 'Use Clear cluster configuration on {host}, or Clear-ClusterNode, then try again.',
  },
  'node-not-evicted': {
    title: 'Still a cluster node',
    reason: '{host} is a node of {cluster}. Clearing a node that was not evicted is not simulated.',
    next: 'Evict {host} first.',
  },
  'cluster-full': {
    title: 'The cluster is full',
    reason: '{cluster} has {most} nodes, the maximum for a failover cluster.',
    next: 'Evict a node first, or choose another cluster.',
  },
  'node-not-reached': {
    title: 'A node cannot reach this host',
    reason: '{other} and {host} have no working cluster network in common.',
    next: 'Connect both hosts to a network that carries heartbeats, then try again.',
  },
  'other-os': {
    title: 'Different version of Windows Server',
    reason: '{host} runs {os}, but {cluster} accepts only nodes with {accepted}.',
    next: 'Use a host with {accepted}.',
  },
  'edition-cannot-cluster': {
    title: 'No failover clustering in this edition',
    reason: '{host} runs the Standard edition of Windows Server, which does not include failover clustering.',
    next: 'Choose a host with the Enterprise or Datacenter edition.',
  },
  'only-node': {
    title: 'The only node',
    reason: '{host} is the only node of {cluster}.',
    next: 'Add another node to the cluster first.',
  },
  'last-node-up': {
    title: 'The last running node',
    reason:
      '{host} is the only node of {cluster} whose cluster service is running, so no other node can evict it.',
    next: 'Start another node first.',
  },
  'node-joining': {
    title: 'The node is joining',
    reason: '{host} is joining {cluster}.',
    next: 'Wait until {host} is Up, or stop its cluster service first.',
  },
  'service-not-running': {
    title: 'The cluster service is not running',
    reason: 'The cluster service on {host} is {state}.',
    next: 'Choose a node that is Up.',
  },
  'service-hung': {
    title: 'The cluster service is not responding',
    reason:
      'The cluster service on {host} is not responding. Within a minute, Windows restarts the node or, from 2019, only the service.',
    next: 'Wait until the node is Up again, then try again.',
  },
  'not-a-node': {
    title: 'Not a cluster node',
    reason: '{host} is not a node of a cluster.',
    next: 'Choose a host that is a cluster node.',
  },
  'node-not-up': {
    title: 'The node is not Up',
    reason: '{host} is {state}. Only a node that is Up can be paused.',
    next: 'Choose a node that is Up, or wait until {host} is Up.',
  },
  'node-not-paused': {
    title: 'Not paused',
    reason: '{host} is {state}. Only a paused node can be resumed.',
    next: '',
  },
} as const satisfies Record<string, RefusalInfo>;
