/** Builds the view of a drill that windows get, with only what the learner may know. */
import { answersInOrder } from '../../model/answer-order.ts';
import type { Attempt } from '../../../simulation/domain/exercise/attempt.ts';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { hasEarlierScoring } from '../../model/earlier-formats.ts';
import {
  EVIDENCE_KINDS,
  EVIDENCE_DURATIONS,
  inquiryText,
  type EvidenceKind,
  type ShownEvidence,
} from '../../../simulation/domain/exercise/evidence.ts';
import type {
  ShownDrill,
  ShownRepair,
  DrillSession,
  ShownDisaster,
} from '../../../simulation/domain/exercise/exercise.ts';
import { repairIn } from '../../../simulation/domain/exercise/repairs.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { playAttempt, type Judge } from '../../drill/judge.ts';
import { learnerInputOf } from '../../drill/play.ts';
import { endOfRepair } from '../../drill/repair-outcome.ts';
import { reviewOf } from '../../drill/review.ts';
import type { DrillRun } from '../../drill/run.ts';
import { phaseOf } from './rules.ts';
import { playedIn } from './steps.ts';
import { needsEvidence } from '../../drill/essentials.ts';
import { EMPTY_RUNBOOK, type OwnStep } from '../../../simulation/domain/failures/runbook.ts';
import { checkedAt } from '../../../simulation/engine/manage/recovery/waits.ts';
import { presentServices } from '../../../simulation/engine/business/services/defined.ts';
import { vmsOfMember } from '../../../simulation/engine/answers/recovery/rebuild-order.ts';

const questionsOf = ({ drill, turn, attempt }: DrillSession): ShownDrill['questions'] =>
  drill.questions.map((question, index) => ({
    text: question.text,
    points: question.points,
    answers: answersInOrder(question, turn),
    chosen: attempt.answers[index] ?? null,
  }));

const repairsOf = (drillSession: DrillSession, now: SimMs, run: DrillRun): ShownRepair[] => {
  const { drill } = drillSession;
  const requests = learnerInputOf(drill, playedIn(drillSession)).repairs.filter(({ at }) => at <= now);
  const listed = drill.repairs.flatMap(({ id, of }) => (of ? [] : id));
  return [...new Set([...listed, ...requests.map(({ repair }) => repair)])].map((id) => {
    const { text, takes } = repairIn(drill, id)!;
    const index = requests.findLastIndex(({ repair }) => repair === id);
    const outcome = index < 0 ? null : endOfRepair(drill, run, index);
    return { id, text, takes, endsAt: index < 0 ? null : requests[index].at + takes, outcome };
  });
};

const evidenceOf = (drillSession: DrillSession, now: SimMs, { answers }: DrillRun): ShownEvidence[] =>
  learnerInputOf(drillSession.drill, playedIn(drillSession))
    .evidence.filter(({ at }) => at <= now)
    .map((inquiry, index) => ({
      ...inquiry,
      text: inquiryText(inquiry, drillSession.drill.seat?.other),
      endsAt: inquiry.at + EVIDENCE_DURATIONS[inquiry.evidence],
      answer: answers.get(index) ?? null,
    }));

/**
 * Returns the kinds of evidence (ping, management controller, phone call) that the panel offers. A drill that places
 * the learner in one site (`seat`) offers all. Others offer no call, and nothing unless they have a
 * fault to repair. The command prompt can ping in any drill.
 */
const kindsOf = (drill: Drill): EvidenceKind[] =>
  EVIDENCE_KINDS.filter((kind) => drill.seat ?? (needsEvidence(drill) && kind !== 'call'));

/** The user's own steps stay in the datacenter, where neutral names replace them. */
const disasterOf = (
  { drill: { disaster, scenario, variants }, attempt }: DrillSession,
  { world }: DrillRun,
): ShownDisaster => {
  const { failure, at, runbook } = disaster!;
  const { steps, contacts } = scenario.runbook ?? EMPTY_RUNBOOK;
  const own = (timing: OwnStep['timing'], when: string) =>
    steps.flatMap((it) =>
      it.timing === timing && it.failures.includes(failure)
        ? `${when}: ${it.text}${it.owner ? ` (${it.owner})` : ''}`
        : [],
    );
  const all = [
    ...own('blocking', 'Done'),
    ...variants[attempt.variant].steps,
    ...own('alongside', 'Meanwhile'),
    ...own('last', 'Last'),
  ];
  return {
    failure,
    at,
    runbook,
    awaitsCheck: checkedAt(world) > world.now,
    services: presentServices(world).map(({ name, machines }) => ({
      name,
      vms: machines.flatMap((it) => vmsOfMember(world, it)),
    })),
    steps: runbook ? all : [],
    contacts: contacts.flatMap(({ name, phone }) => (phone ? `${name}: ${phone}` : [])),
  };
};

type Ending = Pick<ShownDrill, 'debrief' | 'review'>;

const endings = new WeakMap<Attempt, Ending>();

const endingOf = ({ drill, attempt }: DrillSession): Ending => {
  if (!endings.has(attempt)) {
    const { verdict, review } = reviewOf(drill, playAttempt(drill, attempt));
    endings.set(attempt, { debrief: { verdict, attempt, text: drill.debrief }, review });
  }
  return endings.get(attempt)!;
};

export const shownDrill = (
  drillSession: DrillSession,
  now: SimMs,
  { run, live, outlook }: Judge,
): ShownDrill => {
  const { kind, id, turn, resumesAt, drill, attempt, recordedScore } = drillSession;
  const { identity, title, level, takes, story, task, takeoverMs } = drill;
  const phase = phaseOf(drillSession, now);
  const played = run(playedIn(drillSession), now);
  return {
    ...live(playedIn(drillSession), now),
    outlook: outlook(playedIn(drillSession), now),
    kind,
    id,
    turn,
    isRetry: resumesAt !== undefined,
    ...(drillSession.learner !== undefined && { learner: drillSession.learner }),
    ...(attempt.finishedAt !== null &&
      hasEarlierScoring(drillSession) && { earlier: recordedScore === undefined ? {} : { recordedScore } }),
    identity,
    title,
    level,
    takes,
    story,
    task,
    takeoverMs,
    phase,
    endMs: drill.scenario.untilMs,
    questions: questionsOf(drillSession),
    hints: drill.hints.slice(0, attempt.hints),
    hintsLeft: drill.hints.length - attempt.hints,
    repairs: repairsOf(drillSession, now, played),
    work: drill.repairs.flatMap((one) =>
      one.of ? { id: one.id, text: one.text, takes: one.takes, of: one.of } : [],
    ),
    evidenceKinds: kindsOf(drill),
    evidence: evidenceOf(drillSession, now, played),
    ...(drill.disaster && { disaster: disasterOf(drillSession, played) }),
    seat: drill.seat ? { ...drill.seat, isCutOff: drillSession.isCutOff === true } : null,
    ...(phase === 'debrief' || phase === 'solution'
      ? endingOf(drillSession)
      : { debrief: null, review: null }),
  };
};
