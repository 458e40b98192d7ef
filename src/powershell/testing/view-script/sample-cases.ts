/** Finds, for an action and a sample datacenter, a state and arguments with which the action is accepted. */
import { readdirSync, readFileSync } from 'node:fs';
import { DAY, MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { diceOf, type Dice } from '../../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../../simulation/engine/testing/random-actions.ts';
import type { CommandName } from '../../../simulation/protocol/commands.ts';
import { scenarioIn } from '../../../testing/random-runs/case-file.ts';
import { AFTER, type Case } from './cases.ts';

const FOLDER = new URL('../../../../public/datacenters/', import.meta.url);

export const SAMPLES = readdirSync(FOLDER)
  .map((file) => file.replace('.json', ''))
  .toSorted();

const opened = new Map<string, Engine>();

/** Returns a copy of a sample at its beginning, without its timed actions. */
export const openSample = (sample: string): Engine => {
  if (!opened.has(sample)) {
    const file = JSON.parse(readFileSync(new URL(`${sample}.json`, FOLDER), 'utf8')) as object;
    const engine = createEngine(scenarioIn({ ...file, orders: [] }));
    engine.runUntil(0);
    opened.set(sample, engine);
  }
  return fork(opened.get(sample)!);
};

const FAILED_OVER = ['turnOffVm', 'failOverVm', 'turnOffVm', 'failOverVm'] as const;

/** The actions that lead from the beginning of a sample to a state that offers an action. */
const PREPARATIONS: typeof AFTER = {
  ...AFTER,
  implementTip: ['implementTip', 'implementTip'],
  dismissTip: ['dismissTip', 'dismissTip'],
  enableReplication: ['removeVmReplication', 'removeVmReplication', 'deleteOtherCopy'],
  resumeVmReplication: ['suspendVmReplication'],
  stopTestFailover: ['startTestFailover'],
  cancelFailover: FAILED_OVER,
  completeFailover: FAILED_OVER,
  markAsReplica: FAILED_OVER,
  reverseVmReplication: [...FAILED_OVER, 'completeFailover', 'markAsReplica'],
  startReplica: FAILED_OVER,
  turnOffReplica: [...FAILED_OVER, 'startReplica'],
  claimIscsiDisks: ['installFeatures', 'installFeatures'],
  prepareDisk: ['startIscsiService', 'connectIscsi', 'createLun', 'presentLun', 'presentLun'],
  expandReplica: ['turnOffVm', 'expandDisk'],
  updateVmVersion: ['upgradeCluster', 'updateFunctionalLevel', 'turnOffVm'],
  updateFunctionalLevel: ['upgradeCluster'],
  updateStoragePool: ['upgradeCluster', 'updateFunctionalLevel'],
};

const DRAWS = 40;

/** The generators expect something to pick from, which a sample without clusters or virtual machines lacks. */
export const drawn = (engine: Engine, name: CommandName, dice: Dice) => {
  try {
    return ACTION_GENERATORS[name](engine, dice);
  } catch (error) {
    if (Object.keys(engine.world.vms).length === 0) return null;
    throw error;
  }
};

/** Runs the action with the first arguments that are accepted, and returns them. A refusal changes nothing. */
const runAccepted = (engine: Engine, name: CommandName, dice: Dice): object | null => {
  for (let draw = 0; draw < DRAWS; draw += 1) {
    const order = drawn(engine, name, dice);
    if (order?.name === name && engine.order(name, order.args as never).ok) return order.args;
    // The generators of PRO tips provoke one first.
    if (order?.name === 'injectFault' && engine.order(order.name, order.args as never).ok) return {};
  }
  return null;
};

const finishJobs = (engine: Engine): void => {
  const { world } = engine;
  const limit = world.now + DAY;
  do engine.runUntil(world.now + 10 * MINUTE);
  while (world.now < limit && Object.values(world.jobs).some(({ state }) => state === 'running'));
};

/** Yields cases of an action in a sample: at its beginning, and then after each preparation. */
export function* sampleCases(name: CommandName, sample: string): Generator<Case> {
  const dice = diceOf(`${name} ${sample}`);
  const engine = openSample(sample);
  for (const before of [null, ...(PREPARATIONS[name] ?? (['turnOffVm'] as const))]) {
    if (before && runAccepted(engine, before, dice) && name !== 'cancelJob') finishJobs(engine);
    for (let tries = 0; tries < 3; tries += 1) {
      const args = runAccepted(fork(engine), name, dice);
      if (!args || Object.keys(args).length === 0) break;
      yield { title: `the sample ${sample}`, engine, name, args };
    }
  }
}
