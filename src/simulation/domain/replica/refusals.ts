/** Refusals of Hyper-V Replica. Where the next step depends on the state, the engine gives it as `nextStep`. */
import type { RefusalInfo } from '../refusals/refusal-info.ts';

export const replicaRefusals = {
  'broker-exists': {
    title: 'The cluster has a Replica Broker',
    reason: '{cluster} already has the Replica Broker {broker}.',
    next: '',
  },
  'no-broker': {
    title: 'The cluster has no Replica Broker',
    reason: '{cluster} needs a Replica Broker to send or receive replicas.',
    next: 'Add a Replica Broker to {cluster}.',
  },
  'no-replica-server': {
    title: 'No replica server was chosen',
    reason: 'No other host or cluster accepts replicas.',
    next: 'Configure a host or cluster as a replica server.',
  },
  'not-a-replica-server': {
    title: 'Replicas are not accepted',
    reason: '{server} does not accept replicas.',
    next: 'Configure {server} as a replica server.',
  },
  'replica-at-primary': {
    title: 'Both copies would be in one place',
    reason: '{vm} and its replica would both be on {server}.',
    next: 'Choose another host or cluster.',
  },
  'replica-frequency': {
    title: 'There is no such frequency',
    reason: 'Hyper-V Replica sends its logs every 30, 300 or 900 seconds, not every {seconds}.',
    next: 'Choose 30, 300 or 900 seconds.',
  },
  'replica-unfit': {
    title: 'The virtual machine cannot be replicated',
    reason: '{vm} cannot be replicated, because {why}.',
    next: '',
  },
  'replica-lun-unfit': {
    title: 'There is no volume for the replica',
    reason:
      '{server} cannot keep replicas on {lun}: a cluster needs one of its shared volumes, and a single host one of its own LUNs.',
    next: 'Choose such a volume, or create one.',
  },
  'replica-lacks-space': {
    title: 'The volume of the replica is too small',
    reason: 'The replica of {vm} needs {needGB} GB on {lun}, which has {freeGB} GB free.',
    next: 'Extend {lun}.',
  },
  'vm-is-replicated': {
    title: 'The virtual machine is replicated',
    reason: '{vm} is replicated, and its other copy is on {server}.',
    next: 'Remove its replication first.',
  },
  'vm-not-replicated': {
    title: 'The virtual machine is not replicated',
    reason: 'Replication is not enabled for {vm}.',
    next: 'Enable replication first.',
  },
  'replica-in-other-state': {
    title: 'The replication is in another state',
    reason: 'The replication of {vm} is in the state {is}. This action needs {needs}.',
    next: '',
  },
  'replica-cannot-send': {
    title: 'Nothing can be sent to the replica',
    reason: '{vm} cannot be replicated now, because {why}.',
    next: '',
  },
  'replica-disks-fit': {
    title: 'The disks of the replica are large enough',
    reason: 'No disk of the replica of {vm} is smaller than that of the primary.',
    next: '',
  },
  'replica-not-reached': {
    title: 'The other copy cannot be reached',
    reason: '{server} cannot open the files of the other copy of {vm}.',
    next: 'Heal the fault that keeps {server} or its storage unavailable.',
  },
  'replica-has-no-copy': {
    title: 'The replica has no copy yet',
    reason: 'The first copy of {vm} has not ended, so its replica cannot be used.',
    next: '',
  },
  'no-such-recovery-point': {
    title: 'There is no such recovery point',
    reason:
      'The replica of {vm} has the latest recovery point, which is number 0, and {count|hourly one|hourly ones} for this failover.',
    next: 'Choose a number from 0 to {count}.',
  },
  'replica-cannot-start': {
    title: 'A replica cannot start',
    reason:
      'The other copy of {vm} on {server} is a replica, or was locked for a failover. It can start only after a failover to it.',
    next: 'Start a test failover, or fail over to it.',
  },
  'replica-test-runs': {
    title: 'A test failover is in progress',
    reason: '{vm} has the test virtual machine {test}.',
    next: 'Stop the test failover first.',
  },
  'replica-test-needs-volume': {
    title: 'The test needs a shared volume',
    reason:
      'The replica of {vm} is on a disk of {server} that can move to another node, so a test virtual machine cannot use it.',
    next: '',
  },
  'vm-is-test': {
    title: 'The virtual machine is only a test',
    reason: '{vm} belongs to a test failover of {of}.',
    next: 'Stop the test failover of {of} to delete it.',
  },
  'primary-not-off': {
    title: 'The primary is not off',
    reason: '{vm} is {state}. A planned failover needs it to be off.',
    next: 'Shut down the primary first.',
  },
  'primary-is-running': {
    title: 'The primary is still running',
    reason: '{server} can see that {vm} is {state} on {host}.',
    next: 'Turn the primary off first. If it still has its storage, use a planned failover instead, which loses no work.',
  },
  'primary-is-locked': {
    title: 'The primary is prepared for a failover',
    reason: '{vm} is locked for a planned failover.',
    next: 'Fail over to its replica, or cancel the failover.',
  },
  'former-primary-runs': {
    title: 'The former primary is running',
    reason: 'The former primary of {vm} is running on {server}.',
    next: 'Turn off the former primary first.',
  },
  'former-primary-not-marked': {
    title: 'The former primary is not a replica yet',
    reason: 'After an unplanned failover, the copy of {vm} on {server} still counts as a primary.',
    next: 'Mark the former primary as the replica. The work that only it has is then lost.',
  },
  'last-copy': {
    title: 'It may be the last copy',
    reason: 'The copy of {vm} on {server} is the only one that a host can open now.',
    next: 'Use that copy, or repair the host or storage of {vm} first.',
  },
  'host-has-replicas': {
    title: 'The host has replicas',
    reason: '{host} has the other copy of {vms}.',
    next: 'Remove their replication first.',
  },
} as const satisfies Record<string, RefusalInfo>;
