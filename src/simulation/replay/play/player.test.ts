import { describe, expect, it } from 'vitest';
import { createEngine } from '../../engine/engine.ts';
import { datacenter } from '../../engine/testing/datacenters.ts';
import { createPlayer, type Step } from './player.ts';

/** A quiet datacenter, and steps that note when they were taken. */
const given = (times: number[], stopAt = -1) => {
  const engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 1 }));
  const log: string[] = [];
  const steps = times.map((at, place): Step => ({
    at,
    take: ({ world }) => {
      log.push(`step ${place} at ${world.now}`);
      return place === stopAt ? 'stop' : undefined;
    },
  }));
  return { engine, steps, log };
};

const kill: Step['take'] = (engine) =>
  void engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });

describe('the player', () => {
  it('given steps, when it runs to the time of one, then that one is taken and the next is not', () => {
    const { engine, steps, log } = given([10, 20, 20, 21]);
    const player = createPlayer(engine, steps);
    expect(player.runUntil(20)).toBe(true);
    expect(log).toEqual(['step 0 at 10', 'step 1 at 20', 'step 2 at 20']);
    expect([player.taken, player.nextAt()]).toEqual([3, 21]);
  });

  it('given a step at the time of an event, then the event happens first', () => {
    const { engine } = given([]);
    kill(engine);
    const at = engine.nextAt()!;
    let pending: number | null = null;
    createPlayer(engine, [{ at, take: () => void (pending = engine.nextAt()) }]).runUntil(at);
    expect(pending).toBeGreaterThan(at);
  });

  it('given a step that stops, then time stays there, and the next run continues after it', () => {
    const { engine, steps, log } = given([10, 10, 30], 0);
    const player = createPlayer(engine, steps);
    expect([player.runUntil(50), engine.world.now, player.taken]).toEqual([false, 10, 1]);
    expect([player.runUntil(50), engine.world.now, player.taken]).toEqual([true, 50, 3]);
    expect(log).toEqual(['step 0 at 10', 'step 1 at 10', 'step 2 at 30']);
  });

  it('given steps that were taken before and one that is appended later, then only the open ones are taken', () => {
    const { engine, steps, log } = given([10, 20, 30]);
    const last = steps.pop()!;
    const player = createPlayer(engine, steps, { taken: 1 });
    player.runUntil(25);
    steps.push(last);
    player.runUntil(35);
    expect(log).toEqual(['step 1 at 20', 'step 2 at 30']);
  });

  it('given a call after each instant, then it follows the steps of an instant, and skips a quiet end', () => {
    const { engine, steps, log } = given([10, 10]);
    kill(engine);
    const event = engine.nextAt()!;
    createPlayer(engine, steps, { afterInstant: () => log.push(`after ${engine.world.now}`) }).runUntil(
      event + 1,
    );
    expect(log).toEqual(['step 0 at 10', 'step 1 at 10', 'after 10', `after ${event}`]);
    expect(engine.world.now).toBe(event + 1);
  });

  it('given a silent step and one with an event, when it goes to the next event, then it passes the silent one', () => {
    const { engine, steps } = given([10]);
    const player = createPlayer(engine, [...steps, { at: 20, take: kill }]);
    expect([player.step(), engine.world.now]).toEqual([true, 20]);
  });
});
