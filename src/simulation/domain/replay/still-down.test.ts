import { expect, it } from 'vitest';
import { otherwiseText } from './still-down.ts';

it.each([
  [[0, 0], /^they are never down$/],
  [[5_000, 9_000], /^they are back after at most 9\ss/],
  [[0, 9_000], /^they are available after at most 9\ss/],
])('given the downtimes %o, then only machines that all stopped are said to be back', (downtimes, text) => {
  expect(otherwiseText(downtimes)).toMatch(text);
});
