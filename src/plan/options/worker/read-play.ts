/** Tells a case of the one outcome function in the terms of Cost. */
import type { Play, ServiceResult } from '../../../simulation/domain/failures/outcome.ts';
import {
  type Strike,
  subjectText,
  isEveryday,
  isSameStrike,
} from '../../../simulation/domain/failures/strike.ts';
import {
  type CaseCell,
  type FailureCase,
  type ImportFindings,
  caseVerdictOf,
} from '../../risks/model/analysis.ts';
import type { StagedSetup } from '../../risks/worker/staged-setup.ts';
import { NO_WAY_BACK, type FailureKind, type FailureOutcome } from '../model/table.ts';
import { worstOutcomeOf } from '../model/judge.ts';
import type { MissingEntry } from '../../../simulation/domain/backup/stores.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { namedAction } from '../../../simulation/replay/play/named-action.ts';
import { poolOfHost } from '../../../simulation/engine/hardware/pools.ts';
import { clusterNameOf } from '../../risks/worker/single-cases.ts';
import { isHighlyAvailable } from '../../../simulation/replay/play/failures/reasons.ts';
import { withCauses } from '../../risks/worker/imported.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { isLocalDisks } from '../../../simulation/domain/storage/local-disks.ts';
import { repairFigureOf, repairMsOf } from '../../../simulation/replay/play/failures/everyday.ts';
import { formatPercent } from '../../../lib/format/format.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { hoursLostIn } from './hours-lost.ts';
import { failuresIn } from '../../../simulation/replay/play/failures/cases.ts';
import { named } from '../../../simulation/engine/checks/names.ts';

export const WITHOUT_SPARE: Partial<Record<string, string>> = {
  switch: 'one switch',
  adapter: 'one adapter',
  path: 'one path',
  controller: 'one controller',
};

/** Texts that complete "because …", by the part or failure, or else by the reason that machines stay down. */
export const CAUSES: Partial<Record<string, string>> = {
  switch: 'there is no second switch',
  adapter: 'there is no second adapter',
  path: 'there is no second storage path',
  controller: 'there is no second controller',
  storage: 'their storage has no copy',
  array: 'their storage has no copy',
  drive: 'their storage has no copy',
  site: 'no other site can run them',
  notClustered: 'they are in no cluster',
  otherProcessors: 'the processors differ',
  memory: 'the other nodes lack memory',
  parked: 'the other nodes lack memory',
  votes: 'the cluster loses quorum',
  idle: 'they are not set to start',
};

const OF_WAITS: Partial<Record<ServiceResult['waitsFor'], string>> = {
  failover: 'the failover is manual',
  migration: 'they move by quick migration',
  restore: 'they must be restored',
  installation: 'they must be rebuilt',
};

export const MISSING_NOTES: Record<MissingEntry, string> = {
  backups: 'backups not entered',
  place: 'place of backup not entered',
  role: 'domain controller not entered',
  test: 'test of backup failed',
};

export const unharmed = (kind: FailureKind): FailureOutcome => ({
  kind,
  downtimeMs: 0,
  lostWorkMs: 0,
  waitsFor: 'nothing',
  assumed: [],
  machines: 0,
  workingHours: 0,
  note: null,
  shown: null,
});

const KINDS = {
  host: 'host',
  storage: 'array',
  patching: 'maintenance',
  array: 'array',
  site: 'site',
} as const;

/** Machines that an administrator fails over count as back. Equipment and the attack are not among All failures. */
const shownOf = (
  world: World,
  play: Play,
  fault: Fault | null,
  imported?: ImportFindings,
): FailureOutcome['shown'] => {
  const { strike, hit, reasons } = play;
  const { failure: kind, subject, part } = strike;
  if (kind === 'ransomware' || part === 'equipment' || (subject === null && kind !== 'site')) return null;
  const isOfHost = part ? part !== 'switch' && part !== 'controller' : kind === 'host' || kind === 'patching';
  const host = isOfHost ? named(world, 'hosts', subject!)! : null;
  const {
    at: _at,
    do: _do,
    ...fields
  } = fault ? namedAction(world, { at: 0, name: 'injectFault', args: { fault } }) : { at: 0, do: '' };
  const length =
    part === 'drive'
      ? poolOfHost(world, host!.id)!.pool!.servers.find((it) => it.host === host!.id)!.drives
      : Number(fault !== null);
  const failure: FailureCase = {
    kind: part ?? KINDS[kind],
    subject: subjectText(strike),
    hosts: host ? [host.name] : [],
    cluster: host && clusterNameOf(world, host),
    faults: Array.from({ length }, () => fields as FailureCase['faults'][number]),
  };
  const vms = new Map(hit.length > 0 ? Object.values(world.vms).map((vm) => [vm.name, vm]) : []);
  const waits = ({ isStuck, by }: Play['hit'][number]) => isStuck || by === 'restore' || by === 'reinstall';
  const machines = hit.map((it) => ({
    name: it.name,
    downtimeMs: waits(it) ? null : it.downtimeMs,
    isHighlyAvailable: isHighlyAvailable(world, vms.get(it.name)!),
  }));
  const times = { failsAt: world.now, settledAt: world.now, endsAt: world.now };
  const outcome = {
    machines,
    applications: [],
    reasons: withCauses(reasons, imported?.evidence ?? [], failure),
  };
  const cell: CaseCell = {
    ...times,
    ...outcome,
    verdict: caseVerdictOf(outcome),
    orders: [],
    steps: [],
    remark: null,
    caveats: [],
  };
  return { strike, failure, cell };
};

