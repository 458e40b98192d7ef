/** Checks results by playing their attempts again. */
import type { DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import { isOldResult, isScoredByEarlierFormat, RECORDED } from '../model/earlier-formats.ts';
import { roleOf } from '../model/drill-role.ts';
import { SCORING, type DrillResult, type ResultCheck } from '../model/result.ts';
import { isPrivateDrill } from '../../simulation/domain/import/real-names.ts';
import { timeText } from '../../simulation/domain/text/clock-text.ts';
import { FNV_START, fold } from '../../simulation/domain/text/text-hash.ts';
import { WORLD_VERSION } from '../../simulation/engine/kernel/world.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { judge } from '../drill/judge.ts';
import { readDrill, type ReadDrill } from '../drill/read.ts';
import { doneIn, mistakesIn } from './done.ts';
import { impossibleIn } from './impossible.ts';
import { neutralDrill } from './neutral-drill.ts';
import { generatedFile } from '../drill/generated.ts';

/** `datacenter` is the name that the trainer knows. A neutral copy also has the `real` title, and names by neutral name. */
type KnownDrill = ReadDrill & {
  ok: true;
  datacenter: string;
  real?: { title: string; names: Map<string, string> };
};

const notPlayed = (outcome: ResultCheck['outcome'], reason: string): ResultCheck => ({
  outcome,
  reason,
  played: null,
  trace: null,
  scoring: SCORING,
});

const UNKNOWN = notPlayed(
  'waiting',
  'This browser does not have the drill. Add the file of the agenda or the drill.',
);
const OTHER_VERSION = notPlayed(
  'failed',
  'The learner had another version of the drill than this browser. If you sent that version, add its file.',
);

const OLD_AND_UNKNOWN = {
  ...RECORDED,
  reason: `${RECORDED.reason} This browser does not have that version of the drill.`,
};

const drillsIn = (file: unknown): KnownDrill[] => {
  const read = readDrill(file);
  return read.ok ? [{ ...read, datacenter: read.drill.scenario.name }] : [];
};

/** Returns the neutral version of a drill with real names, since it may have been sent that way. */
const asItWasSent = (file: unknown): KnownDrill[] => {
  try {
    if (!isPrivateDrill(file)) return [];
    const [[{ drill, datacenter }], neutral] = [drillsIn(file), neutralDrill(file)];
    const real = {
      title: drill.title,
      names: new Map(neutral.names.map(({ before, after }) => [after, before])),
    };
    return drillsIn(neutral.file).map((copy) => ({ ...copy, datacenter, real }));
  } catch {
    // A drill that cannot be neutralized was not sent that way either.
    return [];
  }
};

const generatedOf = ({ title, datacenter }: DrillResult['drill']): KnownDrill[] => {
  const read = parseScenario(datacenter);
  return read.ok ? drillsIn(generatedFile(read.scenario, title)) : [];
};

/**
 * Returns a fingerprint of an attempt's steps; null if all are at the takeover time, since learners who never start the
 * clock can match by chance. After a disaster the clock waits, so all who follow the runbook match.
 */
const traceOf = (
  { identity, takeoverMs, disaster }: Drill,
  { attempt: { actions, repairs, evidence = [] } }: DrillResult,
): string | null =>
  !disaster && [...actions, ...repairs, ...evidence].some(({ at }) => at > takeoverMs)
    ? `${identity} ${fold(JSON.stringify([actions, repairs, ...evidence]), FNV_START)}`
    : null;

const mismatchOf = ({ score, version }: DrillResult, played: DrillVerdict): string =>
  `The file says ${score} points, but playing the attempt again gives ${played.score}.` +
  (version === WORLD_VERSION ? '' : ' The learner used another version of Failover Lab.');

const recorded = (drill: Drill, result: DrillResult, reason = RECORDED.reason): ResultCheck => ({
  ...RECORDED,
  reason,
  hasDrill: true,
  trace: traceOf(drill, result),
});

const replayed = ({ drill, datacenter, real }: KnownDrill, result: DrillResult): ResultCheck => {
  const { attempt } = result;
  const verdict = judge(drill, attempt);
  const { score, passed } = verdict;
  const isSame = score === result.score;
  const role = roleOf(drill);
  const services = verdict.services?.map((one) => ({ ...one, name: real?.names.get(one.name) ?? one.name }));
  // The rules have changed since, so another score is no sign of an edit.
  if (!isSame && isOldResult(result))
    return recorded(
      drill,
      result,
      `${RECORDED.reason} Today's rules give ${formatQuantity(score, 'point')}.`,
    );
  return {
    scoring: SCORING,
    outcome: isSame ? 'verified' : 'failed',
    reason: isSame ? '' : mismatchOf(result, verdict),
    played: {
      score,
      passed,
      timeMs: attempt.finishedAt! - drill.takeoverMs,
      mistakes: mistakesIn(drill, attempt, verdict),
      done: doneIn(drill, attempt, verdict),
      datacenter,
      ...(role && { role }),
      ...(real && { title: real.title }),
      ...(services && {
        services,
        failureTime: timeText(drill.scenario.startsAt, drill.disaster!.at).slice(0, 'hh:mm'.length),
      }),
    },
    trace: traceOf(drill, result),
  };
};

/** The drills that were read so far, and the files whose neutral copy is not among them yet. */
type KnownDrills = { drills: KnownDrill[]; originals: unknown[] };

/** Returns the drill of a result. Generated drills and neutral copies take long to make, so they are added only when needed. */
const drillAmong = ({ drills, originals }: KnownDrills, { drill }: DrillResult): KnownDrill | undefined => {
  const find = () => drills.find((known) => known.drill.identity === drill.identity);
  if (!find() && drill.datacenter) drills.push(...generatedOf(drill));
  while (!find() && originals.length > 0) drills.push(...asItWasSent(originals.shift()));
  return find();
};

const knownDrillsIn = (files: readonly unknown[]): KnownDrills => ({
  drills: files.flatMap((file) => drillsIn(file)),
  originals: [...files],
});

export const drillOfResult = (result: DrillResult, files: readonly unknown[]): Drill | null =>
  drillAmong(knownDrillsIn(files), result)?.drill ?? null;

const withoutDrill = ({ drills }: KnownDrills, result: DrillResult): ResultCheck => {
  if (isOldResult(result)) return OLD_AND_UNKNOWN;
  // A generated drill has the same title on every datacenter.
  return drills.some(({ drill }) => drill.title === result.drill.title && !roleOf(drill))
    ? OTHER_VERSION
    : UNKNOWN;
};

/** `files` are the drills that the browser has. Only a replay that gives the same score verifies a result. */
export const checkResults = (results: readonly DrillResult[], files: readonly unknown[]): ResultCheck[] => {
  const drills = knownDrillsIn(files);
  const check = (result: DrillResult): ResultCheck => {
    const known = drillAmong(drills, result);
    if (!known) return withoutDrill(drills, result);
    const { drill, writtenIn } = known;
    if (result.drill.title !== drill.title)
      return notPlayed('failed', `The attempt belongs to another drill, "${drill.title}".`);
    const impossible = impossibleIn(drill, result.attempt);
    if (impossible !== null) return notPlayed('failed', impossible);
    return isScoredByEarlierFormat(result, writtenIn) ? recorded(drill, result) : replayed(known, result);
  };
  return results.map((result) => {
    try {
      return check(result);
    } catch {
      // Values that the console never sends can stop the engine. The other results must still be checked.
      return notPlayed('failed', 'The attempt cannot be played again.');
    }
  });
};
