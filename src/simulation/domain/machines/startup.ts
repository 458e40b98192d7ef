/**
 * The progress of a virtual machine from power on to available. All stages share one scale, so that a progress bar
 * never restarts: the machine powers on, its guest boots (first on processors, then on disks), and its application
 * starts.
 */
import { APPS, GUESTS } from './guests.ts';
import type { Flow, GuestPhase, Vm } from '../records/virtual-machines.ts';
import { SECOND, type SimMs } from '../units.ts';
import { flowDone } from './vm-status.ts';

/** The processors work for this share of an unloaded boot, the disks for the rest. */
const CPU_SHARE = 0.6;
/** The share of its I/Os per second that a guest reaches through the emulated IDE controller; our estimate. */
const EMULATED_IO_SHARE = 0.5;

/** In the timing profile `reference`, guests and applications take these times whatever the load. */
export const REFERENCE_STARTUP = { boot: { Full: 60_000, Core: 40_000 }, application: 30_000 };

type Machine = Pick<Vm, 'guest' | 'app' | 'vcpus'>;

/** Returns the total work of a boot stage, in CPU milliseconds or I/Os. */
export const bootWork = ({ guest, vcpus }: Pick<Machine, 'guest' | 'vcpus'>, stage: 'cpu' | 'disk'): number =>
  stage === 'cpu' ? CPU_SHARE * GUESTS[guest].bootMs * vcpus : GUESTS[guest].bootIos;

/** Returns the I/Os per millisecond of an uncontended boot; fewer without the synthetic storage drivers. */
export const bootIoRate = ({
  guest,
  integrationServices,
}: Pick<Vm, 'guest' | 'integrationServices'>): number =>
  ((integrationServices ? 1 : EMULATED_IO_SHARE) * GUESTS[guest].bootIos) /
  ((1 - CPU_SHARE) * GUESTS[guest].bootMs);

/**
 * Returns the typical stage durations. Real ones vary with the load, which changes the bar's speed but never its
 * direction.
 */
const lengthsOf = ({ guest, app }: Machine) => {
  const { bootMs } = GUESTS[guest];
  return {
    powerOn: 2 * SECOND,
    cpu: CPU_SHARE * bootMs,
    disk: (1 - CPU_SHARE) * bootMs,
    application: Math.max(SECOND, APPS[app].readyMs),
  };
};

/**
 * Returns the elapsed fraction of an interval. At least one second always counts as remaining, because a machine that
 * waits for its disks retries every second and so always has one left.
 */
const timeDone = (since: SimMs, until: SimMs | null, now: SimMs): number =>
  until === null || until <= since
    ? 0
    : Math.min(1, Math.max(0, 1 - Math.max(until - now, SECOND) / (until - since)));

const workDone = (vm: Machine, stage: 'cpu' | 'disk', flow: Flow, now: SimMs): number =>
  Math.min(1, Math.max(0, 1 - (flow.total - flowDone(flow, now)) / bootWork(vm, stage)));

type Starting = Extract<GuestPhase, { kind: 'booting' | 'applicationStarting' }>;

/** Returns the progress from 0 to just under 1, which is reserved for an available machine. */
export const startupFraction = (
  vm: Machine,
  phase: { kind: 'starting'; since: SimMs; until: SimMs } | Starting,
  flow: Flow | undefined,
  now: SimMs,
): number => {
  const { powerOn, cpu, disk, application } = lengthsOf(vm);
  const doneMs = (): number => {
    if (phase.kind === 'starting') return powerOn * timeDone(phase.since, phase.until, now);
    if (phase.kind === 'applicationStarting')
      return powerOn + cpu + disk + application * timeDone(phase.since, phase.until, now);
    if (flow === undefined) return powerOn + (cpu + disk) * timeDone(phase.since, phase.until, now);
    const done = workDone(vm, phase.stage, flow, now);
    return powerOn + (phase.stage === 'cpu' ? cpu * done : cpu + disk * done);
  };
  return Math.min(0.99, doneMs() / (powerOn + cpu + disk + application));
};
