/** Whether a physical server can become a virtual machine, why, and how large that machine is. */
import { formatCount, formatMB } from '../../format/format.ts';
import { GUESTS, type GuestKey } from '../machines/guests.ts';
import { PORT_PAYLOAD_MBPS } from '../load/contention.ts';
import { vmMemoryMB } from '../hosts/memory.ts';
import { LARGEST_DISK_MB } from '../machines/virtual-disks.ts';
import { capacityOf, systemOf, type Server } from './server.ts';

export type Machine = { server: Server; guest: GuestKey; vcpus: number; ramMB: number; diskMB: number };

/** `machine` is null if the server stays physical. */
export type Verdict = { is: 'yes' | 'condition' | 'no'; reason: string; machine: Machine | null };

/** A virtual machine is at most this busy at its peak. */
const PEAK_USE = 0.75;
/** Of memory and disk. */
const HEADROOM = 1.25;
const MOST_IOPS = 1_000;
const LARGEST_VM_MB = 65_536;
const UPGRADED: GuestKey = 'windows-2008-full';
const UPGRADABLE: readonly GuestKey[] = ['windows-2000', 'windows-2003-r2'];

/** Obstacles that only complicate a conversion. */
const CONDITIONS: readonly [words: RegExp, condition: string][] = [
  [/^fat ?(16|32)?( volumes?)?$/i, 'FAT volumes must be converted offline.'],
  [/^(heavy )?month[ -]?end$/i, 'Measure a month end before the conversion.'],
];

const roundedUp = (value: number, step: number): number => Math.max(1, Math.ceil(value / step - 1e-9)) * step;

const peakOf = (server: Server): number => (capacityOf(server) * server.cpuPeak) / 100;

const machineFor = (server: Server, own: GuestKey): Machine => {
  const vcpus = roundedUp(peakOf(server) / PEAK_USE, 1);
  const guest = vcpus > GUESTS[own].maxVcpus && UPGRADABLE.includes(own) ? UPGRADED : own;
  const diskMB = roundedUp(Math.max(server.diskMB, GUESTS[guest].installedMB) * HEADROOM, 1_024);
  return {
    server,
    guest,
    vcpus,
    ramMB: roundedUp(server.usedMB * HEADROOM, 512),
    diskMB: Math.min(diskMB, LARGEST_DISK_MB),
  };
};

const sizeObjection = ({ server, guest, vcpus, ramMB }: Machine, hostMB: number): string | null => {
  const { maxVcpus } = GUESTS[guest];
  if (vcpus > maxVcpus)
    return `Its peak of ${peakOf(server).toFixed(1)} processors needs ${vcpus} virtual processors; the guest can have ${maxVcpus}.`;
  if (server.iopsAverage > MOST_IOPS)
    return `The server needs ${formatCount(server.iopsAverage)} I/Os per second all day, more than ${formatCount(MOST_IOPS)}.`;
  if (server.mbps > PORT_PAYLOAD_MBPS / 2)
    return `The server sends ${formatCount(server.mbps)} Mbit/s all day, more than half of a network port.`;
  if (ramMB > LARGEST_VM_MB)
    return `The server needs ${formatMB(ramMB)} of memory; a virtual machine can have ${formatMB(LARGEST_VM_MB)}.`;
  if (vmMemoryMB(ramMB) > hostMB)
    return `The server needs ${formatMB(ramMB)} of memory, more than one of these hosts has free.`;
  return server.diskMB > LARGEST_DISK_MB
    ? `Its ${formatMB(server.diskMB)} of data exceed the 2,040 GB of a virtual hard disk.`
    : null;
};

const no = (reason: string): Verdict => ({ is: 'no', reason, machine: null });

/** `hostMB`: the memory that a host has for virtual machines. */
export const verdictOn = (server: Server, hostMB: number): Verdict => {
  const eased = CONDITIONS.find(([words]) => words.test(server.obstacle))?.[1];
  if (server.obstacle !== '' && eased === undefined)
    return no(`The server is tied to its hardware: ${server.obstacle}.`);
  const system = systemOf(server.system);
  const machine = machineFor(server, system?.guest ?? UPGRADED);
  const objection = sizeObjection(machine, hostMB);
  if (objection !== null) return no(objection);
  if (system === null) return no(`"${server.system}" is not a supported guest system.`);
  const conditions = [
    machine.guest !== system.guest &&
      `Upgrade to Windows Server 2008: it needs ${machine.vcpus} processors, and its system can have ${GUESTS[system.guest].maxVcpus}.`,
    machine.guest === 'windows-2000' && 'Windows 2000 must be converted offline.',
    system.isStandIn && `Its system is simulated as ${GUESTS[system.guest].label}.`,
    eased,
  ].filter((condition) => typeof condition === 'string');
  if (conditions.length > 0) return { is: 'condition', reason: conditions.join(' '), machine };
  return { is: 'yes', reason: 'Its load fits, and its system is supported.', machine };
};