const destroysLocalDisks = (world: World, { failure, subject }: Strike): boolean =>
  failure === 'array' && subject !== null && isLocalDisks(named(world, 'arrays', subject)!);

/** Returns the assumed times that a result is mostly made of. */
const assumedIn = (world: World, strike: Strike, { waitsFor }: ServiceResult): FigureName[] => {
  const isLocal = destroysLocalDisks(world, strike);
  if (waitsFor === 'failover')
    return [isLocal || strike.failure === 'host' ? 'standbyMinutes' : 'siteDecisionMinutes'];
  if (waitsFor === 'restore' || waitsFor === 'installation') return ['firstRestoreHours'];
  const isRepaired = ['hardware', 'updates', 'containment', 'directory'].includes(waitsFor);
  return isRepaired ? [isLocal ? 'localDisksMinutes' : repairFigureOf(strike)] : [];
};

const wordsOf = (
  { strike, reasons, hit }: Play,
  result: ServiceResult,
  all: number,
): Pick<FailureOutcome, 'note' | 'cause' | 'keepsData'> => {
  const { waitsFor, overload, lastMachine } = result;
  if (waitsFor === 'equipment') return { note: null, cause: `${lastMachine} must be replaced` };
  if (overload) return { note: `${formatPercent(overload.share)} busy`, cause: 'the other nodes lack cores' };
  if (waitsFor !== 'hardware' && waitsFor !== 'updates')
    return {
      note: waitsFor === 'migration' ? 'two moves' : null,
      cause: OF_WAITS[waitsFor] ?? 'they have to restart',
    };
  const [what, reason] = [strike.part ?? strike.failure, reasons.at(0)?.kind ?? ''];
  const stuck = isEveryday(strike.failure) ? hit.filter(({ isStuck }) => isStuck).length : hit.length;
  const some = stuck > 0 && stuck < hit.length ? `${stuck} of ${all} machines` : null;
  return {
    note: (reason === 'otherProcessors' ? 'mixed processors' : WITHOUT_SPARE[what]) ?? some,
    cause: CAUSES[what] ?? CAUSES[reason] ?? 'no other host can take them',
    ...(what === 'storage' && { keepsData: true }),
  };
};

const MAX_NAMED = 2;

const withoutTime = (
  { strike, withoutCopy, hit }: Play,
  { unknown, lostWorkMs }: ServiceResult,
  world: World,
): Partial<FailureOutcome> => {
  const none = { assumed: [], workingHours: 0 };
  if (unknown && unknown !== 'files')
    return {
      ...none,
      downtimeMs: null,
      lostWorkMs: 0,
      lacksStore: {
        missing: unknown,
        replaceMs:
          strike.failure === 'site' && Object.keys(world.sites).length < 2 ? repairMsOf(world, strike) : 0,
      },
      note: MISSING_NOTES[unknown],
    };
  if (lostWorkMs !== null) return { ...none, downtimeMs: null, note: 'not recovered' };
  const lost = withoutCopy.filter((name) => hit.some((it) => it.name === name));
  return {
    ...none,
    downtimeMs: NO_WAY_BACK,
    lostWorkMs: NO_WAY_BACK,
    machines: lost.length || hit.length,
    note: null,
    cause: strike.failure === 'ransomware' ? 'no backup is offline or immutable' : 'no backup survives',
    ...(lost.length > 0 &&
      lost.length <= MAX_NAMED &&
      lost.length < hit.length && { lostMachines: listed(lost) }),
  };
};

/** Returns a function that gives the outcome of a case: that of the service which is down longest, and that of each. */
export const readerOf = (
  { day: { world, rows }, setup }: StagedSetup,
  kind: FailureKind,
  imported?: ImportFindings,
) => {
  const hoursLost = hoursLostIn(world);
  const ids = new Map(Object.values(world.vms).map(({ name, id }) => [name, id]));
  const [cases, own] = [failuresIn(world, kind), new Map(setup.services?.map((it) => [it.name, it]))];
  return (play: Play): FailureOutcome => {
    const { strike, hit } = play;
    const shown = shownOf(
      world,
      play,
      cases.find((it) => isSameStrike(it.strike, strike))?.fault ?? null,
      imported,
    );
    const stuck = hit.filter(({ isStuck }) => isStuck).length;
    const cluster = Object.keys(world.clusters).length > 1 && shown?.failure.cluster;
    const shared = {
      kind,
      shown,
      machines: (isEveryday(strike.failure) && stuck) || hit.length,
      workingHours: hoursLost(
        hit.flatMap(({ name, downtimeMs: ms, isSpare }) =>
          ms && !isSpare ? { vm: ids.get(name)!, ms } : [],
        ),
      ),
      ...(cluster && { cluster }),
      ...(destroysLocalDisks(world, strike) && { isOfLocalDisks: true as const }),
    };
    const each = play.services.map((result): FailureOutcome => {
      const { downtimeMs, lostWorkMs, waitsFor, overload, unknown } = result;
      return {
        ...shared,
        ...wordsOf(play, result, ids.size),
        downtimeMs,
        lostWorkMs: lostWorkMs ?? NO_WAY_BACK,
        waitsFor,
        assumed: assumedIn(world, strike, result),
        ...(overload && { overload }),
        ...((unknown || downtimeMs === null || lostWorkMs === null) && withoutTime(play, result, world)),
      };
    });
    const services = rows.map(({ name }, i) => {
      const { downtimeMinutes, disasterMinutes, lostWorkMinutes } = own.get(name) ?? {};
      return { name, downtimeMinutes, disasterMinutes, lostWorkMinutes, cases: [each[i]] };
    });
    return { ...worstOutcomeOf(each), services };
  };
};
