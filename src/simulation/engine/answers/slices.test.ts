import { describe, expect, it } from 'vitest';
import type { Sliced } from '../../../lib/slices.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import type { QueryArgs, WorldQueryName } from '../../protocol/queries.ts';
import { PRODUCT_DATACENTERS } from '../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import type { CommandName } from '../../protocol/commands.ts';
import { fork, type Engine } from '../engine.ts';
import { editListenersOf } from '../kernel/edit-listeners.ts';
import { onSnapshot } from '../kernel/snapshot.ts';
import { stateHash } from '../kernel/hash.ts';
import type { World } from '../kernel/world.ts';
import { storedForm } from '../stored/form.ts';
import { storedText } from '../stored/text.ts';
import { diceOf, type Dice } from '../testing/dice.ts';
import { randomHistory } from '../testing/random-history.ts';
import { ACTION_GENERATORS } from '../testing/random-actions.ts';
import { answer, answerInSlices, hashInSlices } from './queries.ts';

type Asked = { [N in WorldQueryName]: [N, QueryArgs<N>] }[WorldQueryName];

const questionsAbout = ({ vms, hosts, clusters }: World, dice: Dice): Asked[] => {
  const [vm, host] = [dice.pick(Object.values(vms))?.id, dice.pick(Object.values(hosts)).id];
  const cluster = Object.values(clusters).at(0)?.id ?? 'cluster:1';
  const ofMachine: Asked[] = [
    ['migrationForecast', { way: 'quick', moves: [{ vm, to: host }] }],
    ['moveForecast', { vm, to: host, transfer: null, lun: null, newLunMB: null }],
    ['serviceOutages', { vm, from: 0 }],
    ['ratings', { vms: [vm], among: 'datacenter' }],
  ];
  return [
    ['packedEntities', { kind: 'vms' }],
    ['events', { limit: 50, name: 'v' }],
    ['outages', {}],
    ['incidents', {}],
    ['currentIncident', {}],
    ['recentDowntime', { of: 'services', least: 1 }],
    ['recentFailures', { of: host }],
    ['diagnosis', {}],
    ['departures', { host, machines: 'move' }],
    ['actionForecast', { action: 'restartHost', host }],
    ['actionForecast', { action: 'nodePowerLoss', host }],
    ['restartForecast', { host }],
    ['jobForecast', { job: 'job:1' }],
    ['tolerance', { cluster }],
    ['updateForecast', { cluster, updates: 'next', afterward: 'stay' }],
    ['upgradeForecast', { cluster, installMinutes: 60 }],
    ['loadHistory', { of: host, period: 'hour' }],
    ['services', {}],
    ['serviceTroubles', {}],
    ['work', {}],
    ['businessImpact', {}],
    ['film', {}],
    ['serviceOutages', {}],
    ['cost', { from: 0 }],
    ['growth', {}],
    ['proTips', {}],
    ...(vm ? ofMachine : []),
  ];
};

const ACTIONS = Object.keys(ACTION_GENERATORS) as CommandName[];

const goOn = (engine: Engine, dice: Dice): void => {
  const action = ACTION_GENERATORS[dice.roll() < 0.3 ? 'injectFault' : dice.pick(ACTIONS)](engine, dice);
  if (action) engine.order(action.name, action.args as never);
  engine.runUntil(engine.world.now + dice.below(dice.pick([SECOND, MINUTE])));
};

/** Lets random things happen after some of the slices. The first 25 only prepare the frozen world. */
const disturbed = <T>(work: Sliced<T>, engine: Engine, dice: Dice): T => {
  for (let slice = 0; ; slice += 1) {
    const step = work.next();
    if (step.done) return step.value;
    if (dice.roll() < (slice < 25 ? 0.05 : 3 / (slice - 20))) goOn(engine, dice);
  }
};

const seeds = (name: string, normal: number, thorough: number) =>
  Array.from({ length: sampleSize(normal, thorough) }, (_, i) => `${name}-${i}`);

describe('a query in slices', () => {
  it.each(seeds('frozen', 4, 400))(
    'given random actions after its first slice, then its world stays as it was, with the same hash and text (%s)',
    (seed) => {
      const [{ engine }, dice] = [randomHistory(seed, PRODUCT_DATACENTERS), diceOf(seed)];
      const before = storedForm(engine.world);
      const work = onSnapshot(engine.world, function* (frozen) {
        for (let i = 0; i < 20; i += 1) goOn(engine, dice);
        yield;
        return storedForm(frozen);
      });
      expect(disturbed(work, engine, dice)).toEqual(before);
      const hash = stateHash(engine.world);
      expect(disturbed(hashInSlices(engine.world), engine, dice)).toBe(hash);
      const text = JSON.stringify(storedForm(engine.world));
      expect(JSON.parse(disturbed(storedText(engine.world), engine, dice))).toEqual(JSON.parse(text));
      expect(editListenersOf(engine.world).map(({ name }) => name)).not.toContain('copyBeforeEdit');
    },
  );

  it('given random actions between its slices, then it answers as it would have at once', () => {
    for (const seed of seeds('slices', 1, 100)) {
      const [history, dice] = [randomHistory(seed, PRODUCT_DATACENTERS), diceOf(seed)];
      for (const [name, args] of questionsAbout(history.engine.world, dice)) {
        const engine = fork(history.engine);
        const sliced = disturbed(answerInSlices(engine, name, args), engine, dice);
        expect(sliced, `${seed}: ${name}`).toEqual(answer(history.engine, name, args));
      }
    }
  });
});
