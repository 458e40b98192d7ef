import { describe, expect, it } from 'vitest';
import { costly, createRunningLab } from '../testing/lab.ts';
import { createHandClock } from '../testing/hand-clock.ts';

const SQL01 = 'vm:1';

describe('time', () => {
  it.each([1, 5, 20, 100] as const)(
    'given speed %i, when ten seconds of wall time pass, then that many times as much is simulated',
    async (speed) => {
      const { console, clock } = await createRunningLab();
      await console.transport({ kind: 'speed', speed });
      const { at } = await console.hash();
      clock.turn(10_000);
      expect((await console.hash()).at - at).toBe(10_000 * speed);
      expect(console.frames().at(-1)?.transport).toEqual({ mode: 'playing', speed, reached: speed });
    },
  );

  it.each([1, 5, 100, 'max'] as const)(
    'given speed %s, while only the clock moves, then a window gets one frame a second',
    async (speed) => {
      const { console, clock } = await createRunningLab();
      await console.transport({ kind: 'speed', speed });
      clock.turn(2_000);
      const before = console.frames().length;
      clock.turn(5_000);
      expect(console.frames().length - before).toBe(5);
    },
  );

  it('given a calm datacenter, when a virtual machine boots, then frames come ten times a second after each change, four times in between, and once when all is over', async () => {
    const { console, clock } = await createRunningLab();
    const framesIn = (ms: number) => {
      const before = console.frames().length;
      clock.turn(ms);
      return console.frames().length - before;
    };
    await console.order('turnOffVm', { vm: SQL01 });
    clock.turn(20_000);
    await console.order('startVm', { vm: SQL01 });
    clock.turn(200);
    expect(framesIn(500)).toBe(5);
    clock.turn(7_300);
    expect(framesIn(1_000)).toBe(4);
    clock.turn(300_000);
    expect(framesIn(3_000)).toBe(3);
  });

  const LEGS = [
    { to: 1_000, speed: 1, leastMs: 3_000 },
    { to: 41_000, speed: 20, leastMs: 0 },
  ] as const;

  it('given legs, while only the clock moves, then frames come ten times a second', async () => {
    const { console, clock } = await createRunningLab();
    await console.transport({ kind: 'play', legs: [{ to: 60_000, speed: 1, leastMs: 0 }] });
    clock.turn(2_000);
    const before = console.frames().length;
    clock.turn(1_000);
    expect(console.frames().length - before).toBe(10);
  });

  it('given legs, when they are played, then the clock waits where one is too short, and pauses at the end', async () => {
    const { console, clock } = await createRunningLab();
    await console.transport({ kind: 'play', legs: LEGS });
    clock.turn(2_900);
    expect((await console.hash()).at).toBe(1_000);
    clock.turn(1_100);
    expect((await console.hash()).at).toBeCloseTo(21_000, -3);
    clock.turn(5_000);
    expect((await console.hash()).at).toBe(41_000);
    expect(console.frames().at(-1)?.transport).toMatchObject({ mode: 'paused', speed: 1 });
    await console.transport({ kind: 'play' });
    clock.turn(2_000);
    expect((await console.hash()).at).toBe(43_000);
  });

  it.each([
    ['chooses a speed', [{ kind: 'speed', speed: 'max' }], 41_000],
    ['pauses', [{ kind: 'pause' }, { kind: 'play' }], 41_000],
    ['advances beyond their end', [{ kind: 'advance', ms: 50_000 }, { kind: 'play' }], 58_000],
  ] as const)(
    'given legs, when the user %s, then the clock is never past an end that was ahead',
    async (_, orders, at) => {
      const { console, clock } = await createRunningLab();
      await console.transport({ kind: 'play', legs: LEGS });
      for (const order of orders) await console.transport(order);
      clock.turn(8_000);
      expect((await console.hash()).at).toBe(at);
    },
  );

  it('given a new datacenter, when nobody runs an action, then it plays at 1x', async () => {
    const { console, clock } = await createRunningLab();
    clock.turn(3_200);
    expect(console.frames().at(-1)).toMatchObject({ transport: { mode: 'playing', speed: 1 } });
    expect((await console.hash()).at).toBe(3_200);
  });

  it('given a machine too slow for the speed, when it plays, then what was not reached is not owed and the speed reached says so', async () => {
    const clock = createHandClock();
    const { console } = await createRunningLab({ clock, parts: costly(clock, 400) });
    await console.transport({ kind: 'speed', speed: 100 });
    clock.turn(10_000);
    const reached = console.frames().at(-1)?.transport.reached ?? 0;
    expect(reached).toBeGreaterThan(0);
    expect(reached).toBeLessThan(100);
  });

  it('given "as fast as possible", when a second passes, then far more than 100 seconds are simulated and the speed is measured', async () => {
    const { console, clock } = await createRunningLab();
    await console.transport({ kind: 'speed', speed: 'max' });
    clock.turn(1_000);
    const last = console.frames().at(-1);
    expect(last?.at).toBeGreaterThan(100_000);
    expect(last?.transport.reached).toBeGreaterThan(100);
  });

  it('given a page that was frozen for a minute, when it thaws, then simulated time does not leap', async () => {
    const { console, clock } = await createRunningLab();
    clock.turn(1_000);
    const { at } = await console.hash();
    clock.spend(60_000);
    clock.turn(16);
    expect((await console.hash()).at - at).toBeLessThan(1_000);
  });

  it('given a paused datacenter, when wall time passes, then nothing runs and nothing is posted', async () => {
    const { console, clock } = await createRunningLab();
    clock.turn(500);
    await console.transport({ kind: 'pause' });
    clock.turn(500);
    const { at, hash } = await console.hash();
    const frames = console.frames().length;
    clock.turn(4_000);
    expect(await console.hash()).toMatchObject({ at, hash });
    expect(console.frames()).toHaveLength(frames);
  });

  it('given a running datacenter, when it is stepped, then it is paused at the next instant that emits an event', async () => {
    const { console, clock } = await createRunningLab();
    await console.order('pauseVm', { vm: SQL01 });
    await console.transport({ kind: 'pause' });
    await console.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } });
    const before = await console.hash();
    expect(await console.transport({ kind: 'step' })).toMatchObject({ ok: true, value: { mode: 'paused' } });
    clock.turn(200);
    const after = await console.hash();
    expect(after.at).toBeGreaterThan(before.at);
    expect(console.frames().at(-1)?.events.at(-1)?.at).toBe(after.at);
  });

  it('given nothing that is due, when it is stepped, then the answer says so, until something is', async () => {
    const { console } = await createRunningLab();
    const stepped = async () => {
      const reply = await console.transport({ kind: 'step' });
      return reply?.ok === true && 'nothingDue' in (reply as { value: object }).value;
    };
    for (let due = true; due;) due = !(await stepped());
    const { at } = await console.hash();
    expect(await stepped()).toBe(true);
    expect((await console.hash()).at).toBe(at);
    await console.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } });
    expect(await stepped()).toBe(false);
  });

  it('given a paused datacenter, when it advances ten minutes, then it stops exactly there and the action is answered then', async () => {
    const { console, clock } = await createRunningLab();
    await console.transport({ kind: 'pause' });
    const { at } = await console.hash();
    expect(await console.transport({ kind: 'advance', ms: 600_000 })).toMatchObject({
      ok: true,
      value: { mode: 'paused' },
    });
    clock.turn(1_000);
    expect((await console.hash()).at).toBe(at + 600_000);
  });

  it('given a playing datacenter, when a command comes between two slices, then it acts at the instant that a person sees', async () => {
    const { console, clock } = await createRunningLab();
    await console.transport({ kind: 'speed', speed: 100 });
    clock.turn(1_000);
    clock.spend(10);
    await console.order('pauseVm', { vm: SQL01 });
    const { commands } = await console.hash();
    expect(commands).toMatchObject([{ at: 101_000, name: 'pauseVm' }]);
  });
});

