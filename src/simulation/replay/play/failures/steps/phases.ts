/** The steps of a recovery that do not work on single machines. Their lengths are assumptions. */
import type { FigureName } from '../../../../domain/business-figures/money.ts';
import { sentences } from '../../../../domain/diagnosis/wording.ts';
import { listed } from '../../../../domain/text/listed.ts';
import type { SimEvent } from '../../../../domain/events.ts';
import type { PlanStep } from '../../../../domain/outages/recovery-plan.ts';
import { blockingMs, type StepRole } from '../../../../domain/failures/runbook.ts';
import { isLocalDisks } from '../../../../domain/storage/local-disks.ts';
import { HOUR, MINUTE, type SimMs } from '../../../../domain/units.ts';
import { figuresIn } from '../../../../engine/business/figures/figures.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import { limitText } from '../../../../domain/targets/time-text.ts';
import { recoveryTime } from '../../../../engine/hardware/recovery-times.ts';
import { isProvider } from '../../../../engine/manage/recovery/waits.ts';
import type { Recovery } from './recovery.ts';
import { storeName } from './survivors.ts';
import type { Assumption, PlayedStep, StepKind, StepSource } from '../../../../domain/failures/outcome.ts';
import type { StagedFailure } from '../cases.ts';
import { isOfRunbook, subjectText, isEveryday } from '../../../../domain/failures/strike.ts';
import { repairFigureOf } from '../everyday.ts';

const ASSUMPTIONS = {
  serverStopsMinutes: ['A failed host is repaired in', MINUTE],
  switchFailsMinutes: ['A failed switch is replaced in', MINUTE],
  networkPathMinutes: ['A failed adapter or path is repaired in', MINUTE],
  arrayFailsMinutes: ['A failed array is repaired in', MINUTE],
  controllerFailsMinutes: ['A failed controller is replaced in', MINUTE],
  restartMinutes: ['Installing updates takes', MINUTE],
  standbyMinutes: ['The failover of a host is decided after', MINUTE],
  siteDecisionMinutes: ['The failover is decided after', MINUTE],
  localDisksMinutes: ['New disks for a host arrive in', MINUTE],
  arrayReplaceHours: ['New storage arrives in', HOUR],
  siteDestroyedMinutes: ['New hardware after a fire arrives in', MINUTE],
  firstRestoreHours: ['Assessing the damage takes', HOUR],
  backupServerHours: ['Setting up the backup server takes', HOUR],
  checkHours: ['Checking a machine for malware takes', HOUR],
  attackNoticedHours: ['Ransomware is noticed after', HOUR],
  containHours: ['Containing ransomware and reinstalling the hosts takes', HOUR],
  directoryRepairHours: ['Repairing the directory takes', HOUR],
  installHours: ['Reinstalling a machine takes', HOUR],
} as const satisfies Partial<Record<FigureName, readonly [string, SimMs]>>;

type Assumed = keyof typeof ASSUMPTIONS;

export const assumptionOf = (world: World, figure: Assumed): Assumption => {
  const [label, unit] = ASSUMPTIONS[figure];
  return { label, value: limitText(Math.round(figuresIn(world)[figure] * unit)) };
};

type Phase = [kind: StepKind, text: string, role: StepRole | null, figure: Assumed, hint?: string];

/** The steps with which people turn to another copy. */
export const isFailover = ({ name }: PlanStep): boolean => name === 'failOverVm' || name === 'failOverSite';

const replacementOf = ({ strike: { failure, subject } }: StagedFailure, isLocal: boolean): Phase => {
  const ofStorage = isLocal ? 'localDisksMinutes' : 'arrayReplaceHours';
  return failure === 'site'
    ? ['replace', 'Order new hosts and storage', 'supplier', 'siteDestroyedMinutes']
    : ['replace', `Order a replacement for ${subject}`, 'supplier', ofStorage];
};

/** A phase that the recovery did not need, or did not finish, is left out. */
const phaseOf = (
  { before, outcome: { failsAt } }: Recovery,
  [kind, text, role, figure, hint]: Phase,
  from?: SimMs,
  to?: SimMs,
): PlayedStep[] => {
  if (from === undefined || to === undefined || to <= from) return [];
  const times = { fromMs: from - failsAt, toMs: to - failsAt, isAssumed: true };
  const assumption = assumptionOf(before, figure);
  return [{ kind, text, role, ...times, assumption, machines: [], services: [], hint }];
};

