import { expect, it } from 'vitest';
import { gigabytesAsMB } from './form-row.tsx';

it.each([
  ['1600', 1_638_400],
  ['1600 GB', 1_638_400],
  ['1.5tb', 1_572_864],
  ['2048 MiB', 2_048],
  ['3 TB', null],
  ['5 kB', null],
  ['', null],
])('given the size "%s", then it is %s MiB', (text, sizeMB) => {
  expect(gigabytesAsMB(text, { min: 1_024, max: 2_097_152 })).toBe(sizeMB);
});