describe('the pace of a film', () => {
  const paced = async () => {
    const lab = await createRunningLab();
    const { at } = await lab.console.hash();
    const legs = [
      { to: at + 48_000, speed: 9.6 },
      { to: at + 248_000, speed: 40 },
    ];
    await lab.console.transport({ kind: 'pace', legs });
    const since = async () => (await lab.console.hash()).at - at;
    return { ...lab, since, shown: () => lab.console.frames().at(-1)?.transport };
  };

  it('given two legs, when time passes, then each plays at its speed, and the clock continues at 1×', async () => {
    const { clock, since, shown } = await paced();
    clock.turn(2_000);
    expect(shown()).toMatchObject({ mode: 'playing', speed: 1, filmSpeed: 9.6 });
    clock.turn(5_000);
    expect(shown()).toMatchObject({ filmSpeed: 40 });
    clock.turn(8_000);
    expect((await since()) / 1_000).toBeCloseTo(248 + 5, 0);
    expect(shown()).toEqual({ mode: 'playing', speed: 1, reached: 1 });
  });

  it('given a paused clock, when it is paced, then it stays paused', async () => {
    const { console } = await createRunningLab();
    await console.transport({ kind: 'pause' });
    const reply = await console.transport({ kind: 'pace', legs: [{ to: 1_000_000, speed: 50 }] });
    expect(reply).toMatchObject({ value: { mode: 'paused', filmSpeed: 50 } });
  });

  it('given a film, when an action is refused, then it continues, and when one is accepted, then it ends', async () => {
    const { console, clock, shown } = await paced();
    await console.order('startVm', { vm: SQL01 });
    clock.turn(200);
    expect(shown()?.filmSpeed).toBe(9.6);
    await console.order('turnOffVm', { vm: SQL01 });
    clock.turn(200);
    expect(shown()?.filmSpeed).toBeUndefined();
  });

  it('given a film, when a speed is chosen, then that speed wins', async () => {
    const { console, clock, since } = await paced();
    await console.transport({ kind: 'speed', speed: 5 });
    clock.turn(2_000);
    expect(await since()).toBe(10_000);
  });
});