const takenAt = ({ outcome }: Recovery, name: PlanStep['name']) =>
  outcome.steps.find((it) => it.name === name)?.at;

const happenedAt = ({ events }: Recovery, kind: SimEvent['kind']) =>
  events.find((it) => it.kind === kind)?.at;

export const pointSource = (name: string, point: StepSource['point'], ageMs: SimMs): StepSource => ({
  name,
  point,
  ageMs,
  withLogs: [],
  newer: [],
});

/** Returns the domain controller that was restored in isolation, its point, and when the work on it began. */
const controllerOf = (recovery: Recovery) => {
  const { before, events, survivors } = recovery;
  const repair = events.find(({ kind }) => kind === 'directoryRepairing');
  if (repair) {
    const { vm, store } = repair.ids;
    const begun = events.find(
      ({ kind, ids }) => ids.vm === vm && ['restoreWriting', 'mountBegan'].includes(kind),
    );
    return { name: before.vms[vm!].name, store, at: Number(repair.data!.backupAt), begunAt: begun!.at };
  }
  const server = events.find((it) => it.kind === 'serverRebuilt' && it.data!.how === 'restored')?.ids.server;
  const point = server && survivors.ofServer.get(server);
  if (!point) return null;
  const readyAt = happenedAt(recovery, 'attackContained')! + recoveryTime(before, 'setUpBackupServer');
  const begunAt = isProvider(before, point.store) ? takenAt(recovery, 'recoverDirectory') : readyAt;
  return { ...point, name: before.servers[server].name, begunAt };
};

const RESETS =
  'Keep it in isolation. The old passwords are back: change all passwords again, and that of krbtgt twice, 10 h apart.';

const directorySteps = (recovery: Recovery): PlayedStep[] => {
  const { before, outcome } = recovery;
  const [orderedAt, lostAt] = [takenAt(recovery, 'recoverDirectory'), happenedAt(recovery, 'directoryLost')];
  const step = (text: string, isSlow: boolean, hint?: string, from = orderedAt) =>
    phaseOf(
      recovery,
      ['directory', text, 'administrator', isSlow ? 'installHours' : 'directoryRepairHours', hint],
      from,
      lostAt ?? happenedAt(recovery, 'directoryRecovered'),
    );
  if (lostAt !== undefined) return step('Build a new, empty domain', true);
  const controller = controllerOf(recovery);
  if (!controller) {
    const tookMs = (happenedAt(recovery, 'directoryRecovered') ?? 0) - (orderedAt ?? 0);
    return tookMs >= recoveryTime(before, 'install')
      ? step('Rebuild the directory: no backup is older than the break-in', true)
      : step('Recover the directory', false, RESETS);
  }
  const { name, store, at, begunAt } = controller;
  const ageMs = outcome.failsAt - at;
  const isLate = ageMs <= outcome.breakIn!.beforeMs;
  const source = pointSource(storeName(before, store), isLate ? 'clean' : 'beforeBreakIn', ageMs);
  const text = `${isLate ? 'Rebuild' : 'Recover'} the directory with ${name} from ${source.name}`;
  const hint = isLate ? `No point is older than the break-in. ${RESETS}` : RESETS;
  return step(text, isLate, hint, begunAt).map((it) => ({ ...it, machines: [name], source }));
};

/** Restored machines are checked as each arrives. The copies that need no restore are checked before any failover. */
const checkSteps = (recovery: Recovery): PlayedStep[] => {
  const ms = recoveryTime(recovery.before, 'check');
  const begun = recovery.events.filter(({ kind }) => kind === 'checkBegan').map(({ at }) => at);
  const checkedAt = recovery.outcome.machines.some(
    ({ by, store }) => by === 'failover' || (by === 'restore' && !store),
  )
    ? happenedAt(recovery, 'copiesChecked')
    : undefined;
  if (checkedAt !== undefined) begun.push(checkedAt - ms);
  if (begun.length === 0) return [];
  const hint = `This covers every recovered machine, above and below, as it arrives. Each takes ${limitText(ms)}, side by side, before its users may connect.`;
  const phase: Phase = [
    'check',
    'Check each machine for malware, in isolation',
    'administrator',
    'checkHours',
    hint,
  ];
  return phaseOf(recovery, phase, Math.min(...begun), Math.max(...begun) + ms);
};

