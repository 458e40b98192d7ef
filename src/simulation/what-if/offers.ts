/** Chooses the changes that Compare offers, and plays each to find its result. */
import {
  DETECT,
  RESTART,
  RESTORE_MEMORY,
  SAVE_MEMORY,
  WAIT_FOR_HOST,
  WAIT_FOR_STORAGE,
  type Stage,
} from '../domain/film/stages.ts';
import type { Change, ChangeKind } from '../domain/replay/changes.ts';
import type { OfferedChange, TimedPart } from '../domain/replay/comparison.ts';
import type { SimMs } from '../domain/units.ts';
import { why } from '../engine/answers/outage-list.ts';
import { nameIn } from '../engine/checks/names.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import type { WorstOutage } from '../protocol/what-if.ts';
import { comparisonOf } from './compare.ts';
import { replayPlansOf, type History } from './history.ts';
import { comparedFiguresOf, measuredRun } from './measured-run.ts';
import { Replay, runAsPart, type InterruptibleWork, type VmOutage } from './replay.ts';

const OFFERED = 3;
/** Each try replays the whole history, and Compare shows nothing until all are done. */
const MAX_TRIED = 5;

const MOVING = [SAVE_MEMORY, RESTORE_MEMORY];

/** The parts of a bar that a change shortens or removes. */
const AGAINST: Partial<Record<ChangeKind, Stage[]>> = {
  shorterIsolation: [WAIT_FOR_HOST],
  evacuation: [DETECT, RESTART],
  serverCore: [RESTART],
  heartbeatMonitoring: [DETECT],
  secondPath: [WAIT_FOR_STORAGE],
  secondController: [WAIT_FOR_STORAGE],
  liveMigration: MOVING,
  fasterStorage: MOVING,
  lessMemory: MOVING,
};

const addressedMs = ({ kind }: Change, parts: readonly TimedPart[]): SimMs =>
  sumOf(parts, ({ label, from, to }) => (AGAINST[kind]?.some((it) => it.label === label) ? to - from : 0));

/** Returns the outage that is not over, or else the longest. A failure comes before planned downtime. */
export function* worstOutageOf(history: History, until: SimMs): InterruptibleWork<WorstOutage | null> {
  const { world, outages } = yield* new Replay(replayPlansOf(history).original).run(until);
  const lengthOf = ({ from, to }: VmOutage) => (to ?? Number.MAX_SAFE_INTEGER) - from;
  const worst = outages
    .toSorted((a, b) => Number(a.planned) - Number(b.planned) || lengthOf(b) - lengthOf(a))
    .at(0);
  const explained = worst && why(world, worst);
  if (!explained?.outage) return null;
  const { vm, outage, causes, recovery } = explained;
  const { from, to } = outage;
  return {
    examined: { id: vm, vm: nameIn(world)(vm), causedAt: causes.at(0)?.at ?? from, from, to },
    story: { outage, causes, recovery },
  };
}

const helps = ({ verdict }: OfferedChange): boolean => verdict.outcome === 'better';

/** Tries the changes against the longest phase first. Those that help take the place of those that do not. */
export function* provenOffersFor(
  history: History,
  until: SimMs,
  changes: readonly Change[],
): InterruptibleWork<OfferedChange[]> {
  const plans = replayPlansOf(history);
  const period = { from: 0, until, checkpoints: false };
  const left = yield* runAsPart(measuredRun(new Replay(plans.original), period), 0, MAX_TRIED + 1);
  const { parts } = comparedFiguresOf({ left, right: left }).left.bar;
  const tried: OfferedChange[] = [];
  for (const change of changes.toSorted((a, b) => addressedMs(b, parts) - addressedMs(a, parts))) {
    if (tried.length === MAX_TRIED || tried.filter(helps).length === OFFERED) break;
    const plan = plans.changed(change);
    if ('reason' in plan) continue;
    const right = yield* runAsPart(measuredRun(new Replay(plan), period), tried.length + 1, MAX_TRIED + 1);
    const { verdict } = comparisonOf({ left, right }, 0, { left: history.at, right: history.at });
    tried.push({ change, verdict });
  }
  return tried.toSorted((a, b) => Number(helps(b)) - Number(helps(a))).slice(0, OFFERED);
}
