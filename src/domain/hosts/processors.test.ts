import { expect, it } from 'vitest';
import { offersAllOf } from './processors.ts';

const intel = (family: string) => ({ vendor: 'Intel', family }) as const;
const amd = (family: string) => ({ vendor: 'AMD', family }) as const;

it.each([
  ['the same family', intel('Xeon 5400'), intel('Xeon 5400'), true],
  ['a newer one', intel('Xeon 5300'), intel('Xeon 5500'), true],
  ['an older one', intel('Xeon 5500'), intel('Xeon 5300'), false],
  ['one of the same generation for other sockets', intel('Xeon 7400'), intel('Xeon 5400'), true],
  ['an older one, both by the number of a model', intel('Intel Xeon X5670'), intel('Xeon E5520'), false],
  [
    'one that is a generation newer than any with four digits',
    intel('Xeon 5600'),
    intel('Xeon E5-2600'),
    true,
  ],
  ['an older Opteron', amd('Opteron 8300'), amd('Opteron 8200'), false],
  ['another vendor', intel('Xeon 5300'), amd('Opteron 6200'), false],
  ['a family that is in no table', intel('Xeon 5500'), intel('Xeon'), true],
  ['from a family that is in no table', intel('Xeon'), intel('Xeon 5300'), true],
])('given a machine that goes to %s, then its instructions are there or not', (_, before, there, offered) => {
  expect(offersAllOf(there, before)).toBe(offered);
});
