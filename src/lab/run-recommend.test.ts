import { describe, expect, it } from 'vitest';
import { PRESETS } from '../domain/targets/targets.ts';
import { lab } from './lab.ts';
import { smallCase } from './testing/outside.ts';

const recommend = (options: string[], more = {}) => {
  const [out, err]: string[][] = [[], []];
  const code = lab(['recommend', 'small.json', ...options], {
    read: () => new TextEncoder().encode(JSON.stringify({ ...smallCase(), ...more })),
    write: () => {},
    out: (line) => void out.push(line),
    err: (line) => void err.push(line),
  });
  return { code, out, err };
};

type Line = { name: string; price: number; missed: string[]; recommended: boolean };

describe('the command recommend', () => {
  it('given a preset, then each design is a line, and the cheapest without a miss is recommended', () => {
    const { code, out } = recommend(['--targets', 'standard', '--format', 'ndjson'], {
      targets: PRESETS.basic.targets,
    });
    const lines = out.map((line) => JSON.parse(line) as Line).toSorted((a, b) => a.price - b.price);
    expect(code).toBe(0);
    expect(lines[0]).toMatchObject({ name: 'One host', missed: ['host', 'storage', 'patching'] });
    expect(lines.filter((it) => it.recommended)).toEqual([lines.find((it) => it.missed.length === 0)]);
  });

  it('given targets in the file that no design meets, then it says so, and exits with 1', () => {
    const { code, out } = recommend([], { targets: { ...PRESETS.standard.targets, hostMinutes: 0 } });
    expect([code, out[0]]).toEqual([1, 'No design survives a host failure without downtime.']);
  });

  it.each([
    [[], 'has no targets'],
    [['--targets', 'gold'], '--targets is gold'],
  ])('given %j, then it is refused', (options, reason) => {
    const { code, out, err } = recommend(options);
    expect([code, out]).toEqual([2, []]);
    expect(err[0]).toContain(reason);
  });
});
