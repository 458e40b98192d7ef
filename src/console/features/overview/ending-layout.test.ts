import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sumOf } from '../../../lib/format/numbers.ts';
import { placedParts } from './ending-layout.ts';

it('given any parts, then each is as wide as its share, and the labels neither overlap nor leave the bar', async () => {
  const part = fc.record({
    label: fc.string({ minLength: 1, maxLength: 60 }),
    length: fc.constantFrom('3 s', '5 min', '1 h 29 min'),
    ms: fc.integer({ min: 1, max: 10_000_000 }),
  });
  const check = (parts: Parameters<typeof placedParts>[0], width: number) => {
    const placed = placedParts(parts, width);
    const [total, room] = [sumOf(parts, ({ ms }) => ms), width - 4 * parts.length + 2];
    let [x, reached] = [0, -0.001];
    for (const [i, { w, label }] of placed.entries()) {
      expect(w).toBeCloseTo(2 + (room * parts[i].ms) / total);
      expect(label ? x + label.x : Infinity).toBeGreaterThanOrEqual(reached);
      if (label) reached = x + label.x + label.w;
      x += w + 2;
    }
    expect(reached).toBeLessThanOrEqual(width + 0.001);
    const longest = Math.max(...parts.map(({ ms }) => ms));
    expect(placed[parts.findIndex(({ ms }) => ms === longest)].label).not.toBeNull();
  };
  await fc.assert(
    fc.property(fc.array(part, { minLength: 1, maxLength: 30 }), fc.integer({ min: 280, max: 2_000 }), check),
    { seed: 1 },
  );
});

it.each([808, 340])('given the first failover in a bar of %i px, then all its parts are named', (width) => {
  const parts = [
    { label: 'Detect', length: '7 s', ms: 7_000 },
    { label: 'Restart', length: '1 min 30 s', ms: 90_000 },
    { label: 'Reconnect to Order database', length: '1 min', ms: 60_000 },
  ];
  expect(placedParts(parts, width).map(({ label }) => label)).not.toContain(null);
});
