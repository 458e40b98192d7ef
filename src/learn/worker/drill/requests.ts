/** Handles the requests of the drill panel. */
import type { Attempt } from '../../../simulation/domain/exercise/attempt.ts';
import { attemptScenarioOf } from '../../../simulation/domain/exercise/drill.ts';
import { finishedSession } from '../../model/drill-session.ts';
import type { DrillAction, DrillPhase, DrillSession } from '../../../simulation/domain/exercise/exercise.ts';
import { repairIn } from '../../../simulation/domain/exercise/repairs.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { isOffered } from '../../drill/play.ts';
import {
  Refused,
  unwrapResult,
  type TimeTravelContext,
} from '../../../simulation/worker/time-travel/context.ts';
import { IN_PHASE, PAUSED, phaseOf, refusal, stepRefusal } from './rules.ts';
import { attemptBefore, revealed } from './scene.ts';
import { playedIn } from './steps.ts';

/** The playback speed of the solution, slow enough to follow each step. The learner can skip the time between two steps. */
const SOLUTION_SPEED = 5;

type DrillRequestContext = TimeTravelContext & { drillSession: DrillSession; now: SimMs; world: World };

const refused = (...words: Parameters<typeof refusal>) => new Refused(refusal(...words));
const SEE_API = 'Check /exercise for what this drill offers.';

const amend = ({ session, drillSession }: DrillRequestContext, change: Partial<Attempt>) =>
  session.setExercise({ ...drillSession, attempt: { ...drillSession.attempt, ...change } });

/** Reopens the datacenter, and replays it up to the time that the drill session has reached. */
const reopen = async ({ session, windows }: DrillRequestContext, exercise: DrillSession): Promise<void> => {
  windows.broadcast({ type: 'busy' });
  const scenario = attemptScenarioOf(exercise.drill, exercise.attempt.variant);
  unwrapResult(await session.open({ scenario, seed: null, past: null, exercise }));
};

