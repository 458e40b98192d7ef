/** How the contract reads: forms and the API document take their texts from here. */
import { describe, expect, it } from 'vitest';
import { UNCLEAR } from '../../simulation/domain/testing/unclear.ts';
import type { Operation } from './operation.ts';
import { OPERATIONS } from './operations.ts';
import { z } from './schema.ts';

/** Every title, description and label of a choice in a schema, at any depth. */
const textsIn = (schema: unknown): string[] => {
  if (typeof schema !== 'object' || schema === null) return [];
  return Object.entries(schema).flatMap(([key, value]) => {
    if ((key === 'title' || key === 'description') && typeof value === 'string') return [value];
    return key === 'x-words' ? Object.values(value as Record<string, string>) : textsIn(value);
  });
};

const textsOf = ({ summary, params, query, body, answer }: Operation): string[] => [
  summary,
  ...[params, query, body, answer.schema].flatMap((part) =>
    part === null ? [] : textsIn(z.toJSONSchema(part, { io: 'input', unrepresentable: 'any' })),
  ),
];

describe('the texts of every operation', () => {
  it.each(Object.entries(OPERATIONS) as [string, Operation][])(
    '%s reads as plain English',
    (_, operation) => {
      const texts = textsOf(operation);
      expect(texts.filter((text) => UNCLEAR.test(text))).toEqual([]);
      expect(operation.summary).toMatch(/^[A-Z]/);
    },
  );

  it('given an operation that changes something, then its form has a short title for the button', () => {
    const titles = (Object.values(OPERATIONS) as Operation[])
      .filter(({ method }) => method !== 'GET')
      .map(({ summary }) => summary.split(': ')[0]);
    expect(titles.filter((title) => title.length > 40 || /^(Carry out|OK|Submit)$/.test(title))).toEqual([]);
  });
});
