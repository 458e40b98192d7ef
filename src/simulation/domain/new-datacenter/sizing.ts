/** Sizes the hardware to the form's virtual machines, so that one host can fail, until the user chooses it. */
import { sum } from '../../../lib/format/numbers.ts';
import { reserveOf, type LoadNode, type LoadVm } from '../clusters/reserve.ts';
import { parentMB, vmMemoryMB } from '../hosts/memory.ts';
import { MAX_BUSY_SHARE } from '../load/profiles.ts';
import { hostName, isPoolTooSmall } from './file.ts';
import { placedMachinesOf, planned, type PlacedMachine } from './machines.ts';
import { hardwareOffersFor } from './offers.ts';
import { carriersFor, peakLoadOf, poolCarries } from './peak-load.ts';
import { POOL_OFFERS, defaultPool } from './pool.ts';
import { withChange, FIRST_VALUES, type FormValues } from './values.ts';

export type HardwareKind = 'memory' | 'processors' | 'drives';

/** `following`: the hardware that the user has not chosen. */
export type FormAnswers = { values: FormValues; following: readonly HardwareKind[] };

export const INITIAL_ANSWERS: FormAnswers = {
  values: withChange(FIRST_VALUES, { os: '2025' }),
  following: ['memory', 'processors', 'drives'],
};

/** Our assumption of how many virtual processors may share a logical one. */
export const VCPUS_PER_PROCESSOR = 4;

/** Returns the smallest sufficient offer from `minimum` up, or else the largest, about which the preview then warns. */
const smallest = <T extends number>(offers: readonly T[], minimum: number, isEnough: (it: T) => boolean): T =>
  offers.find((it) => it >= minimum && isEnough(it)) ?? offers.at(-1)!;

const withProcessors = (values: FormValues): FormValues => {
  const { processors: offers, defaultValue } = hardwareOffersFor(values.os);
  const machines = planned(values);
  const needed = Math.max(
    sum(machines.map(({ vcpus }) => vcpus)) / VCPUS_PER_PROCESSOR / (values.hosts - 1),
    peakLoadOf(machines).processors / MAX_BUSY_SHARE / values.hosts,
  );
  const processors = smallest<FormValues['processors']>(
    offers,
    defaultValue.processors,
    (it) => it >= needed,
  );
  return { ...values, processors };
};

const asLoad = ({ name, ramMB }: PlacedMachine, n: number): LoadVm => ({
  id: `vm:${n + 1}`,
  name,
  mb: vmMemoryMB(ramMB),
  may: null,
});

/** Whether all virtual machines have room, also after the loss of any one host. */
const survivesOneHost = (values: FormValues): boolean => {
  const machines = placedMachinesOf(values);
  const nodes = Array.from({ length: values.hosts }, (_, i): LoadNode => {
    const vms = machines.filter(({ on }) => on === i).map(asLoad);
    const freeMB = values.memoryGB * 1_024 - parentMB(values) - sum(vms.map(({ mb }) => mb));
    return { id: `node:${i + 1}`, host: `host:${i + 1}`, name: hostName(i), freeMB, receives: true, vms };
  });
  return (
    machines.every(({ runs }) => runs) && reserveOf({ id: 'cluster:1', stopped: [], nodes }, 1).survives > 0
  );
};

const withMemory = (values: FormValues): FormValues => {
  const { memoryGB: offers, defaultValue } = hardwareOffersFor(values.os);
  const isEnough = (memoryGB: number) => survivesOneHost({ ...values, memoryGB });
  return { ...values, memoryGB: smallest<number>(offers, defaultValue.memoryGB, isEnough) };
};

const withDrives = (values: FormValues): FormValues => {
  const { pool, hosts } = values;
  if (!pool) return values;
  const machines = planned(values);
  const fits = (drives: number, driveGB: number) =>
    !isPoolTooSmall(machines, hosts, { ...pool, drives, driveGB });
  // Drives are added only if the largest ones are too small, or too slow.
  const drives = smallest(
    POOL_OFFERS.drives,
    pool.drives,
    (it) => fits(it, POOL_OFFERS.driveGB.at(-1)!) && poolCarries(values, { ...pool, drives: it }),
  );
  const driveGB = smallest(POOL_OFFERS.driveGB, defaultPool(hosts).driveGB, (it) => fits(drives, it));
  return { ...values, pool: { ...pool, drives, driveGB } };
};

/** Processors come first, because they limit where a machine can be placed. */
const SIZERS = [
  ['processors', withProcessors],
  ['memory', withMemory],
  ['drives', withDrives],
] as const;

const isChosen = (hardware: HardwareKind, { pool }: FormValues, change: Partial<FormValues>): boolean => {
  if (hardware === 'memory') return change.memoryGB !== undefined;
  if (hardware === 'processors') return change.processors !== undefined;
  return pool !== undefined && change.pool !== undefined && change.pool.driveGB !== pool.driveGB;
};

/**
 * Applies a change to the answers. A version from another era discards the chosen hardware, so it is sized
 * automatically again.
 */
export const withAnswer = ({ values, following }: FormAnswers, change: Partial<FormValues>): FormAnswers => {
  const next = withChange(values, change);
  const offered =
    hardwareOffersFor(next.os) === hardwareOffersFor(values.os) ? following : INITIAL_ANSWERS.following;
  const still = offered.filter((hardware) => !isChosen(hardware, values, change));
  return {
    values: SIZERS.reduce((sized, [hardware, size]) => (still.includes(hardware) ? size(sized) : sized), {
      ...next,
      ...carriersFor(next),
    }),
    following: still,
  };
};