const HANDLERS: {
  [K in DrillAction['kind']]: {
    phases: DrillPhase[];
    run: (context: DrillRequestContext, request: Extract<DrillAction, { kind: K }>) => Promise<void>;
  };
} = {
  start: {
    phases: ['briefing'],
    run: ({ session, drillSession, playback }) =>
      session.setExercise(
        { ...drillSession, isStarted: true },
        // A recovery is scored on its order, so the clock waits while the learner thinks.
        drillSession.drill.disaster ? PAUSED : { ...playback.playbackSetting(), mode: 'playing' },
      ),
  },
  answer: {
    phases: ['running'],
    run: (context, { question, answer }) => {
      const { drill, attempt } = context.drillSession;
      if (question >= drill.questions.length)
        throw refused(`There is no question ${question}.`, SEE_API, 'question');
      if (answer >= drill.questions[question].answers.length)
        throw refused(`This question has no answer ${answer}.`, SEE_API, 'answer');
      const answers = drill.questions.map((_, i) => (i === question ? answer : (attempt.answers[i] ?? null)));
      return amend(context, { answers });
    },
  },
  hint: {
    phases: ['running'],
    run: (context, { hint }) => {
      const { drill, attempt } = context.drillSession;
      if (hint > attempt.hints || hint >= drill.hints.length)
        throw refused(`Hint ${hint} is not the next one of this drill.`, SEE_API, 'hint');
      return amend(context, { hints: Math.max(attempt.hints, hint + 1) });
    },
  },
  repair: {
    phases: ['running'],
    run: (context, { repair }) => {
      const { drillSession, now } = context;
      const found = repairIn(drillSession.drill, repair);
      if (!found) throw refused('This drill has no such repair.', SEE_API, 'repair');
      if (drillSession.attempt.repairs.some((one) => one.repair === repair && one.at + found.takes > now))
        throw refused(
          'This repair is already under way.',
          'Wait until it has ended, or speed up the clock.',
          'repair',
        );
      const no = stepRefusal(drillSession, now);
      if (no) throw new Refused(no);
      return amend(context, { repairs: [...drillSession.attempt.repairs, { at: now, repair }] });
    },
  },
  evidence: {
    phases: ['running'],
    run: (context, { evidence, of }) => {
      const { drillSession, now, world } = context;
      if (!isOffered(drillSession.drill, { evidence, of }))
        throw evidence === 'call'
          ? refused(
              'This drill has no such call.',
              'Leave "of" out. Only a drill with a seat has another side to call.',
              'evidence',
            )
          : refused('The request names no computer.', 'Give its name in "of".', 'of');
      const found =
        of && (named(world, 'hosts', of) ?? (evidence === 'ping' ? named(world, 'vms', of) : null));
      if (of !== undefined && !found)
        throw refused(
          `No ${evidence === 'ping' ? 'host or virtual machine' : 'host'} has this name.`,
          'Choose a name that the console lists.',
          'of',
        );
      const no = stepRefusal(drillSession, now);
      if (no) throw new Refused(no);
      const inquiry = { at: now, evidence, ...(found && { of: found.name }) };
      return amend(context, { evidence: [...(drillSession.attempt.evidence ?? []), inquiry] });
    },
  },
  finish: {
    phases: ['running', 'solution'],
    run: async ({ parts, session, drillSession, playback, now }) => {
      const next = drillSession.showsSolution ? drillSession : finishedSession(drillSession, now);
      if (drillSession.isCutOff)
        return session.continueWith(revealed(parts, session.current()!.record, next, now), PAUSED);
      const stored = session.setExercise(next, PAUSED);
      await Promise.all([
        stored,
        playback.order({ kind: 'advance', ms: drillSession.drill.scenario.untilMs - now }),
      ]);
    },
  },
  retry: {
    phases: ['debrief', 'solution'],
    run: (context, { at }) => {
      const { drill, attempt } = context.drillSession;
      if (at < drill.takeoverMs || at >= drill.scenario.untilMs)
        throw refused(
          'This time is not within the drill.',
          'Choose a time from the takeover until before the end.',
          'at',
        );
      // The debrief has shown which answers were wrong, so those questions are open again.
      const right = drill.variants[attempt.variant].answers;
      const answers = attempt.answers.map((answer, question) => (answer === right[question] ? answer : null));
      return reopen(context, {
        ...context.drillSession,
        attempt: { ...attemptBefore(attempt, at), answers },
        resumesAt: at,
        showsSolution: false,
      });
    },
  },
  solution: {
    phases: ['debrief', 'solution'],
    run: async (context) => {
      await reopen(context, { ...context.drillSession, showsSolution: true });
      await context.transport({ kind: 'speed', speed: SOLUTION_SPEED });
      await context.transport({ kind: 'play' });
    },
  },
  skip: {
    phases: ['solution'],
    run: async ({ drillSession, transport, now }) => {
      const { actions, repairs, evidence = [] } = playedIn(drillSession);
      const later = [...actions, ...repairs, ...evidence].map(({ at }) => at).filter((at) => at > now);
      await transport({ kind: 'advance', ms: Math.min(...later, drillSession.drill.scenario.untilMs) - now });
      await transport({ kind: 'play' });
    },
  },
  review: {
    phases: ['solution'],
    run: (context) => reopen(context, { ...context.drillSession, showsSolution: false }),
  },
};

export const runDrillRequest = (context: TimeTravelContext, request: DrillAction): Promise<void> => {
  context.playback.catchUp();
  const no = context.objection();
  if (no) throw new Refused(no);
  const { record, engine } = context.session.current()!;
  const [drillSession, { now }] = [record.exercise as DrillSession, engine!.world];
  const phase = phaseOf(drillSession, now);
  const { phases, run: act } = HANDLERS[request.kind];
  if (!phases.includes(phase)) throw new Refused(IN_PHASE[phase]);
  // The compiler checks the table, but cannot pair the handler with its request through the lookup.
  return act({ ...context, drillSession, now, world: engine!.world }, request as never);
};
