/**
 * Guides random runs through Hyper-V Replica. Purely random actions would seldom come in the order that failover and
 * failback need.
 */
import { diskName } from '../../domain/machines/disk-slots.ts';
import { outgrownDisks } from '../../domain/replica/disks.ts';
import { isUnawareOfFailover, type Replica } from '../../domain/replica/replica.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { World } from '../kernel/world.ts';
import type { Dice } from './dice.ts';
import { replicaActions } from './random-replicas.ts';

type Step = Omit<JournalEntry, 'at'>;
type Machine = World['vms'][string];

/** Returns possible next steps: most make progress, the others are common mistakes. */
const beforeReplication = (world: World, machine: Machine, dice: Dice): Step[] => {
  const { id: host, cluster } = dice.pick(Object.values(world.hosts));
  const lun = dice.pick(Object.values(world.luns)).id;
  const enable = (more: object): Step => ({
    name: 'enableReplication',
    args: { vm: machine.id, to: null, lun: null, excludedDisks: [], start: true, ...more },
  });
  return [
    ...(cluster ? [{ name: 'addReplicaBroker', args: { cluster, name: 'BROKER' } } as const] : []),
    { name: 'configureReplicaServer', args: { host, enabled: true, lun: null } },
    { name: 'injectFault', args: { fault: { kind: 'lunFill', lun, freeMB: 500 } } },
    enable({}),
    enable({}),
    enable({ to: host }),
    enable({ lun }),
    enable({ frequencySeconds: 60 }),
    enable({ excludedDisks: machine.disks.map((disk) => diskName(machine, disk)) }),
  ];
};

const afterFailover = ({ id: vm }: Machine, replica: Replica): Step[] => {
  const names = !isUnawareOfFailover(replica)
    ? (['completeFailover', 'cancelFailover'] as const)
    : replica.trouble === 'twoCopies'
      ? (['turnOffReplica', 'turnOffReplica', 'markAsReplica'] as const)
      : (['markAsReplica', 'markAsReplica', 'startReplica', 'completeFailover', 'cancelFailover'] as const);
  return [
    ...names.map((name) => ({ name, args: { vm } })),
    { name: 'reverseVmReplication', args: { vm, start: true } },
  ];
};

const whileReplicated = (machine: Machine, replica: Replica): Step[] => {
  const { id: vm, phase, disks } = machine;
  const failOver: Step = { name: 'failOverVm', args: { vm, point: 0, start: true } };
  if (replica.test) return [{ name: 'stopTestFailover', args: { vm } }];
  if (outgrownDisks(machine, replica.machine).length > 0) return [{ name: 'expandReplica', args: { vm } }];
  if (replica.stage === 'prepared')
    return [failOver, { name: 'cancelFailover', args: { vm } }, { name: 'startVm', args: { vm } }];
  if (replica.stage === 'ready')
    return [{}, { onMedia: true }].map((how) => ({ name: 'startInitialReplication', args: { vm, ...how } }));
  if (replica.firstCopy?.step === 'exported' && replica.paused === null)
    return [{ name: 'importInitialReplica', args: { vm } }];
  if (replica.stage === 'waiting') return [{ name: 'resyncVmReplication', args: { vm } }];
  if (replica.paused !== null) return [{ name: 'resumeVmReplication', args: { vm } }, failOver];
  if (phase.kind === 'off')
    return [
      failOver,
      { name: 'prepareFailover', args: { vm } },
      { name: 'expandDisk', args: { vm, disk: diskName(machine, disks[0]), sizeMB: disks[0].sizeMB + 512 } },
    ];
  return [
    { name: 'turnOffVm', args: { vm } },
    { name: 'turnOffVm', args: { vm } },
    { name: 'plannedFailover', args: { vm, shutDown: true, reverse: false, start: true } },
    { name: 'startTestFailover', args: { vm, point: 0 } },
    { name: 'removeVmReplication', args: { vm } },
    { name: 'injectFault', args: { fault: { kind: 'replicationError', vm } } },
    { name: 'removeHost', args: { host: replica.host } },
  ];
};

/** Often returns a next step for one of the first two virtual machines. Draws nothing in a datacenter without replicas. */
export const likelyAtReplicas = ({ world }: Engine, dice: Dice): Step | null => {
  const machines = Object.values(world.vms).filter(({ testOf }) => !testOf);
  if (replicaActions(world).length === 0 || machines.length === 0 || dice.roll() >= 0.5) return null;
  const machine = dice.pick(machines.slice(0, 2));
  const { replica } = machine;
  if (!replica) return dice.pick(beforeReplication(world, machine, dice));
  return dice.pick(replica.former ? afterFailover(machine, replica) : whileReplicated(machine, replica));
};
