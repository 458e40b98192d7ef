/** Checks results by playing their attempts again. */
import type { DrillVerdict } from '../../domain/learn/attempt.ts';
import { nightNumber, type Drill } from '../../domain/learn/drill.ts';
import type { DrillResult, ResultCheck } from '../../domain/learn/result.ts';
import { isPrivateDrill } from '../../domain/import/real-names.ts';
import { FNV_START, fold } from '../../domain/text/text-hash.ts';
import { WORLD_VERSION } from '../../engine/kernel/world.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { judge } from '../drill/judge.ts';
import { EDITIONS } from '../drill/on-call/editions.ts';
import type { Edition } from '../drill/on-call/night-file.ts';
import { nightFile } from '../drill/on-call/night.ts';
import { readDrill } from '../drill/read.ts';
import { doneIn, mistakesIn } from './done.ts';
import { impossibleIn } from './impossible.ts';
import { neutralDrill } from './neutral-drill.ts';

const notPlayed = (outcome: ResultCheck['outcome'], reason: string): ResultCheck => ({
  outcome,
  reason,
  played: null,
  trace: null,
});

const UNKNOWN = notPlayed('waiting', 'This browser does not have the drill. Add the file of the drill.');
const OTHER_VERSION = notPlayed(
  'failed',
  'The learner had another version of the drill than this browser. If you sent that version, add its file.',
);

const drillsIn = (files: readonly unknown[]): Drill[] =>
  files.map(readDrill).flatMap((read) => (read.ok ? read.drill : []));

/** Returns the neutral version of a drill with real names, since it may have been sent that way. */
const asItWasSent = (file: unknown): object[] => {
  try {
    return isPrivateDrill(file) ? [neutralDrill(file).file] : [];
  } catch {
    // A drill that cannot be neutralized was not sent that way either.
    return [];
  }
};

const nightOf = ({ title, datacenter }: DrillResult['drill'], edition: Edition): Drill[] => {
  const number = nightNumber(title);
  const read = parseScenario(datacenter);
  const night = number !== null && read.ok ? nightFile(read.scenario, number, edition) : null;
  return night?.ok ? drillsIn([night.file]) : [];
};

/**
 * Returns a fingerprint of an attempt's steps; null if all are at the takeover time, since learners who never start the
 * clock can match by chance.
 */
const traceOf = (
  { identity, takeoverMs }: Drill,
  { attempt: { actions, repairs, evidence = [] } }: DrillResult,
): string | null =>
  [...actions, ...repairs, ...evidence].some(({ at }) => at > takeoverMs)
    ? `${identity} ${fold(JSON.stringify([actions, repairs, ...evidence]), FNV_START)}`
    : null;

const mismatchOf = ({ score, version }: DrillResult, played: DrillVerdict): string =>
  `The file says ${score} points, but playing the attempt again gives ${played.score}.` +
  (version === WORLD_VERSION ? '' : ' The learner used another version of Failover Lab.');

const replayed = (drill: Drill, result: DrillResult): ResultCheck => {
  const { attempt } = result;
  if (result.drill.title !== drill.title)
    return notPlayed('failed', `The attempt belongs to another drill, "${drill.title}".`);
  const impossible = impossibleIn(drill, attempt);
  if (impossible !== null) return notPlayed('failed', impossible);
  const verdict = judge(drill, attempt);
  const { score, passed } = verdict;
  const isSame = score === result.score;
  return {
    outcome: isSame ? 'verified' : 'failed',
    reason: isSame ? '' : mismatchOf(result, verdict),
    played: {
      score,
      passed,
      timeMs: attempt.finishedAt! - drill.takeoverMs,
      mistakes: mistakesIn(drill, attempt, verdict),
      done: doneIn(drill, attempt, verdict),
    },
    trace: traceOf(drill, result),
  };
};

/** Returns the drill of a result. An on-call night is generated again, and added to `drills`. */
const drillAmong = (drills: Drill[], { drill }: DrillResult): Drill | undefined => {
  const find = () => drills.find(({ identity }) => identity === drill.identity);
  for (const edition of EDITIONS) if (!find() && drill.datacenter) drills.push(...nightOf(drill, edition));
  return find();
};

const editionsIn = (files: readonly unknown[]): Drill[] =>
  drillsIn([...files, ...files.flatMap(asItWasSent)]);

export const drillOfResult = (result: DrillResult, files: readonly unknown[]): Drill | null =>
  drillAmong(editionsIn(files), result) ?? null;

/** `files` are the drills that the browser has. */
export const checkResults = (results: readonly DrillResult[], files: readonly unknown[]): ResultCheck[] => {
  const drills = editionsIn(files);
  const check = (result: DrillResult): ResultCheck => {
    const drill = drillAmong(drills, result);
    if (drill) return replayed(drill, result);
    return drills.some((one) => one.title === result.drill.title) ? OTHER_VERSION : UNKNOWN;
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
