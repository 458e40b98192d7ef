/**
 * The cmdlets of Hyper-V Replica. As in Hyper-V, each acts on the copy on the queried host, and most require either the
 * primary or the replica.
 */
import { failoverJob } from '../../simulation/domain/replica/job-names.ts';
import { ownEnd } from '../../simulation/domain/replica/replica.ts';
import { cmdletAction, type CmdletAction } from '../vmm/change.ts';
import { FIRST } from '../vmm/define.ts';
import { AS_JOB, hyperVCmdlet, reachableCopy } from './define.ts';
import {
  RecoveryPoint,
  recoveryPointsOf,
  type RecoveryPointData,
  type ReplicatedVm,
} from './objects/other-copy.ts';
import {
  runActionsAt,
  replicaCmdlet,
  notFound,
  RELATIONSHIP,
  SWITCH,
  type ReplicaMode,
  notPossible,
} from './replica/ends.ts';
import { READING_CMDLETS, replicationOn } from './replica/reading.ts';
import { SERVER_CMDLETS } from './replica/servers.ts';
import { SETUP_CMDLETS } from './replica/setup.ts';
import { FIRST_COPY_CMDLETS } from './replica/first-copy.ts';
import { ignored } from '../language/unlike-windows.ts';

type Plain = 'resetReplicaStatistics' | 'completeFailover';
const plain = (name: string, summary: string, action: Plain, end: ReplicaMode | null) =>
  replicaCmdlet({ name, summary }, {}, (vm) => [end, cmdletAction(vm.name, action, { vm: vm.id })]);

/**
 * Returns the end to act on, or undefined if the hosts of both copies were queried. The action then uses its default
 * end.
 */
const onlyEnd = (modes: ReplicaMode[]) => (modes.length === 1 ? ownEnd({ mode: modes[0] }) : undefined);

const failingOver = (
  { id: vm, name, replica }: ReplicatedVm,
  isTest: boolean,
  point: number,
): CmdletAction => {
  // The action would fail back to the former primary, which this cmdlet never does.
  if (replica.former && !isTest) throw notPossible(`${name} has already been failed over.`, name);
  return isTest
    ? cmdletAction(name, 'startTestFailover', { vm, point })
    : { ...cmdletAction(name, 'failOverVm', { vm, point, start: false }), job: failoverJob(replica) };
};

const START_FAILOVER = 'Prepares, tests or starts a failover. It starts no virtual machine.';

const toRecoveryPoint = hyperVCmdlet({
  name: 'Start-VMFailover',
  summary: START_FAILOVER,
  example: '(Get-VMSnapshot SQL01 -SnapshotType Replica)[0] | Start-VMFailover -AsTest',
  parameters: {
    VMRecoverySnapshot: { type: 'object', accepts: [RecoveryPoint], ...FIRST },
    AsTest: SWITCH,
    ...AS_JOB,
  },
  changes: true,
  async run(args, call) {
    const { vm: copy, at, name } = args.VMRecoverySnapshot.data as RecoveryPointData;
    const vm = await reachableCopy(call.context, copy);
    const point = (await recoveryPointsOf(call.context, vm)).toReversed().findIndex((it) => it.at === at);
    if (point === -1) throw notFound(`The recovery point ${name} no longer exists. List them again.`, name);
    const actions = [failingOver(vm, args.AsTest, point)];
    return runActionsAt(call, args, { vm, modes: ['Replica'] }, { end: null, actions });
  },
});

export const REPLICA_CMDLETS = [
  ...READING_CMDLETS,
  ...SERVER_CMDLETS,
  ...SETUP_CMDLETS,
  ...FIRST_COPY_CMDLETS,
  replicaCmdlet(
    { name: 'Suspend-VMReplication', summary: 'Pauses a replication, at either end.', result: replicationOn },
    RELATIONSHIP,
    ({ id: vm, name }, _, { modes }) => [
      null,
      cmdletAction(name, 'suspendVmReplication', { vm, end: onlyEnd(modes) }),
    ],
  ),
  replicaCmdlet(
    {
      name: 'Resume-VMReplication',
      summary: 'Resumes a replication at the end where it stopped, or resynchronizes it.',
      result: replicationOn,
    },
    {
      Resynchronize: { ...SWITCH, aliases: ['Resync'] },
      Continue: ignored('switch', 'The simulation decides where a resynchronization begins.', false),
      ...RELATIONSHIP,
    },
    ({ id: vm, name }, { Resynchronize }, { modes }) =>
      Resynchronize
        ? ['Primary', cmdletAction(name, 'resyncVmReplication', { vm })]
        : [null, cmdletAction(name, 'resumeVmReplication', { vm, end: onlyEnd(modes) })],
  ),
  replicaCmdlet(
    {
      name: 'Remove-VMReplication',
      summary: 'Removes a replication at one end. Both copies are kept.',
      result: replicationOn,
    },
    RELATIONSHIP,
    ({ id: vm, name }, _, { modes }) => [
      null,
      ...modes.map((mode) => cmdletAction(name, 'removeVmReplication', { vm, end: ownEnd({ mode }) })),
    ],
  ),
  plain(
    'Reset-VMReplicationStatistics',
    'Counts the successful and missed cycles of a replication again from now.',
    'resetReplicaStatistics',
    null,
  ),
  replicaCmdlet(
    { name: 'Start-VMFailover', summary: START_FAILOVER },
    { AsTest: SWITCH, Prepare: SWITCH },
    (vm, { AsTest, Prepare }) =>
      Prepare
        ? ['Primary', cmdletAction(vm.name, 'prepareFailover', { vm: vm.id })]
        : ['Replica', failingOver(vm, AsTest, 0)],
  ),
  toRecoveryPoint,
  replicaCmdlet(
    { name: 'Stop-VMFailover', summary: 'Cancels a failover, or ends a test failover.' },
    {},
    ({ id: vm, name, replica }) =>
      replica.test && replica.mode === 'Primary'
        ? ['Replica', cmdletAction(name, 'stopTestFailover', { vm })]
        : [replica.mode, cmdletAction(name, 'cancelFailover', { vm })],
  ),
  plain(
    'Complete-VMFailover',
    'Completes a failover, and removes its recovery points.',
    'completeFailover',
    'Replica',
  ),
];
