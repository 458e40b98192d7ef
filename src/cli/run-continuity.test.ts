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
  expect([code, out.slice(0, 24)]).toEqual([1, cells]);
  expect(out[22]).toBe(
    '{"kind":"cell","service":"Files","failure":"ransomware","downtimeMs":null,"lostWorkMs":null}',
  );
  expect(JSON.parse(out[24])).toMatchObject({ kind: 'purchase', purchase: 'cloud', price: 1_596 });
});

it('given a way back within every target, then the text says so, and the exit code is 0', () => {
  const [{ setup }] = wholesaler().purchases;
  const services = setup.services!.map((it) => ({ ...it, downtimeMinutes: 20_160, disasterMinutes: 20_160 }));
  const { code, out } = run({ ...setup, services });
  expect(code).toBe(0);
  expect(out.join('\n')).toMatch(/^Every service comes back from all six failures/m);
  expect(out).toContainEqual(
    expect.stringMatching(/half to three times as long \(2 days to 17 days\).*5 days earlier/),
  );
  const times = out.flatMap((line) => (line.startsWith('Files') ? line.split(/ {2,}/)[1] : []));
  expect(times.slice(3, 5)).toEqual(['~2.2 days, loses 24 h', expect.stringMatching(/^~11\.2 days/)]);
});

it('given no services, or an option of another command, then it says what to change', () => {
  expect(run(productDatacenter('bare-hosts'))).toMatchObject({
    code: 2,
    out: [],
    err: [expect.stringContaining('has no services')],
  });
  expect(() => run(WHOLESALER, '--until', '1h')).toThrow('Remove --until');
});
