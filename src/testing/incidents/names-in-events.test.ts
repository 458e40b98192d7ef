/** Events outlive what they are about. Their sentences must still name it, in the engine and in every window. */
import { describe, expect, it } from 'vitest';
import { eventSentence, type NameOf } from '../../simulation/domain/outages/event-text.ts';
import type { SimEvent } from '../../simulation/domain/events.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { runToCompletion } from '../../lib/slices.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { allEvents, trimHistory, RETAINED_NAMES, noteEvent } from '../../simulation/engine/kernel/history.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { outages, why } from '../../simulation/engine/answers/outage-list.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import { readWorld } from '../../simulation/engine/stored/read.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { mixOf, nextWait, ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';
import { accepted, eventsOf, hostNamed, kill, vmNamed } from '../../simulation/engine/testing/run.ts';
import { createFrames } from '../../simulation/what-if/side-frames.ts';
import { applySideFrame } from '../../console/store/compare/comparison-player.ts';
import { createDatacenterStore } from '../../console/store/datacenter-store.ts';
import { nameOfIn } from '../../console/store/name-of.ts';
import { sampleSize } from '../sample-size.ts';

const ID = /\b[a-z]\w+:\d+\b/;
const REMOVING = [
  'evictNode',
  'evictNode',
  'addNode',
  'changeQuorum',
  'injectFault',
  'healFault',
  'turnOffVm',
  'deleteVm',
] as const;

/** Returns a function that sends the next frame to one window, and returns the names that it has then. */
const windowOn = (engine: Engine) => {
  const [store, frameOf] = [createDatacenterStore(), createFrames()];
  return (): NameOf => {
    const frame = frameOf(engine, store.getState().seq === null, { mode: 'paused', speed: 1, reached: 0 });
    applySideFrame(store, structuredClone(frame));
    return nameOfIn(store.getState().tables);
  };
};

/** `nodes` has the name that each node had while it existed, and `followed` the names in a window that was always open. */
const played = (seed: string) => {
  const engine = createEngine(randomScenario(seed));
  const { world } = engine;
  const dice = diceOf(`${seed}/evictions`);
  const [mix, follow] = [mixOf(dice), windowOn(engine)];
  const nodes = new Map<string, string>();
  const step = () => {
    for (const { id, name } of Object.values(world.nodes)) nodes.set(id, name);
    return follow();
  };
  step();
  while (world.now < 30 * MINUTE) {
    const order = ACTION_GENERATORS[dice.roll() < 0.5 ? dice.pick(REMOVING) : dice.pick(mix)](engine, dice);
    if (order) engine.order(order.name, order.args as never);
    engine.runUntil(world.now + nextWait(engine, dice));
    step();
  }
  return { engine, nodes, followed: step() };
};

const dropOldEvents = ({ world }: Engine): void => {
  for (const end = world.nextFact + 40_000; world.nextFact < end; world.nextFact += 1) {
    const filler: SimEvent = { id: world.nextFact, at: world.now, cause: 0, kind: 'guestBooted', ids: {} };
    noteEvent(world.history, filler);
  }
  trimHistory(world);
};

/** VM01 went down with its host, was turned off after its failover, and was deleted a minute later. */
const withDeleted = () => {
  const engine = createEngine(datacenter({ nodes: 4, vmsPerNode: 1 }));
  const vm = vmNamed(engine, 'VM01');
  kill(engine, 'NODE1');
  engine.runUntil(5 * MINUTE);
  accepted(engine, 'turnOffVm', { vm });
  engine.runUntil(6 * MINUTE);
  accepted(engine, 'deleteVm', { vm, keepLuns: false });
  return { engine, vm };
};

describe('a virtual machine that was deleted', () => {
  it('given that it was stored and read, then its outages keep its name and their causes', () => {
    const { engine, vm } = withDeleted();
    const world = readWorld(storedForm(engine.world), null);
    expect(runToCompletion(outages(world, { vm })).outages).toMatchObject([
      { name: 'VM01', ms: MINUTE, planned: true, cause: expect.stringContaining('was deleted') },
      { name: 'VM01', from: 0, planned: false, cause: expect.stringContaining('NODE1 lost power') },
    ]);
    expect(why(world, { vm, from: 0 })?.causes[0]?.kind).toBe('faultInjected');
    expect(why(world, { vm })?.recovery.at(-1)?.kind).toBe('vmDeleted');
  });

  it('given more names than are kept, then only those stay that something refers to, and the newest', () => {
    const { engine, vm } = withDeleted();
    const { removed } = engine.world;
    for (let i = 0; i < RETAINED_NAMES + 10; i += 1) removed[`vm:${100 + i}`] = { name: `OLD${i}` };
    dropOldEvents(engine);
    expect(Object.keys(removed).slice(0, 2)).toEqual([vm, 'vm:110']);
  });
});

describe('the names in events', () => {
  it('given random histories with evictions and deletions, then no sentence has an id, and each node keeps its name', () => {
    let evictions = 0;
    for (let number = 0; number < sampleSize(10, 400); number += 1) {
      const seed = `names/${number}`;
      const { engine, nodes, followed } = played(seed);
      const events = allEvents(engine.world.history);
      const named = [...new Set(events.flatMap(({ ids }) => ids.node ?? []))];
      const expectNames = (nameOf: NameOf) => {
        expect.soft(named.map(nameOf), seed).toEqual(named.map((node) => nodes.get(node)));
        expect
          .soft(
            events.map((event) => eventSentence(event, nameOf)).filter((text) => ID.test(text)),
            seed,
          )
          .toEqual([]);
      };
      for (const nameOf of [nameIn(engine.world), followed, windowOn(engine)()]) expectNames(nameOf);
      expect
        .soft(
          runToCompletion(outages(engine.world, {})).outages.filter(({ cause }) => ID.test(cause)),
          seed,
        )
        .toEqual([]);
      // As an older version stored them.
      for (const { data } of eventsOf(engine, 'nodeEvicted')) delete data!.node;
      expectNames(nameIn(engine.world));
      evictions += eventsOf(engine, 'nodeEvicted').length;
    }
    expect(evictions).toBeGreaterThan(sampleSize(5, 20));
  });

  it('given that old events were dropped, then an evicted node still has its name', () => {
    const engine = createEngine(datacenter({ nodes: 4, vmsPerNode: 1 }));
    const { world } = engine;
    kill(engine, 'NODE2');
    engine.runUntil(5 * MINUTE);
    const [{ ids }] = eventsOf(engine, 'groupTakenOver');
    const { name } = world.nodes[ids.node!];
    accepted(engine, 'evictNode', { host: hostNamed(engine, name) });
    engine.runUntil(10 * MINUTE);
    dropOldEvents(engine);
    expect(eventsOf(engine, 'serviceLeft')).toEqual([]);
    expect(nameIn(world)(ids.node!)).toBe(name);
  });
});
