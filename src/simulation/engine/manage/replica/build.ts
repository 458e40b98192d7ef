/**
 * Builds the brokers, replica servers and replicas of a datacenter file. A replica starts out as if it had been running
 * for a long time.
 */
import type { ClusterId, HostId, LunId } from '../../../domain/ids.ts';
import { diskNamed } from '../../../domain/machines/disk-slots.ts';
import { replicaClockOf, logAt, periodStart } from '../../../domain/replica/log.ts';
import {
  DEFAULT_PORTS,
  type Replica,
  type ReplicaServer,
  type ScenarioReplica,
  type ScenarioReplicaServer,
} from '../../../domain/replica/replica.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { DAY, MINUTE, SECOND } from '../../../domain/units.ts';
import { addGroup, addResource } from '../../build/groups.ts';
import { attach } from '../../build/hardware.ts';
import { requireByName, newNumber, type IdsByName } from '../../build/names.ts';
import { share } from '../../build/virtual-machines.ts';
import { noteCopy } from '../../hyperv/replica-luns.ts';
import { push } from '../../kernel/queue.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { mergedReplicaSettings } from './enable.ts';
import { holderOf, hostsAtLocation, replicaObstacleOf, replicaServerOf, type Replicated } from './ends.ts';
import { UPDATE_RULE, judged } from './update.ts';
import { loadOf, newReplica, usedBy } from './record.ts';
import { BROKER, brokerResourceName } from './servers.ts';
import { sendRatesOf } from './sharing.ts';

type End = { host: HostId; cluster: ClusterId | null };

const endOf = (world: World, names: IdsByName, name: string): End => {
  const cluster = names.cluster.get(name);
  return cluster === undefined
    ? { host: requireByName(names.host, name), cluster: null }
    : { host: world.nodes[world.clusters[cluster].nodes[0]].host, cluster };
};

/** Presents a volume to one end of a replication, even if no virtual machine uses it. */
const present = (world: World, id: LunId, { host, cluster }: End): LunId => {
  if (cluster !== null && world.luns[id].kind !== 'plain') {
    world.luns[id].cluster = cluster;
    share(world, id);
  } else if (cluster === null && world.luns[id].reservedBy === null) attach(world, id, host);
  return id;
};

const serverIn = (
  world: World,
  names: IdsByName,
  name: string,
  input: ScenarioReplicaServer,
): ReplicaServer => {
  const { lun, authentication, port = DEFAULT_PORTS[authentication] } = input;
  return {
    lun: lun === undefined ? null : present(world, requireByName(names.lun, lun), endOf(world, names, name)),
    authentication,
    port,
  };
};

const addServers = (world: World, { hosts, clusters }: Scenario, names: IdsByName): void => {
  for (const { name, replicaServer } of hosts)
    if (replicaServer)
      world.hosts[requireByName(names.host, name)].replicaServer = serverIn(
        world,
        names,
        name,
        replicaServer,
      );
  for (const { name, replicaBroker, replicaServer } of clusters) {
    if (replicaBroker === undefined) continue;
    const cluster = world.clusters[requireByName(names.cluster, name)];
    const group = addGroup(world, cluster.id, 'broker', replicaBroker, world.groups[cluster.coreGroup].owner);
    addResource(world, group, BROKER, brokerResourceName(replicaBroker), true);
    cluster.replicaBroker = group.id;
    if (replicaServer) cluster.replicaServer = serverIn(world, names, name, replicaServer);
  }
};

/** Adds a replica. A cluster's replicas are spread round-robin over the nodes that are on. */
const addReplica = (world: World, names: IdsByName, name: string, input: ScenarioReplica): void => {
  const vm = world.vms[requireByName(names.vm, name)];
  const end = endOf(world, names, input.to);
  const hosts = hostsAtLocation(world, end).filter(
    (it) => end.cluster === null || world.hosts[it].power.kind === 'on',
  );
  const host = hosts[(newNumber(world, 'replica') - 1) % hosts.length];
  const lun =
    input.lun === undefined
      ? replicaServerOf(world, host)!.lun!
      : present(world, requireByName(names.lun, input.lun), end);
  const disks = vm.disks.filter((disk) => !input.excludedDisks.some((it) => diskNamed(vm, it) === disk));
  vm.replica = newReplica(world, vm, { ...end, host, lun, disks, settings: mergedReplicaSettings(input) });
  vm.replica.host = holderOf(world, vm.replica) ?? host;
  noteCopy(world.luns[lun], vm.id, true);
  world.luns[lun].usedMB += usedBy(vm.replica.machine.disks);
  const why = replicaObstacleOf(world, vm as Replicated);
  vm.replica.obstacle = why && { why, since: 0, isNoticed: true, because: 0 };
  vm.replica.log.load = loadOf(world, vm as Replicated);
  if (input.state !== 'ReadyForInitialReplication') givePast(world, vm.replica, input);
};

/** Backdates a replica: its last copy was of a closed log, and it has written at its current rate ever since. */
const givePast = (world: World, replica: Replica, { state, lastCopyAgeMinutes }: ScenarioReplica): void => {
  const clock = replicaClockOf(world.datacenter.startsAt);
  const at = clock.last(-lastCopyAgeMinutes * MINUTE, replica.frequencySeconds * SECOND) + 0;
  replica.stage = state === 'WaitingForStartResynchronize' ? 'waiting' : 'replicating';
  replica.paused = state === 'Suspended' ? 'suspended' : null;
  replica.pointsFrom = at - DAY;
  replica.log = {
    ...replica.log,
    at,
    lastCopyAt: at,
    lastWriteAt: at,
    copyOf: at,
    countedFrom: periodStart(clock, at),
  };
  replica.log = logAt(replica, clock, 0);
};

export const addReplicas = (world: World, scenario: Scenario, names: IdsByName): void => {
  addServers(world, scenario, names);
  for (const { name, replica } of scenario.vms) if (replica) addReplica(world, names, name, replica);
  const all = Object.values(world.vms).filter((vm) => vm.replica) as Replicated[];
  const rates = sendRatesOf(world, all);
  let at = Infinity;
  for (const vm of all) {
    const replica = world.vms[vm.id].replica!;
    replica.log = { ...replica.log, sendsMBs: rates.get(vm.id) ?? 0 };
    at = Math.min(at, Object.assign(replica, judged(world, vm)).lookAt ?? Infinity);
  }
  if (at === Infinity) return;
  push(world.queue, {
    at,
    class: PRIORITY.bookkeeping,
    node: 0,
    group: 0,
    seq: world.nextSeq,
    rule: UPDATE_RULE,
    ids: {},
    cause: 0,
    owner: null,
  });
  world.nextSeq += 1;
};
