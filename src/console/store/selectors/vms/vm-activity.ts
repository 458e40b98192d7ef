/** Derives a virtual machine's current activity and its progress from the records and the simulated time alone. */
import type {
  Flow,
  GuestPhase,
  Migration,
  Vm,
} from '../../../../simulation/domain/records/virtual-machines.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import { startupFraction } from '../../../../simulation/domain/machines/startup.ts';
import {
  flowDone,
  flowFraction,
  flowIdOf,
  hasColdBootMark,
  workOnFiles,
} from '../../../../simulation/domain/machines/vm-status.ts';
import type { Tables } from '../../datacenter-store.ts';

export type Activity =
  | { kind: 'none' }
  | { kind: 'saving' | 'restoring'; fraction: number; doneMB: number; totalMB: number; rateMBs: number }
  | { kind: 'changingOwner' }
  /** A move with its files. `rateMBs` is null in a SAN transfer, where nothing is copied. */
  | { kind: 'transferring'; fraction: number; rateMBs: number | null }
  /** Work on the machine's files, while it is off or running. */
  | {
      kind:
        | 'checkpointing'
        | 'merging'
        | 'converting'
        | 'expanding'
        | 'creating'
        | 'deploying'
        | 'storing'
        | 'fromBackup';
      fraction: number;
      rateMBs: number;
    }
  | { kind: 'settingUp'; fraction: number }
  /** Stages of a live migration. The machine keeps running, except while switching. */
  | { kind: 'preparing' | 'switching' }
  | { kind: 'copying'; round: number; fraction: number; leftMB: number; rateMBs: number }
  /** From power on to available. The fraction runs through all three stages. */
  | { kind: 'powering' | 'booting' | 'applicationStarting'; fraction: number }
  | { kind: 'shuttingDown'; fraction: number }
  | { kind: 'hung' }
  | { kind: 'applicationFailed' };

const part = (since: SimMs, until: SimMs | null, now: SimMs): number =>
  until === null || until <= since ? 0 : Math.min(1, Math.max(0, (now - since) / (until - since)));

const transfer = (
  kind: 'saving' | 'restoring',
  vm: Vm,
  flow: Flow | undefined,
  over: boolean,
  now: SimMs,
): Activity => ({
  kind,
  fraction: flow ? flowFraction(flow, now) : over ? 1 : 0,
  doneMB: flow ? flowDone(flow, now) : over ? vm.usedMB : 0,
  totalMB: flow?.total ?? vm.usedMB,
  rateMBs: (flow?.rate ?? 0) * 1_000,
});

const guestActivity = (vm: Vm, guest: GuestPhase, flow: Flow | undefined, now: SimMs): Activity => {
  if (guest.kind === 'booting' || guest.kind === 'applicationStarting')
    return { kind: guest.kind, fraction: startupFraction(vm, guest, flow, now) };
  if (guest.kind === 'shuttingDown')
    return { kind: 'shuttingDown', fraction: part(guest.since, guest.until, now) };
  if (guest.kind === 'hung' || guest.kind === 'applicationFailed') return { kind: guest.kind };
  return { kind: 'none' };
};

/** Returns the stage of a live migration. Later rounds copy only changed memory, so they start with little left. */
const liveActivity = (
  { phase, live, flow: id }: Migration,
  tables: Pick<Tables, 'flows'>,
  now: SimMs,
): Activity => {
  if (phase.kind !== 'copying') return { kind: phase.kind === 'preparing' ? 'preparing' : 'switching' };
  const flow = id === null ? undefined : tables.flows.get(id);
  const leftMB = flow ? flow.total - flowDone(flow, now) : 0;
  const fraction = flow ? flowFraction(flow, now) : 0;
  return { kind: 'copying', round: live!.round, fraction, leftMB, rateMBs: (flow?.rate ?? 0) * 1_000 };
};

/** Returns the machine's migration if it has not ended. */
const activeMigration = (vm: Vm, { migrations }: Pick<Tables, 'migrations'>): Migration | undefined => {
  const migration = vm.migration === null ? undefined : migrations.get(vm.migration);
  return migration?.endedAt === null ? migration : undefined;
};

const FILE_WORK = {
  checkpoint: 'checkpointing',
  merge: 'merging',
  convert: 'converting',
  expand: 'expanding',
  create: 'creating',
  deploy: 'deploying',
  setup: 'settingUp',
  store: 'storing',
} as const;

