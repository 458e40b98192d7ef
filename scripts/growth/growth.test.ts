import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, it } from 'vitest';
import { COMPANY_EVENTS } from '../../src/testing/datacenters/company.ts';

const script = fileURLToPath(new URL('count-reads.ts', import.meta.url));
let counted: Record<string, number[]>;

beforeAll(() => {
  counted = JSON.parse(
    execFileSync(process.execPath, [script, '30', '300'], { encoding: 'utf8' }),
  ) as typeof counted;
});

it.each(Object.keys(COMPANY_EVENTS))(
  'given %s and ten times the machines, then it and its recovery read at most twelve times the records',
  (event) => {
    const [small, large] = counted[event];
    expect(small).toBeGreaterThan(10_000);
    expect(large / small).toBeLessThanOrEqual(12);
  },
);
