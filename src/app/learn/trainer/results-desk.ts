/** The results that a trainer has collected: takes files in, has them checked, and keeps them. */
import { DRILLS } from '../../../domain/learn/drills.ts';
import { EARLIER_DRILLS, fileOfEarlier, pathOfEarlier } from '../../../domain/learn/earlier-drills.ts';
import {
  resultKey,
  rowsOf,
  type CheckedResult,
  type Intake,
  type Result,
} from '../../../domain/learn/result.ts';
import { resultSitting } from '../../../domain/learn/sitting.ts';
import { drillHasRealNames } from '../../../domain/real-names.ts';
import type { ResultsDesk } from '../../../features/learn/trainer/use-results.ts';
import { askTrainer } from '../../../runs/trainer/ask.ts';
import type { Begun, Exercises } from '../exercises.ts';
import { keepDrill, keptDrills } from './kept-drills.ts';
import { createKeptList, isUnstored } from './kept-list.ts';

/** `id` is that of its entry, if it has one. */
type Unchecked = Omit<CheckedResult, 'check'> & { id?: number };

const results = createKeptList<CheckedResult>('results');

const bundledFile = async (path: string): Promise<unknown> => {
  const response = await fetch(`./${path}.json`);
  if (!response.ok) throw new Error(`The server returned status ${response.status}.`);
  return response.json();
};

/** Every version of these drills that the browser has. */
const drillFilesFor = async (unchecked: readonly { result: Result }[]): Promise<unknown[]> => {
  const named = new Set(unchecked.flatMap(({ result: { drill } }) => [drill.title, drill.identity]));
  const kept = (await keptDrills.list()).filter(
    // With neutral names, a drill has another identity, and maybe another title.
    ({ name, identity, file }) => named.has(name) || named.has(identity) || drillHasRealNames(file),
  );
  const bundled = [
    ...DRILLS.filter(({ title }) => named.has(title)).map(({ id }) => bundledFile(`drills/${id}`)),
    ...EARLIER_DRILLS.filter(({ identity }) => named.has(identity)).map(async (one) =>
      fileOfEarlier(one, await bundledFile(pathOfEarlier(one))),
    ),
  ];
  return [...kept.map(({ file }) => file), ...(await Promise.all(bundled))];
};

const checkAndKeep = async (unchecked: readonly Unchecked[]): Promise<void> => {
  if (unchecked.length === 0) return;
  const checks = await askTrainer(
    'checkResults',
    unchecked.map(({ result }) => result),
    await drillFilesFor(unchecked),
  );
  for (const [place, { id, fileName, result }] of unchecked.entries()) {
    await results.add(fileName, { fileName, result, check: checks[place] });
    if (id !== undefined) await results.remove(id);
  }
};

/** Results that were not played, and whose drill has arrived since. */
const playableNow = async (): Promise<Unchecked[]> => {
  const arrived = new Map((await keptDrills.list()).map(({ identity, keptAt }) => [identity, keptAt]));
  return (await results.list()).filter(
    ({ check, result, keptAt }) =>
      check.played === null && (arrived.get(result.drill.identity) ?? '') >= keptAt,
  );
};

/** Adds what was done to the checks that an earlier version stored. Their scores stay as they were found. */
const completeEarlier = async (): Promise<void> => {
  const earlier = (await results.list()).filter(({ check: { played } }) => played && !played.done);
  if (earlier.length === 0) return;
  const checks = await askTrainer(
    'checkResults',
    earlier.map(({ result }) => result),
    await drillFilesFor(earlier),
  );
  for (const [place, { id, fileName, result, check }] of earlier.entries()) {
    const { played } = checks[place];
    if (played?.score !== check.played!.score) continue;
    await results.add(fileName, { fileName, result, check: { ...check, played } });
    await results.remove(id);
  }
};

const takeIn = async (files: readonly File[]): Promise<Intake> => {
  const received = files.length === 0 ? [] : await askTrainer('receive', files);
  const keys = new Set((await results.list()).map(({ result }) => resultKey(result)));
  const intake: Intake = { added: 0, drills: [], duplicates: [], refused: [] };
  const fresh: Unchecked[] = [];
  for (const [place, one] of received.entries()) {
    const { name } = files[place];
    if (one.kind === 'refused') intake.refused.push({ name, reason: one.reason });
    else if (one.kind === 'drill') {
      await keepDrill(one);
      intake.drills.push(name);
    } else if (keys.has(resultKey(one.result))) intake.duplicates.push(name);
    else {
      keys.add(resultKey(one.result));
      fresh.push({ fileName: name, result: one.result });
    }
  }
  await checkAndKeep([...(await playableNow()), ...fresh]);
  // Without its drill, an earlier check is still shown.
  await completeEarlier().catch(() => {});
  return { ...intake, added: fresh.length };
};

let last: Promise<unknown> = Promise.resolve();

/** Files that arrive while others are checked wait, or a duplicate among them would go unnoticed. */
const inTurn = <T>(act: () => Promise<T>): Promise<T> => {
  const done = last.then(act);
  last = done.catch(() => {});
  return done;
};

export const resultsDesk: ResultsDesk = {
  add: (files) => inTurn(() => takeIn(files)),
  list: async () => {
    const all = await results.list();
    return { rows: rowsOf(all), isStored: !all.some(isUnstored) };
  },
  remove: (ids) =>
    inTurn(async () => {
      for (const id of ids) await results.remove(id);
    }),
};

/** Opens the attempt of a result in the console, like `Exercises.begin`. */
export const openResult = async (
  exercises: Pick<Exercises, 'begin'>,
  result: Result,
  keep: boolean,
): Promise<Begun> => {
  const files = await drillFilesFor([{ result }]).catch(() => null);
  if (files === null)
    return {
      ok: false,
      message: 'The drill could not be loaded. Check that the server is running, and try again.',
    };
  const drill = await askTrainer('drillOfResult', result, files);
  if (drill === null)
    return { ok: false, message: 'This browser no longer has the drill. Add the file of the drill.' };
  return exercises.begin(resultSitting(drill, result), keep);
};
