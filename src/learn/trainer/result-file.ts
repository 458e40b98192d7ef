/** Writes the file of one result, and reads both that and the hand-in file of a whole agenda. */
import { asWritten } from '../../simulation/domain/backup/earlier-defaults.ts';
import { z } from 'zod';
import { nightNumber, FULL_SCORE } from '../../simulation/domain/exercise/drill.ts';
import { EVIDENCE_KINDS } from '../../simulation/domain/exercise/evidence.ts';
import { DRILL_ROLES } from '../model/drill-role.ts';
import { LONGEST_NAME, MAX_ITEMS, SCORING, type HandIn, type DrillResult } from '../model/result.ts';
import { HAND_IN_FORMAT, RESULT_FORMAT } from '../../simulation/domain/exercise/formats.ts';
import { cleanLine, isReadable } from '../../simulation/domain/names.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { WORLD_VERSION } from '../../simulation/engine/kernel/world.ts';
import { fieldOf } from '../../simulation/scenario/problems.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { foundFaults } from '../../simulation/domain/import/found-faults.ts';

const MAX_ACTIONS = 5_000;

/** `scenario` is that of the drill. */
export type FinishedAttempt = Pick<
  DrillResult,
  'learner' | 'learnerId' | 'savedAt' | 'drill' | 'score' | 'attempts' | 'attempt'
> & {
  scenario: Scenario;
  /** An earlier version gave the score. */
  isEarlier?: boolean;
  /** The drill was generated from a runbook. */
  isDisaster?: boolean;
};

/** Returns the datacenter from which a drill is generated again, which has none of the drill's own faults. */
export const carriedDatacenter = (scenario: Scenario) =>
  toFile({ ...asWritten(scenario), orders: foundFaults(scenario) });

export const writeResult = ({
  learner,
  learnerId,
  savedAt,
  drill,
  score,
  attempts,
  attempt,
  scenario,
  isEarlier,
  isDisaster,
}: FinishedAttempt): DrillResult => ({
  format: RESULT_FORMAT,
  version: WORLD_VERSION,
  learner: cleanLine(learner),
  ...(learnerId && { learnerId }),
  savedAt,
  score,
  ...(!isEarlier && { scoring: SCORING }),
  ...(attempts !== undefined && { attempts }),
  drill:
    isDisaster || nightNumber(drill.title) !== null
      ? { ...drill, datacenter: carriedDatacenter(scenario) }
      : drill,
  attempt,
});

const count = z.int().min(0);
const anyObject = z.record(z.string(), z.unknown());

/** The schema accepts impossible attempts, because the trainer should see those in the grid. */
const resultFile = z.object({
  format: z.literal(RESULT_FORMAT),
  version: count,
  learner: z.string().max(LONGEST_NAME).transform(cleanLine).refine(isReadable),
  learnerId: z
    .string()
    .regex(/^\w{1,64}$/)
    .exactOptional(),
  savedAt: z.iso.datetime({ offset: true }),
  score: z
    .number()
    .min(0)
    .max(10 * FULL_SCORE),
  scoring: count.exactOptional(),
  attempts: z.int().min(1).exactOptional(),
  drill: z.object({
    identity: z.string().max(64),
    title: z.string().max(200),
    datacenter: anyObject.exactOptional(),
  }),
  attempt: z.object({
    variant: count,
    actions: z.array(z.object({ at: count, name: z.string().max(100), args: anyObject })).max(MAX_ACTIONS),
    repairs: z.array(z.object({ at: count, repair: z.string().max(300) })).max(MAX_ACTIONS),
    evidence: z
      .array(z.object({ at: count, evidence: z.enum(EVIDENCE_KINDS), of: z.string().max(200).optional() }))
      .max(MAX_ACTIONS)
      .exactOptional(),
    answers: z.array(count.nullable()).max(100),
    hints: z.int(),
    finishedAt: count.nullable(),
  }),
});

const handInFile = resultFile.pick({ version: true, learner: true, learnerId: true, savedAt: true }).extend({
  format: z.literal(HAND_IN_FORMAT),
  agenda: z.string().max(200).transform(cleanLine).exactOptional(),
  datacenter: z.string().max(200).transform(cleanLine).exactOptional(),
  items: z
    .array(
      z.object({
        kind: z.enum(['lesson', 'drill']),
        title: z.string().max(200),
        done: z.enum(['completed', 'watched']).exactOptional(),
        identity: z.string().max(64).exactOptional(),
        role: z.enum(DRILL_ROLES).exactOptional(),
      }),
    )
    .max(MAX_ITEMS),
  results: z
    .array(resultFile.pick({ drill: true, score: true, scoring: true, attempts: true, attempt: true }))
    // The first and the best attempt at each drill, by earlier rules and by today's.
    .max(4 * MAX_ITEMS),
});

export type ReadResult = { ok: true; result: DrillResult | HandIn } | { ok: false; reason: string };

export const readResult = (file: unknown): ReadResult => {
  const format: unknown = Reflect.get(new Object(file), 'format');
  if (typeof format !== 'string' || !format.startsWith('failover-lab-result/'))
    return {
      ok: false,
      reason:
        'The file is neither a result nor a drill. Ask for the file that Hand in or Save result writes.',
    };
  if (format !== RESULT_FORMAT && format !== HAND_IN_FORMAT)
    return {
      ok: false,
      reason: 'The result was saved by a newer version of Failover Lab. Update Failover Lab.',
    };
  const read = (format === RESULT_FORMAT ? resultFile : handInFile).safeParse(file);
  if (read.success) return { ok: true, result: read.data };
  const field = fieldOf(read.error.issues[0].path as (string | number)[]);
  return {
    ok: false,
    reason: `The result is damaged: "${field}" is missing or invalid. Ask the learner to save it again.`,
  };
};
