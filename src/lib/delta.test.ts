import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { deltaOf, withDelta } from './delta.ts';

const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

/** Few keys and short lists, so that two values often have the same shape. */
const { value: json } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(null, 0, 1, '', 'a', false),
    fc.array(tie('value'), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom('a', '0', 'length'), tie('value'), { noNullPrototype: true }),
  ),
}));

it('given any two values, when their stored delta is applied to the first, then it gives the second', async () => {
  await fc.assert(
    fc.property(json, json, (from, to) => {
      expect(withDelta(from, asJson(deltaOf(from, to) ?? null))).toEqual(to);
      expect(deltaOf(to, asJson(to))).toBeUndefined();
    }),
    { numRuns: 500 },
  );
});

it('given a change deep in a list, then the delta has nothing else', () => {
  const from = { name: 'a', vms: [{ on: 'HV1' }, { on: 'HV1', off: true }] };
  expect(deltaOf(from, { ...from, vms: [{ on: 'HV1' }, { on: 'HV2' }] })).toEqual({
    vms: { 1: { on: ['HV2'], off: [] } },
  });
});
