/** What can go wrong during a night on call, around one virtual machine. All repair times are our own assumptions. */
import type { Fault, FaultKind } from '../../../simulation/domain/faults.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { RepairObject } from '../../../simulation/domain/exercise/repairs.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { vmHost } from '../../../simulation/domain/machines/vm-status.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';

/** `minutes`: the repair time; null if a console action helps instead. `sign`: the symptom that the console shows. */
type FaultProfile = { minutes: number | null; sign: string };

/** The faults that a night can have. Each has a symptom that Windows would show. */
const FAULT_PROFILES = {
  guestHang: { minutes: null, sign: 'A guest that hangs is still Running, but its heartbeat is missing.' },
  appCrash: {
    minutes: 5,
    sign: 'If only an application has stopped, the guest still sends its heartbeat, and other virtual machines on its host are available.',
  },
  lunFill: {
    minutes: 10,
    sign: 'A full LUN has almost no free space, and virtual machines that need more are Paused-Critical.',
  },
  lunLost: {
    minutes: 15,
    sign: 'If one LUN is lost, its disk fails on every node, while the other LUNs stay online.',
  },
  virtualNetworkMissing: {
    minutes: 10,
    sign: 'Without its virtual network, a host cuts off all its virtual machines, although its adapters have a link.',
  },
  nicFailure: {
    minutes: 60,
    sign: 'Failed adapters have no link on one host, while those of other hosts have one.',
  },
  hostStorageLoss: { minutes: 20, sign: 'A host that has lost its storage shows no working path.' },
  nodePowerLoss: {
    minutes: 30,
    sign: 'A host without power is Not Responding, and its management controller does not answer either.',
  },
  networkDown: {
    minutes: 45,
    sign: 'If a switch has failed, the adapters on its network have no link on any host.',
  },
  arrayDown: { minutes: 20, sign: 'If an array is down, all its LUNs fail at the same time.' },
  witnessDiskFail: { minutes: 60, sign: 'A failed witness disk costs the cluster one vote.' },
} satisfies Partial<Record<FaultKind, FaultProfile>>;

export type NightFault = Extract<Fault, { kind: keyof typeof FAULT_PROFILES }>;

/**
 * The repairs that a technician offers, the same in every night; the learner names the object. The repair of a virtual
 * machine must not come first. Nights that the first entries solve are dropped as too easy, and the simplest nights
 * need no other repair.
 */
export const REPAIR_TASKS: { fault: NightFault['kind']; text: string; of: RepairObject }[] = [
  { fault: 'nodePowerLoss', text: 'Restore power to', of: 'host' },
  { fault: 'virtualNetworkMissing', text: 'Create the virtual network on', of: 'host' },
  { fault: 'nicFailure', text: 'Replace the adapters for guests in', of: 'host' },
  { fault: 'networkDown', text: 'Repair the switch of', of: 'network' },
  { fault: 'hostStorageLoss', text: 'Reconnect the storage paths of', of: 'host' },
  { fault: 'appCrash', text: 'Restart the application in', of: 'vm' },
  { fault: 'lunFill', text: 'Delete the files that fill', of: 'lun' },
  { fault: 'lunLost', text: 'Present a lost LUN again:', of: 'lun' },
  { fault: 'arrayDown', text: 'Turn on the array', of: 'array' },
  { fault: 'witnessDiskFail', text: 'Replace the witness disk of', of: 'cluster' },
];

/**
 * The repair texts of nights that differ from the recovery plan's. They must not change, because they are part
 * of the hash that identifies a night.
 */
export const REPAIR_TEXTS = { witnessDiskFail: 'Replace the witness disk of {cluster}' };

export const signOf = ({ kind }: NightFault): string => FAULT_PROFILES[kind].sign;

export const repairMsOf = ({ kind }: Pick<NightFault, 'kind'>): SimMs | null => {
  const { minutes } = FAULT_PROFILES[kind];
  return minutes === null ? null : minutes * MINUTE;
};

const ofNetwork = (world: World, host: HostId): NightFault[] => {
  const network = world.hosts[host].nics.find(({ purpose }) => purpose === 'guest')?.network;
  return network
    ? [
        { kind: 'nicFailure', host, network, adapter: 'all' },
        { kind: 'networkDown', network },
      ]
    : [];
};

const ofStorage = (world: World, host: HostId, [lun]: Vm['luns']): NightFault[] =>
  lun
    ? [
        { kind: 'lunFill', lun, freeMB: 100 },
        { kind: 'lunLost', lun },
        { kind: 'hostStorageLoss', host },
        { kind: 'arrayDown', array: world.luns[lun].array },
      ]
    : [];

const ofWitness = (world: World, host: HostId): NightFault[] => {
  const { cluster } = world.hosts[host];
  return cluster && world.clusters[cluster].quorumModel === 'NDM'
    ? [{ kind: 'witnessDiskFail', cluster }]
    : [];
};

/** The faults of a running virtual machine and of everything that it depends on. */
export const faultsAround = (world: World, vm: Vm): NightFault[] => {
  const host = vmHost(vm.phase)!;
  return [
    { kind: 'guestHang', vm: vm.id },
    { kind: 'appCrash', vm: vm.id },
    { kind: 'nodePowerLoss', host },
    { kind: 'virtualNetworkMissing', host },
    ...ofNetwork(world, host),
    ...ofStorage(world, host, vm.luns),
    ...ofWitness(world, host),
  ];
};
