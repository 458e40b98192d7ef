/** Reads a setup back as a file, without the timed actions and expectations that no longer fit it. */
import { changesSetup } from '../../domain/actions/changes-setup.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import { parseScenario, type ParsedScenario } from '../../scenario/parse.ts';
import { toFile } from '../../scenario/to-file.ts';

const SCRIPT = /^(orders|expect|randomFaults)\[(\d+)\]/;

type IsDropped = (list: 'orders' | 'expect' | 'randomFaults', position: number) => boolean;

const without = (file: Scenario, isDropped: IsDropped): Scenario => {
  const positions = file.orders.flatMap((_, i) => (isDropped('orders', i) ? [] : i));
  const moved = new Map(positions.map((before, after) => [before, after]));
  return {
    ...file,
    orders: positions.map((i) => file.orders[i]),
    randomFaults: file.randomFaults.filter((_, i) => !isDropped('randomFaults', i)),
    // An expected refusal names its action by position.
    expect: file.expect.flatMap((it, i) => {
      if (isDropped('expect', i)) return [];
      if (!('order' in it) || it.order === undefined) return it;
      return moved.has(it.order) ? { ...it, order: moved.get(it.order)! } : [];
    }),
  };
};

/** The setup has the result of these actions, and would get it twice if they ran again. */
export const withoutDoneChanges = (file: Scenario, now: SimMs): Scenario =>
  without(
    file,
    (list, i) => list === 'orders' && file.orders[i].at <= now && changesSetup(file.orders[i].do),
  );

export const checked = (setup: Scenario): ParsedScenario => {
  const read = parseScenario(toFile(setup));
  if (read.ok) return read;
  const refused = new Set(read.problems.flatMap(({ field }) => SCRIPT.exec(field)?.[0] ?? []));
  return refused.size > 0 ? checked(without(setup, (list, i) => refused.has(`${list}[${i}]`))) : read;
};

/** Throws if the checks have refused a setting, because that is a bug. */
export const scenarioOf = (read: ParsedScenario): Scenario => {
  if (read.ok) return read.scenario;
  const [{ field, reason }] = read.problems;
  throw new Error(`The setup cannot be written as a datacenter file because of ${field}: ${reason}`);
};
