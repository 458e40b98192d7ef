import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { comesBefore, isQueueEmpty, newQueue, pending, pop, push, type TieBreaker } from './queue.ts';
import type { QueueEntry } from './world.ts';

/** Few instants, classes and numbers, so that many entries differ in the last of them only. */
const entry = fc.record({
  at: fc.nat(5),
  class: fc.constantFrom<QueueEntry['class'][]>(5, 6, 7),
  node: fc.nat(2),
  group: fc.nat(2),
});
/** What is put down, and how many are taken after it. */
const turns = fc.array(fc.tuple(entry, fc.nat(2)), { maxLength: 200 });

const placed: TieBreaker = () => undefined;

it('pending entries come in the full order, whenever they were put down', async () => {
  await fc.assert(
    fc.property(turns, (all) => {
      const queue = newQueue();
      const left: QueueEntry[] = [];
      const takeOne = () => {
        left.sort((a, b) => (comesBefore(a, b, placed) ? -1 : 1));
        expect(pop(queue, placed)).toBe(left.shift());
      };
      all.forEach(([of, taken], seq) => {
        const entry: QueueEntry = { ...of, seq, rule: 'test', ids: {}, cause: 0, owner: null };
        push(queue, entry);
        left.push(entry);
        for (let i = 0; i < taken && left.length > 0; i += 1) takeOne();
        expect(new Set(pending(queue))).toEqual(new Set(left));
      });
      while (left.length > 0) takeOne();
      expect(isQueueEmpty(queue)).toBe(true);
    }),
  );
});
