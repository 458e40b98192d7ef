/** Changes the datacenter at random from a second window, so that the window under test learns of it only from frames. */
import { act } from '@testing-library/react';
import { openTab } from '../../console/datacenters/testing/browser.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { RANDOM_ACTION_NAMES, ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import type { CommandName } from '../../simulation/protocol/commands.ts';
import { createLab } from '../../simulation/worker/testing/lab.ts';

/** Actions that change what most screens show. Half of all actions are drawn from these. */
const HIGH_IMPACT_ACTIONS: readonly CommandName[] = [
  'injectFault',
  'injectFault',
  'healFault',
  'configureVm',
  'configureMemory',
  'createVm',
  'quickMigrate',
  'shutDownVm',
  'pauseNode',
];

const WAITS = [5 * SECOND, 30 * SECOND, 3 * MINUTE, 20 * MINUTE];

/** `SEED=anything` plays other histories. */
export const SEED = process.env.SEED ?? 'screens';

export const beginHistory = async (sample: Scenario, purpose: string) => {
  const scenario = { ...sample, orders: [], randomFaults: [] };
  const worker = await createLab();
  const { link, until, advance, store } = await openTab(worker);
  await until(link.open(scenario, null));
  await until(link.transport({ kind: 'pause' }));
  await advance(SECOND);
  // A twin engine finds out which actions will be accepted.
  const twin = createEngine(scenario);
  twin.runUntil(store.getState().at);
  const dice = diceOf(`${SEED}/${purpose}`);
  const steps: string[] = [];
  const tryTo = async (name: CommandName, args: object): Promise<boolean> => {
    if (!twin.order(name, args as never).ok) return false;
    steps.push(`${name} ${JSON.stringify(args)}`);
    await act(() => until(link.send(name, args as never)));
    return true;
  };
  const give = async (name: CommandName, args: object) => {
    if (!(await tryTo(name, args))) throw new Error(`${name} was refused.`);
  };
  const giveAny = async () => {
    for (let tries = 0; tries < 50; tries += 1) {
      const order = ACTION_GENERATORS[
        dice.pick(dice.roll() < 0.5 ? HIGH_IMPACT_ACTIONS : RANDOM_ACTION_NAMES)
      ](twin, dice);
      if (order && (await tryTo(order.name, order.args))) return;
    }
  };
  const wait = async (ms = 1 + dice.below(dice.pick(WAITS))) => {
    steps.push(`wait ${ms} ms`);
    twin.runUntil(twin.world.now + ms);
    await act(() => advance(ms));
  };
  const idOf = (vm: string) => Object.values(twin.world.vms).find(({ name }) => name === vm)!.id;
  return { worker, twin, dice, steps, idOf, tryTo, give, giveAny, wait };
};

export type History = Awaited<ReturnType<typeof beginHistory>>;