const attackPhases = (recovery: Recovery): PlayedStep[] => [
  ...phaseOf(
    recovery,
    ['notice', 'The attack is noticed', null, 'attackNoticedHours'],
    recovery.outcome.failsAt,
    happenedAt(recovery, 'attackNoticed'),
  ),
  ...phaseOf(
    recovery,
    ['contain', 'Contain the attack, and reinstall the hosts', 'administrator', 'containHours'],
    takenAt(recovery, 'containAttack'),
    happenedAt(recovery, 'attackContained'),
  ),
  ...directorySteps(recovery),
];

/** The phases for which machines wait. Times count from the failure. */
export const phasesOf = (recovery: Recovery): PlayedStep[] => {
  const { before, strike, fault, outcome } = recovery;
  if (fault === null) return [];
  if (fault.kind === 'ransomwareAttack') return attackPhases(recovery);
  const beginsAt = outcome.failsAt + (isOfRunbook(strike) ? blockingMs(before.runbook, strike.failure) : 0);
  const isLocal = fault.kind === 'arrayDestroyed' && isLocalDisks(before.arrays[fault.array]);
  const decision = isLocal || strike.failure === 'host' ? 'standbyMinutes' : 'siteDecisionMinutes';
  const decidedAt = outcome.steps.find(isFailover)?.at;
  const repairedAt = outcome.steps.find((it) => it.fault?.kind === fault.kind)?.at;
  const [orderedAt, replacedAt] = [
    takenAt(recovery, 'replaceHardware'),
    happenedAt(recovery, 'hardwareReplaced'),
  ];
  return [
    phaseOf(recovery, ['decide', 'Decide to fail over', 'manager', decision], beginsAt, decidedAt),
    phaseOf(recovery, replacementOf(recovery, isLocal), orderedAt, replacedAt),
    phaseOf(
      recovery,
      ['repair', `Repair ${subjectText(strike)}`, 'supplier', repairFigureOf(strike)],
      beginsAt,
      repairedAt,
    ),
  ].flat();
};

const backupServerPhase = ({ stores }: World, work: readonly PlayedStep[]): Phase => {
  const offline = Object.values(stores).flatMap(({ name, protection }) =>
    protection === 'offline' && work.some(({ source }) => source?.name === name) ? name : [],
  );
  const hint = sentences(
    offline.length > 0 && `Fetch the media of ${listed(offline)}, and a drive that reads them.`,
    'Install the backup software on a clean computer, and import the backups.',
  );
  return ['backupServer', 'Set up the backup server', 'administrator', 'backupServerHours', hint];
};

/** The phases that only some of the `work` needs: the assessment, the backup server and the check. */
export const supportingSteps = (recovery: Recovery, work: readonly PlayedStep[]): PlayedStep[] => {
  const { before, strike, outcome } = recovery;
  const providers = Object.values(before.stores).flatMap(({ id, name }) =>
    isProvider(before, id) ? name : [],
  );
  const needsServer = work.some(
    ({ kind, source }) => source && kind !== 'failOver' && !providers.includes(source.name),
  );
  const serverFrom = (at: SimMs | undefined) =>
    needsServer && at !== undefined
      ? phaseOf(recovery, backupServerPhase(before, work), at, at + recoveryTime(before, 'setUpBackupServer'))
      : [];
  if (outcome.breakIn)
    return [...serverFrom(happenedAt(recovery, 'attackContained')), ...checkSteps(recovery)];
  if (isEveryday(strike.failure) || !work.some(({ kind }) => ['restore', 'mount', 'install'].includes(kind)))
    return [];
  const assessedAt = outcome.failsAt + recoveryTime(before, 'firstRestore');
  const assess: Phase = ['assess', 'Assess the damage', 'administrator', 'firstRestoreHours'];
  return [...phaseOf(recovery, assess, outcome.failsAt, assessedAt), ...serverFrom(assessedAt)];
};
