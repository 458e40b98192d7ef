/** Every number of a datacenter file and of a request: whichever half of its rule is broken, the whole rule is said. */
import { expect, it } from 'vitest';
import { OPERATIONS } from '../../src/api/contract/operations.ts';
import { z } from '../../src/api/contract/schema.ts';
import { GUESTS } from '../../src/simulation/domain/machines/guests.ts';
import { datacenterFile } from '../../src/simulation/scenario/schema/file-schema.ts';
import { readPart } from '../http/validation.ts';

type Numbered = readonly [place: string, schema: z.ZodNumber];

const partsOf = (schema: z.core.$ZodType): [name: string, part: z.core.$ZodType][] => {
  if (schema instanceof z.ZodObject) return Object.entries(schema.shape as Record<string, z.core.$ZodType>);
  if (schema instanceof z.ZodUnion) return schema.options.map((option, i) => [String(i), option]);
  if (schema instanceof z.ZodArray) return [['each', schema.element]];
  if (schema instanceof z.ZodPipe)
    return [
      ['in', schema.in],
      ['out', schema.out],
    ];
  return 'unwrap' in schema ? [['', (schema as z.ZodOptional).unwrap()]] : [];
};

const numbersIn = (place: string, schema: z.core.$ZodType): Numbered[] =>
  schema instanceof z.ZodNumber
    ? [[place, schema]]
    : partsOf(schema).flatMap(([name, part]) => numbersIn(name === '' ? place : `${place}.${name}`, part));

const IN_REQUESTS = Object.entries(OPERATIONS).flatMap(([name, { body }]) =>
  body === null ? [] : numbersIn(name, body),
);

const written = (amount: number | null) => amount!.toLocaleString('en-US', { maximumFractionDigits: 3 });

const rangeOf = ({ minValue, maxValue }: z.ZodNumber): string =>
  maxValue === Number.MAX_SAFE_INTEGER
    ? `${written(minValue)} or more`
    : `from ${written(minValue)} to ${written(maxValue)}`;

it.each([...numbersIn('file', datacenterFile), ...IN_REQUESTS])(
  'given a wrong number at %s, when it is read, then its whole range is said',
  (_, schema) => {
    for (const value of [schema.minValue! - 1, schema.maxValue! * 2, Infinity, '1024', null, undefined]) {
      expect(() => readPart(schema, { name: 'body', value, known: null })).toThrow(rangeOf(schema));
    }
  },
);

it('given the schemas, then the test above has found their numbers', () => {
  expect(numbersIn('file', datacenterFile).length).toBeGreaterThan(50);
  expect(IN_REQUESTS.length).toBeGreaterThan(20);
});

it('given the guest with the most processors, then every request and file can give it all of them', () => {
  const maxCount = Math.max(...Object.values(GUESTS).map(({ maxVcpus }) => maxVcpus));
  const counts = [...numbersIn('file', datacenterFile), ...IN_REQUESTS].filter(([place]) =>
    place.endsWith('.vcpus'),
  );
  expect(counts.map(([place]) => place)).toContain('configureVm.vcpus');
  expect(counts.filter(([, { maxValue }]) => maxValue! < maxCount).map(([place]) => place)).toEqual([]);
});
