import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Box } from '../../../console/view-models/layout/geometry.ts';
import { placesIn, type TankChange, type MemoryTank } from './memory-places.ts';

const GB = 1_024;
const TANK: MemoryTank = { rect: { x: 5, y: 7, w: 38, h: 32 }, ramMB: 32 * GB, keptMB: 2 * GB, minRow: 3.3 };
const TINY = 1e-6;

const arrives = (id: string, gigabytes: number): TankChange => ({
  arrives: { id, megabytes: gigabytes * GB },
});

const overlap = (a: Box, b: Box): boolean =>
  Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x) > TINY &&
  Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y) > TINY;

it('given any machines that fit into a host, then each has the area of its memory, inside the tank and apart from the others', async () => {
  const sizes = fc.array(fc.constantFrom<number>(0.25, 0.5, 1, 1.5, 2, 3, 4, 6, 8, 12), { maxLength: 30 });
  await fc.assert(
    fc.property(sizes, (all) => {
      const fit = all.filter((_, i) => all.slice(0, i + 1).reduce((a, b) => a + b) <= 30);
      const places = placesIn(
        TANK,
        fit.map((size, i) => arrives(String(i), size)),
      );
      const rects = fit.map((_, i) => places.get(String(i))!);
      expect(rects.map(({ w, h }) => Math.round((100 * w * h) / 38) / 100)).toEqual(fit);
      expect(
        rects.filter(
          ({ x, y, w, h }) => x < 5 - TINY || x + w > 43 + TINY || y < 7 - TINY || y + h > 37 + TINY,
        ),
      ).toEqual([]);
      expect(rects.filter((a, i) => rects.slice(0, i).some((b) => overlap(a, b)))).toEqual([]);
    }),
    { seed: 1, numRuns: 200 },
  );
});

it('given that machines leave and arrive, then the others keep their places', () => {
  const first = [arrives('a', 1), arrives('b', 4), arrives('c', 2)];
  const before = placesIn(TANK, first);
  const after = placesIn(TANK, [...first, { leaves: 'b' }, arrives('d', 8)]);
  expect([after.get('a'), after.get('c')]).toEqual([before.get('a'), before.get('c')]);
});
