import { expect, it } from 'vitest';
import { newAttempt } from '../../../simulation/domain/exercise/attempt.ts';
import { isForbidden } from '../../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../../model/drills.ts';
import { EVIDENCE_KINDS } from '../../../simulation/domain/exercise/evidence.ts';
import { repairObjectsIn, requestFor } from '../../../simulation/domain/exercise/repairs.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { mixOf, ACTION_GENERATORS } from '../../../simulation/engine/testing/random-actions.ts';
import { explainedVerdict } from '../../drill/costliest.ts';
import { judge } from '../../drill/judge.ts';
import { learnerInputOf, drillRunOf } from '../../drill/play.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { parts } from '../../../simulation/worker/testing/parts.ts';
import { openExamRoom } from './testing/exam-room.ts';
import { stateHash } from '../../../simulation/engine/kernel/hash.ts';

const STEPS = 14;
/** Their consoles change from one datacenter to another, so they are drawn more often. */
const SEATED = ['the-other-room-is-silent', 'site-a-is-silent'];
const SEEDS = Array.from({ length: sampleSize(6, 300) }, (_, i) => `attempt ${i}`);

it.each(SEEDS)(
  'given the random %s with reloads, then each reload shows the same, and console and verdict equal a replay',
  async (seed) => {
    const dice = diceOf(seed);
    const drill = bundledDrill(seed.endsWith('5') ? dice.pick(SEATED) : dice.pick(DRILLS).id);
    const attempt = newAttempt(dice.below(drill.variants.length));
    const names = mixOf(dice);
    const room = await openExamRoom(drill, attempt.variant);
    await room.start();
    const replay = drillRunOf(drill, attempt.variant);
    const end = drill.scenario.untilMs;
    let now = drill.takeoverMs;
    let sent = 0;

    const act = async () => {
      replay.catchUp(learnerInputOf(drill, attempt), now);
      const order = ACTION_GENERATORS[dice.pick(names)](
        parts.reopenEngine(parts.storedForm(replay.world), drill.scenario),
        dice,
      );
      if (!order || isForbidden(order.name)) return;
      const { name, args } = order;
      const reply = await room.window().order(name, args, `${seed} ${(sent += 1)}`);
      if (reply?.ok || !replay.isCutOff) attempt.actions.push({ at: now, name, args });
    };
    const repair = async () => {
      if (drill.repairs.length === 0) return;
      const { id: kind, of } = dice.pick(drill.repairs);
      const id = of ? requestFor(kind, dice.pick(repairObjectsIn(drill.scenario, of))) : kind;
      if ((await room.panel({ kind: 'repair', repair: id }))?.ok)
        attempt.repairs.push({ at: now, repair: id });
    };
    const inquire = async () => {
      const evidence = dice.pick(EVIDENCE_KINDS);
      const inquiry = { evidence, ...(evidence !== 'call' && { of: dice.pick(drill.scenario.hosts).name }) };
      if ((await room.panel({ kind: 'evidence', ...inquiry }))?.ok)
        (attempt.evidence ??= []).push({ at: now, ...inquiry });
    };
    const hint = async () => {
      if ((await room.panel({ kind: 'hint', hint: attempt.hints }))?.ok) attempt.hints += 1;
    };
    const answer = async () => {
      const chosen = dice.below(2);
      if (!(await room.panel({ kind: 'answer', question: 0, answer: chosen }))?.ok) return;
      attempt.answers = drill.questions.map((_, i) => (i === 0 ? chosen : null));
    };
    /** Often to the very instant of a hidden action or of the end of a repair. */
    const wait = async () => {
      const due = [
        ...[...drill.scenario.orders, ...drill.variants[attempt.variant].hidden].map(({ at }) => at),
        ...(await room.shown()).repairs.map(({ endsAt }) => endsAt ?? 0),
      ].filter((at) => at > now && at < end);
      const to = dice.roll() < 0.5 && due.length > 0 ? Math.min(...due) : now + dice.below((end - now) / 4);
      await room.advance(to - now);
      now = to;
    };
    const reload = async () => {
      const before = await room.shown();
      await room.reload();
      expect([room.now(), await room.shown()]).toEqual([now, before]);
    };

    for (let step = 0; step < STEPS; step++)
      await dice.pick([act, act, act, wait, wait, reload, reload, repair, inquire, hint, answer])();
    await room.panel({ kind: 'finish' });
    attempt.finishedAt = now;
    now = end;
    await reload();

    expect((await room.shown()).debrief).toEqual({
      attempt,
      verdict: judge(drill, attempt, explainedVerdict),
      text: drill.debrief,
    });
    replay.catchUp(learnerInputOf(drill, attempt), end);
    expect((await room.window().hash()).hash).toBe(stateHash(replay.world));
  },
);
