import { describe, expect, it } from 'vitest';
import type { EngineParts } from './environment.ts';
import { inSlices } from './query.ts';
import { createHandClock, settled } from './testing/hand-clock.ts';
import { createRunningLab } from './testing/lab.ts';
import { parts } from './testing/parts.ts';

/** A worker on which each slice of a query takes 10 ms. */
const slowLab = async () => {
  const clock = createHandClock();
  const seen = { started: 0, slices: 0 };
  const answer: EngineParts['answer'] = function* (engine, name, args) {
    seen.started += 1;
    const work = parts.answer(engine, name, args);
    for (let step = work.next(); ; step = work.next()) {
      if (step.done) return step.value;
      seen.slices += 1;
      clock.spend(10);
      yield seen.slices / 1_000;
    }
  };
  const { console } = await createRunningLab({ clock, parts: { answer } });
  const replies = () => console.got.filter((it) => it.type === 'reply' && it.to === 'query');
  const turn = async () => {
    clock.turn(0);
    await settled();
  };
  return { console, seen, replies, turn };
};

describe('a long query', () => {
  it('given a playing datacenter, then it keeps playing between the slices, and the answer is about the instant of the question', async () => {
    const { console, seen, replies, turn } = await slowLab();
    await console.query('diagnosis', {});
    expect(await console.order('turnOffVm', { vm: 'vm:1' })).toMatchObject({ ok: true });
    for (let i = 0; i < 1_000 && replies().length === 0; i += 1) {
      const before = seen.slices;
      await turn();
      expect(seen.slices - before).toBeLessThanOrEqual(2);
    }
    expect(replies()).toMatchObject([{ reply: { value: { diagnosis: { machines: [] }, plan: { at: 0 } } } }]);
    expect(console.frames().at(-1)!.at).toBeGreaterThan(100);
  });

  it('when it is canceled, then no further slice runs, and a later equal query is answered', async () => {
    const { console, seen, replies, turn } = await slowLab();
    await console.query('recoveryPlan', {});
    console.say({ type: 'cancel', query: console.lastCall() });
    await settled();
    const before = seen.slices;
    await turn();
    expect([seen.slices - before, replies()]).toMatchObject([0, [{ reply: { error: 'canceled' } }]]);
    await console.query('recoveryPlan', {});
    for (let i = 0; i < 1_000 && replies().length < 2; i += 1) await turn();
    expect(replies()[1]).toMatchObject({ reply: { ok: true } });
  });

  it('given two seconds of work, then it reports how far it is from the first second on', async () => {
    const clock = createHandClock();
    function* work() {
      for (let done = 1; done <= 20; done += 1) yield (clock.spend(100), done / 20);
    }
    const reports: (number | null)[] = [];
    const done = inSlices(clock, work(), { isCanceled: () => false, onProgress: (it) => reports.push(it) });
    for (let i = 0; i < 21; i += 1) await (clock.turn(0), settled());
    await done;
    expect(reports).toEqual([0.5, 0.65, 0.8, 0.95]);
  });

  it('given the same query five times at once, then the last four share one later answer', async () => {
    const { console, seen, replies, turn } = await slowLab();
    for (let i = 0; i < 5; i += 1) await console.query('recoveryPlan', {});
    for (let i = 0; i < 1_000 && replies().length < 5; i += 1) await turn();
    expect([replies().length, seen.started]).toEqual([5, 2]);
  });
});
