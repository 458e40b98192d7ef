/** Whether a physical server can become a virtual machine, why, and how large that machine is. */
import { formatCount, formatMB } from '../../../lib/format/format.ts';
import { GUESTS, type GuestKey } from '../../../simulation/domain/machines/guests.ts';
import { PORT_PAYLOAD_MBPS } from '../../../simulation/domain/load/contention.ts';
import { vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import { OS_NAMES, type ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { maxVmCpus } from '../../../simulation/domain/versions/limits.ts';
import { firstHostOf, isSupported, isTooNew } from '../../../simulation/domain/machines/supported-guests.ts';
import { LATER_GBITS } from '../../../simulation/domain/new-datacenter/file.ts';
import { GUESTS_OF } from '../../../simulation/domain/new-datacenter/offers.ts';
import { can, VERSIONS } from '../../../simulation/domain/versions/versions.ts';
import { equivalentProcessorsOf, isLinux, systemOf, type MeasuredServer } from './server.ts';

export type CandidateVm = {
  server: MeasuredServer;
  guest: GuestKey;
  vcpus: number;
  ramMB: number;
  diskMB: number;
};

/** `machine` is null if the server stays physical. */
export type CandidateVerdict = {
  is: 'yes' | 'condition' | 'no';
  reason: string;
  machine: CandidateVm | null;
};

/** `freeMB`: the memory that a host has for virtual machines. */
type Hosts = { os: ClusterOs; processors: number; freeMB: number };

/** A virtual machine is sized to be at most this busy at its peak. */
const PEAK_USE = 0.75;
/** Applies to memory and disk sizes. */
const HEADROOM = 1.25;
/** The highest all-day load that one virtual machine may put on the array and on a network port; our model. */
const IO_LIMITS = {
  early: { iops: 1_000, mbps: PORT_PAYLOAD_MBPS / 2 },
  later: { iops: 100_000, mbps: (PORT_PAYLOAD_MBPS * LATER_GBITS) / 2 },
};
/** Leaves room for memory and growth on the largest LUN of a datacenter file. */
const MAX_DATA_MB = 48 * 1_048_576;
const UPGRADABLE: readonly GuestKey[] = ['windows-2000', 'windows-2003-r2'];

/** Obstacles that only complicate a conversion. */
const CONDITIONS: readonly [words: RegExp, condition: string][] = [
  [/^fat ?(16|32)?( volumes?)?$/i, 'FAT volumes must be converted offline.'],
  [/^(heavy )?month[ -]?end$/i, 'Measure a month end before the conversion.'],
];

const roundedUp = (value: number, step: number): number => Math.max(1, Math.ceil(value / step - 1e-9)) * step;

const peakOf = (server: MeasuredServer): number => (equivalentProcessorsOf(server) * server.cpuPeak) / 100;

/** Returns the guest system that replaces one that the hosts no longer support, or that allows too few processors. */
const upgradeOf = ({ system }: MeasuredServer, os: ClusterOs): GuestKey =>
  GUESTS_OF[os]?.[isLinux(system) ? 'linux' : 'server'] ?? 'windows-2008-full';

const machineFor = (server: MeasuredServer, own: GuestKey, os: ClusterOs): CandidateVm => {
  const vcpus = roundedUp(peakOf(server) / PEAK_USE, 1);
  const canUpgrade = can(os, 'laterHardware') || UPGRADABLE.includes(own);
  const isUnfit = vcpus > maxVmCpus(own, os) || !isSupported(own, os);
  const guest = isUnfit && canUpgrade ? upgradeOf(server, os) : own;
  const diskMB = roundedUp(Math.max(server.diskMB, GUESTS[guest].installedMB) * HEADROOM, 1_024);
  return {
    server,
    guest,
    vcpus,
    ramMB: roundedUp(server.usedMB * HEADROOM, 512),
    diskMB: Math.min(diskMB, VERSIONS[os].diskMB, MAX_DATA_MB),
  };
};

const sizeObjection = ({ server, guest, vcpus, ramMB }: CandidateVm, hosts: Hosts): string | null => {
  const { os, processors } = hosts;
  const { vmMB, diskMB } = VERSIONS[os];
  const limits = IO_LIMITS[can(os, 'laterHardware') ? 'later' : 'early'];
  const needs = `Its peak of ${peakOf(server).toFixed(1)} processors needs ${vcpus} virtual processors`;
  if (vcpus > maxVmCpus(guest, os))
    return `${needs}; on ${OS_NAMES[os]}, the guest can have ${maxVmCpus(guest, os)}.`;
  if (vcpus > processors) return `${needs}; one of these hosts has ${processors}.`;
  if (server.iopsAverage > limits.iops)
    return `The server needs ${formatCount(server.iopsAverage)} I/Os per second all day, more than ${formatCount(limits.iops)}.`;
  if (server.mbps > limits.mbps)
    return `The server sends ${formatCount(server.mbps)} Mbit/s all day, more than half of a network port.`;
  if (ramMB > vmMB)
    return `The server needs ${formatMB(ramMB)} of memory; a virtual machine can have ${formatMB(vmMB)}.`;
  if (vmMemoryMB(ramMB) > hosts.freeMB)
    return `The server needs ${formatMB(ramMB)} of memory, more than one of these hosts has free.`;
  if (server.diskMB > diskMB)
    return `Its ${formatMB(server.diskMB)} of data exceed the ${formatCount(diskMB / 1_024)} GB of a virtual hard disk.`;
  return server.diskMB > MAX_DATA_MB
    ? `Its ${formatMB(server.diskMB)} of data need more than one LUN, which the assessment does not plan.`
    : null;
};

const upgradeText = ({ guest, vcpus }: CandidateVm, own: GuestKey, os: ClusterOs): string =>
  `Upgrade to ${GUESTS[guest].label.replace(' (Full)', '')}: ` +
  (isSupported(own, os)
    ? `it needs ${vcpus} processors, and its system can have ${maxVmCpus(own, os)}.`
    : `its system is not a supported guest on ${OS_NAMES[os]}.`);

const no = (reason: string): CandidateVerdict => ({ is: 'no', reason, machine: null });

export const verdictOn = (server: MeasuredServer, hosts: Hosts): CandidateVerdict => {
  const { os } = hosts;
  const eased = CONDITIONS.find(([words]) => words.test(server.obstacle))?.[1];
  if (server.obstacle !== '' && eased === undefined)
    return no(`The server is tied to its hardware: ${server.obstacle}.`);
  const system = systemOf(server.system, os);
  if (system !== null && isTooNew(system.guest, os))
    return no(`Its system needs hosts with ${OS_NAMES[firstHostOf(system.guest)]} or later.`);
  const machine = machineFor(server, system?.guest ?? upgradeOf(server, os), os);
  const objection = sizeObjection(machine, hosts);
  if (objection !== null) return no(objection);
  if (system === null) return no(`"${server.system}" is not a supported guest system.`);
  const conditions = [
    machine.guest !== system.guest
      ? upgradeText(machine, system.guest, os)
      : system.isStandIn && `Its system is simulated as ${GUESTS[system.guest].label}.`,
    machine.guest === 'windows-2000' && 'Windows 2000 must be converted offline.',
    eased,
  ].filter((condition) => typeof condition === 'string');
  if (conditions.length > 0) return { is: 'condition', reason: conditions.join(' '), machine };
  return { is: 'yes', reason: 'Its load fits, and its system is supported.', machine };
};
