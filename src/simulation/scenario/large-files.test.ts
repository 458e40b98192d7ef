/** However much is wrong with a file, it is refused after its first problems. */
import { afterEach, expect, it, vi } from 'vitest';
import { LIMITS, MAX_PROBLEMS } from './limits.ts';
import { parseScenario, parseScenarioText } from './parse.ts';

afterEach(() => void vi.restoreAllMocks());

it('given 20,000 unknown fields, then the file is refused without being parsed', () => {
  const text = `{${Array.from({ length: 20_000 }, (_, i) => `"field${i}":0`).join()}}`;
  const parse = vi.spyOn(JSON, 'parse');
  const read = parseScenarioText(text);
  expect(parse).not.toHaveBeenCalled();
  expect(read).toMatchObject({
    problems: [{ reason: 'The file has more than 10,000 fields in its outer two levels.' }],
  });
});

it('given the most virtual machines, each with many problems, then the first problems are reported', () => {
  const vm = { name: 0, guest: 0, ramMB: '', vcpus: '', diskMB: '', luns: 0, on: 0, app: 0 };
  const read = parseScenario({ format: 'failover-lab/1', vms: Array.from({ length: LIMITS.vms }, () => vm) });
  expect(read).toMatchObject({ ok: false, problems: { length: MAX_PROBLEMS } });
});
