/** Orders of a datacenter file that the datacenter says no to: with the field, the reason and the next step, and for nothing. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ACTION_NAMES } from '../../simulation/domain/actions.ts';
import { REFUSALS } from '../../simulation/domain/refusals.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import { parseDuration } from '../../simulation/scenario/schema/duration.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { changed } from '../../simulation/scenario/testing/small-file.ts';
import { runCase } from '../../simulation/replay/conditions/run-case.ts';
import { REFUSED_OF_CLUSTERS } from './refused/clusters.ts';
import { REFUSED_OF_DATA_PROTECTION } from './refused/data-protection.ts';
import { REFUSED_OF_DISASTERS } from './refused/disasters.ts';
import { REFUSED_FAULTS } from './refused/faults.ts';
import { refusedFile } from './refused/file.ts';
import { REFUSED_OF_INFRASTRUCTURE } from './refused/infrastructure.ts';
import { REFUSED_SITES } from './refused/sites.ts';
import { REFUSED_OF_LIFECYCLE } from './refused/lifecycle.ts';
import { REFUSED_OF_LATER_MACHINES } from './refused/later-machines.ts';
import { REFUSED_OF_STORAGE } from './refused/luns.ts';
import { REFUSED_OF_MACHINES } from './refused/machines.ts';
import { REFUSED_OF_PLACEMENT } from './refused/placement.ts';
import { REFUSED_OF_ROLES } from './refused/roles.ts';
import { REFUSED_OF_PROVISIONING } from './refused/provisioning.ts';
import type { FileAction, RefusedActionCase } from './refused/row.ts';
import { REFUSED_OF_SERVICES } from './refused/services.ts';
import { REFUSED_OF_CUSTOMERS } from './refused/customers.ts';
import { REFUSED_OF_MONEY } from './refused/money.ts';
import { REFUSED_UPDATES } from './refused/updates.ts';
import { REFUSED_TIPS } from './refused/pro.ts';
import { REFUSED_OF_VMWARE } from './refused/vmware.ts';
import { REFUSED_OF_POOLS } from './refused/pools.ts';
import { REFUSED_OF_REPLICAS } from './refused/replicas.ts';
import { REFUSED_UPGRADES } from './refused/upgrades.ts';
import { once } from '../once.ts';

const REFUSED = [
  ...REFUSED_OF_MACHINES,
  ...REFUSED_OF_LIFECYCLE,
  ...REFUSED_OF_LATER_MACHINES,
  ...REFUSED_OF_CLUSTERS,
  ...REFUSED_OF_STORAGE,
  ...REFUSED_OF_POOLS,
  ...REFUSED_OF_DATA_PROTECTION,
  ...REFUSED_OF_DISASTERS,
  ...REFUSED_OF_REPLICAS,
  ...REFUSED_OF_INFRASTRUCTURE,
  ...REFUSED_SITES,
  ...REFUSED_OF_SERVICES,
  ...REFUSED_OF_MONEY,
  ...REFUSED_OF_CUSTOMERS,
  ...REFUSED_UPDATES,
  ...REFUSED_UPGRADES,
  ...REFUSED_TIPS,
  ...REFUSED_OF_VMWARE,
  ...REFUSED_FAULTS,
  ...REFUSED_OF_PLACEMENT,
  ...REFUSED_OF_ROLES,
  ...REFUSED_OF_PROVISIONING,
];

const timed = (orders: readonly FileAction[], at: string): FileAction[] =>
  orders.map((order) => ({ at, ...order }));

/** The run up to the order, and what is given in it. */
const scenarioOf = ({ changes, before, order, pastReader }: RefusedActionCase): Scenario => {
  const [last] = timed([order], '1m');
  const inFile = pastReader ? [] : [last];
  const orders = [...timed(before, '1s'), ...inFile];
  const read = parseScenario(changed(refusedFile(), ...changes, ['orders', orders], ['until', last!.at]));
  if (!read.ok) throw new Error(read.problems.map(({ field, reason }) => `${field}: ${reason}`).join('\n'));
  const given = { ...last, at: parseDuration(String(last!.at))! } as unknown as TimedAction;
  return pastReader ? { ...read.scenario, orders: [...read.scenario.orders, given] } : read.scenario;
};

/** Many rows begin alike. */
const runWithoutLast = (scenario: Scenario) => {
  const shorter = { ...scenario, orders: scenario.orders.slice(0, -1) };
  return once(`run ${JSON.stringify(shorter)}`, () => {
    const { lines, hash } = runCase(shorter);
    return { lines, hash };
  });
};

const SCENARIOS = new URL('../../../scenarios/', import.meta.url);
const inScenarios = readdirSync(SCENARIOS).flatMap((name) =>
  [...readFileSync(new URL(`${name}/case.json`, SCENARIOS), 'utf8').matchAll(/"refused": "([\w-]+)"/g)].map(
    ([, code]) => code,
  ),
);

describe('an action that is refused', () => {
  it.each(REFUSED)(
    'given $given, when it runs $order.do, then the refusal says $says, and nothing happens',
    (row) => {
      const scenario = scenarioOf(row);
      const { lines, hash, wrong } = runCase(scenario);
      const without = runWithoutLast(scenario);
      const refusals = lines.filter(({ data }) => data.refused !== undefined);
      expect(refusals.map(({ data }) => `${String(data.refused)} ${String(data.field)}`)).toEqual([row.says]);
      const { reason, next } = refusals[0]!.data;
      // There is no next step where nothing has to be done.
      for (const sentence of next === '' ? [reason] : [reason, next])
        expect(sentence).toMatch(/^[A-Z0-9](?!.*(undefined|NaN|\[object))[^{}?]{5,}\.$/);
      // As in the same run without it (I-26).
      expect(hash).toBe(without.hash);
      expect(lines.filter((line) => line !== refusals[0])).toEqual(without.lines);
      expect(wrong).toEqual([]);
    },
  );

  it('given the refusals that there are, then each is heard by a line of the tables, or in a scenario', () => {
    const heard = new Set([...REFUSED.map(({ says }) => says.split(' ')[0]), ...inScenarios]);
    expect(Object.keys(REFUSALS).filter((code) => !heard.has(code))).toEqual([]);
  });

  it('given the actions that a file can contain, then each is refused in a line of the tables', () => {
    const given = new Set(REFUSED.map(({ order }) => order.do));
    expect(ACTION_NAMES.filter((name) => !given.has(name))).toEqual([]);
  });
});
