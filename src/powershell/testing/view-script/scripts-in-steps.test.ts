/**
 * A script makes in several steps what a dialog does at once. Here each change builds on those before it, so that roles join
 * and leave sets and rules, and votes pass from node to node.
 */
import { expect, it } from 'vitest';
import type { GroupSettings } from '../../../simulation/domain/clusters/group-settings.ts';
import { AFFINITIES, PRIORITIES, READY_WHEN, MOVE_TYPES } from '../../../simulation/domain/roles/settings.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { diceOf, type Dice } from '../../../simulation/engine/testing/dice.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { bothWays } from './both-ways.ts';
import type { Case } from './cases.ts';

const HOSTS = ['host:1', 'host:2', 'host:3'] as const;
const SETS = ['Directory', 'Apps', 'Web'];

const some = <T>(dice: Dice, all: readonly T[], share: number): T[] => all.filter(() => dice.roll() < share);

const groupSettings = (dice: Dice): Partial<GroupSettings> => ({
  preferredOwners: some(dice, HOSTS, 0.5),
  autoFailback: dice.roll() < 0.7,
  failbackWindow: dice.pick([null, { start: 22, end: 5 }, { start: 5, end: 22 }]),
  priority: dice.pick(PRIORITIES),
  protectedNetwork: dice.roll() < 0.5,
  moveType: dice.pick(MOVE_TYPES),
  criticalErrorMinutes: dice.pick([10, 30]),
  resiliencyPeriodSeconds: dice.pick([null, 60]),
  inSet: dice.pick([null, ...SETS, ...SETS]),
  needsSets: some(dice, SETS, 0.3),
  readyWhen: dice.pick(READY_WHEN),
  readyDelaySeconds: dice.pick([20, 60]),
  affinityRule: dice.pick([
    null,
    { name: dice.pick(['A', 'B']), type: dice.pick(AFFINITIES), hard: dice.roll() < 0.6 },
  ]),
});

const votes = (dice: Dice) => ({
  dynamicQuorum: dice.roll() < 0.7,
  nodesWithoutVote: some(dice, HOSTS, 0.4),
  lowerPriorityNode: dice.pick([null, ...HOSTS]),
});

const changeIn = ({ world }: Engine, dice: Dice): Pick<Case, 'name' | 'args'> => {
  const part = (all: object, share: number) => Object.fromEntries(some(dice, Object.entries(all), share));
  if (dice.roll() < 0.8) {
    const { group } = dice.pick(Object.values(world.vms));
    return { name: 'configureGroup', args: { group, ...part(groupSettings(dice), 0.3) } };
  }
  const model = dice.pick(['NM', 'NDM', 'NCM'] as const);
  const witness = { model, lun: model === 'NDM' ? 'lun:1' : null, share: null };
  return { name: 'changeQuorum', args: { cluster: 'cluster:1', ...witness, ...part(votes(dice), 0.6) } };
};

it.each(Array.from({ length: sampleSize(1, 16) }, (_, seed) => `settings ${seed}`))(
  'given the changes of seed "%s", when the script of each is run, then the state is that after its dialog',
  async (title) => {
    const [dice, engine] = [diceOf(title), createEngine(datacenter({ nodes: 3, vmsPerNode: 1, os: '2022' }))];
    const results: (string | null)[] = [];
    for (let step = 0; step < 25; step += 1) {
      engine.runUntil(engine.world.now + 600_000);
      const [before, { name, args }] = [fork(engine), changeIn(engine, dice)];
      if (engine.order(name, args as never).ok)
        results.push(await bothWays({ title, engine: before, name, args }));
    }
    expect(results.filter(Boolean).slice(0, 2).join('\n\n')).toBe('');
    expect(results.filter((result) => result === '').length).toBeGreaterThan(4);
  },
);
