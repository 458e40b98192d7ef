import { expect, it } from 'vitest';
import { cellsIn } from '../plan/risks/model/table/columns.ts';
import { tableOf } from '../plan/risks/worker/table/testing/tables.ts';
import type { Scenario } from '../simulation/domain/scenario.ts';
import { toFile } from '../simulation/scenario/to-file.ts';
import { productDatacenter } from '../testing/datacenters/product-datacenters.ts';
import { once } from '../testing/once.ts';
import { readArguments } from './arguments.ts';
import { runContinuity } from './run-continuity.ts';

const WHOLESALER = productDatacenter('wholesaler');
const wholesaler = () => once('continuity wholesaler.json', () => tableOf(WHOLESALER));

const run = (scenario: Scenario, ...options: string[]) => {
  const read = readArguments(['continuity', 'own.json', ...options]);
  if (!read.ok) throw new Error(read.reason);
  const [out, err]: string[][] = [[], []];
  const code = runContinuity(read.value, {
    read: () => new TextEncoder().encode(JSON.stringify(toFile(scenario))),
    write: () => {},
    out: (line) => void out.push(line),
    err: (line) => void err.push(line),
  });
  return { code, out, err };
};

it('given missed targets, when ndjson is asked for, then each cell is a line as on the screen, and the exit code is 1', () => {
  const { code, out } = run(WHOLESALER, '--format', 'ndjson');
  const cells = cellsIn(wholesaler()).map(({ service, failure, downtimeMs, lostWorkMs }) =>
    JSON.stringify({ kind: 'cell', service, failure, downtimeMs, lostWorkMs }),
  );
  expect([code, out.slice(0, 12)]).toEqual([1, cells]);
  expect(out[11]).toBe(
    '{"kind":"cell","service":"Files","failure":"ransomware","downtimeMs":null,"lostWorkMs":null}',
  );
  expect(JSON.parse(out[12])).toMatchObject({ kind: 'purchase', purchase: 'cloud', price: 1_594 });
});

it('given a way back within every target, then the text says so, and the exit code is 0', () => {
  const [{ setup }] = wholesaler().purchases;
  const services = setup.services!.map((it) => ({ ...it, downtimeMinutes: 20_160 }));
  const { code, out } = run({ ...setup, services });
  expect([code, out[0]]).toEqual([0, 'Every service meets its targets in all four failures.']);
  expect(out).toContainEqual(
    expect.stringMatching(/half to three times as long \(2 days to 16 days\).*5 days earlier/),
  );
  expect(out.find((line) => line.startsWith('Files'))).toMatch(
    /^Files +14 days +6 min +~2 days 6 h, loses 24 h +~11 days 4 h/,
  );
});

it('given no services, or an option of another command, then it says what to change', () => {
  expect(run(productDatacenter('bare-hosts'))).toMatchObject({
    code: 2,
    out: [],
    err: [expect.stringContaining('has no services')],
  });
  expect(() => run(WHOLESALER, '--until', '1h')).toThrow('Remove --until');
});