const fileActivity = (work: keyof typeof FILE_WORK, flow: Flow | undefined, now: SimMs): Activity => ({
  kind: FILE_WORK[work],
  fraction: flow ? flowFraction(flow, now) : 0,
  rateMBs: (flow?.rate ?? 0) * 1_000,
});

export const activityOf = (vm: Vm, tables: Pick<Tables, 'flows' | 'migrations'>, now: SimMs): Activity => {
  const { phase } = vm;
  const paced = flowIdOf(vm);
  const flow = paced === null ? undefined : tables.flows.get(paced);
  if (vm.move?.stage === 'transferring') {
    const rateMBs = vm.move.lun === null ? null : (flow?.rate ?? 0) * 1_000;
    return { kind: 'transferring', fraction: flow ? flowFraction(flow, now) : 1, rateMBs };
  }
  if (vm.backupWork?.stage === 'writing')
    return {
      kind: 'fromBackup',
      fraction: flow ? flowFraction(flow, now) : 1,
      rateMBs: (flow?.rate ?? 0) * 1_000,
    };
  const moving = activeMigration(vm, tables);
  if (moving?.live) return liveActivity(moving, tables, now);
  const work = workOnFiles(vm);
  if (work !== null) return fileActivity(work.kind, flow, now);
  switch (phase.kind) {
    // A save is prepared before its data transfer. A restore is also prepared first, and resumes the machine afterward.
    case 'saving':
      return transfer('saving', vm, flow, false, now);
    case 'restoring':
      return transfer('restoring', vm, flow, phase.read, now);
    case 'starting':
      return { kind: 'powering', fraction: startupFraction(vm, phase, undefined, now) };
    case 'stopping':
      return { kind: 'shuttingDown', fraction: part(phase.since, phase.until, now) };
    case 'running':
      return guestActivity(vm, phase.guest, flow, now);
    default:
      return { kind: moving ? 'changingOwner' : 'none' };
  }
};

/** Returns the progress in percent, or null if the activity has none. */
export const activityProgress = (activity: Activity): number | null =>
  'fraction' in activity ? Math.floor(activity.fraction * 100) : null;

const percent = (fraction: number): string => `${Math.floor(fraction * 100)} %`;

const FILE_TEXT = {
  checkpointing: 'Taking a checkpoint',
  merging: 'Merging a checkpoint',
  converting: 'Converting a disk',
  expanding: 'Expanding a disk',
  creating: 'Creating a disk',
  deploying: 'Copying',
  storing: 'Copying to the library',
  fromBackup: 'Restoring from backup',
};

/** Describes an activity in a few words, for a cell or a token. */
export const activityText = (activity: Activity): string => {
  switch (activity.kind) {
    case 'none':
      return '';
    case 'saving':
      return `Saving ${percent(activity.fraction)}, ${Math.round(activity.rateMBs)} MB/s`;
    case 'restoring':
      return `Restoring ${percent(activity.fraction)}, ${Math.round(activity.rateMBs)} MB/s`;
    case 'checkpointing':
    case 'merging':
    case 'converting':
    case 'expanding':
    case 'creating':
    case 'deploying':
    case 'storing':
    case 'fromBackup':
      return `${FILE_TEXT[activity.kind]} ${percent(activity.fraction)}, ${Math.round(activity.rateMBs)} MB/s`;
    case 'transferring':
      return activity.rateMBs === null
        ? `Moving its LUNs ${percent(activity.fraction)}`
        : `Copying ${percent(activity.fraction)}, ${Math.round(activity.rateMBs)} MB/s`;
    case 'settingUp':
      return `Setting up the guest ${percent(activity.fraction)}`;
    case 'changingOwner':
      return 'Changing owner';
    case 'preparing':
      return 'Reserving memory';
    case 'copying':
      return `${activity.round > 1 ? `Round ${activity.round}:` : 'Copying'} ${percent(activity.fraction)}, ${Math.round(activity.rateMBs)} MB/s`;
    case 'switching':
      return 'Paused to switch hosts';
    case 'powering':
      return `Starting ${percent(activity.fraction)}`;
    case 'booting':
      return `Booting ${percent(activity.fraction)}`;
    case 'applicationStarting':
      return `Starting the application ${percent(activity.fraction)}`;
    case 'shuttingDown':
      return `Shutting down ${percent(activity.fraction)}`;
    case 'hung':
      return 'Guest is not responding';
    case 'applicationFailed':
      return 'Application stopped';
  }
};

export const coldBootText = (vm: Vm, now: SimMs): string =>
  hasColdBootMark(vm, now) ? 'cold boot, memory lost' : '';
