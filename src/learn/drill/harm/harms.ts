/** Collects the harm that a run did. */
import type { KnownDisaster } from '../../../simulation/domain/exercise/drill.ts';
import type { DrillRun } from '../run.ts';
import { damageIn, neglectIn, type Harm } from './handover.ts';
import { interruptionsIn } from './interruptions.ts';

export const harmsIn = (run: DrillRun): Harm[] => [
  ...damageIn(run),
  ...neglectIn(run),
  ...interruptionsIn(run),
  ...run.leftBehind(),
];

/** The kinds of harm that no later step undoes. */
const LASTING = new Set(['power', 'interrupted', 'stopped', 'data', 'deleted']);

export const lastingHarmsIn = (run: DrillRun): Harm[] =>
  harmsIn({ ...run, leftBehind: () => [] }).filter(({ id }) => LASTING.has(id.split(' ')[0]));

/**
 * Returns the harm that counts after a disaster. Any recovery restores machines and leaves them in other places with
 * other settings, so a machine that was down at the takeover is harmed only by its removal.
 */
export const harmsToSparedIn = (run: DrillRun): Harm[] => {
  const hit = new Set(run.handover.vms.flatMap(({ name, isServing }) => (isServing ? [] : name)));
  return lastingHarmsIn(run).filter(({ id }) => {
    const [kind, ...name] = id.split(' ');
    return kind === 'deleted' || !hit.has(name.join(' '));
  });
};

/**
 * Returns the harm that counts at the end of a disaster. A runbook is compared by its services alone. A drill without one
 * has a task like any other, so it also counts what is left weaker.
 */
export const harmsAfterDisasterIn = (run: DrillRun, { runbook }: KnownDisaster): Harm[] => [
  ...harmsToSparedIn(run),
  ...(runbook ? [] : harmsIn(run).filter(({ id }) => !LASTING.has(id.split(' ')[0]))),
];

/** A task that allows one kind of harm to an object also allows these lesser kinds. */
const LESSER: Partial<Record<string, string[]>> = {
  down: ['stopped', 'interrupted', 'demoted'],
  stopped: ['interrupted', 'demoted'],
  interrupted: ['demoted'],
  evicted: ['nodeDown'],
};

/** Returns the ids of the harm that a solution excuses: the harm that it does itself, and the lesser kinds of it. */
export const allowedBy = (solution: DrillRun): { id: string }[] =>
  harmsIn(solution).flatMap(({ id }) => {
    const [kind] = id.split(' ');
    const lesser = LESSER[kind] ?? [];
    return [kind, ...lesser].map((one) => ({ id: id.replace(kind, one) }));
  });

/**
 * Returns one sentence for each kind of harm to each object. Several rules can find the same harm, and repeats would
 * crowd out other objects.
 */
export const describeHarms = (harms: readonly Harm[]): string[] =>
  harms.filter((one, index) => harms.findIndex(({ id }) => id === one.id) === index).map(({ text }) => text);
