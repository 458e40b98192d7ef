/** No wire of the stage crosses a label. `unit:thorough` takes every story, and every sample with every fault. */
import { expect, it } from 'vitest';
import { FAULT_KINDS } from '../../../simulation/domain/faults.ts';
import { eachNth, IS_THOROUGH } from '../../../testing/sample-size.ts';
import { STORIES } from '../../story/catalog.ts';
import { crossingsIn } from '../testing/crossings.ts';
import { sampleDrawings, SAMPLES, storyDrawings, type ShownDrawing } from '../testing/stage-table.ts';

const crossingsAmong = (all: Iterable<ShownDrawing>): string[] => {
  const found = Array.from(all, ({ when, drawing }) => crossingsIn(drawing).map((one) => `${when}: ${one}`));
  return found.length === 0 ? ['nothing was drawn'] : [...new Set(found.flat())];
};

it.each(eachNth(7, STORIES))('given $title, then no wire crosses a label in any beat or answer', ({ id }) => {
  expect(crossingsAmong(storyDrawings(id))).toEqual([]);
});

it.each(IS_THOROUGH ? SAMPLES : ['reference', 'wholesaler'])(
  'given %s with failures, disasters and migrations, then no wire crosses a label',
  (name) => {
    const drawings = sampleDrawings(name, IS_THOROUGH ? FAULT_KINDS : ['nodePowerLoss', 'siteDestroyed']);
    expect(crossingsAmong(drawings)).toEqual([]);
  },
);
