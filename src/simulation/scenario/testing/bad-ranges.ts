import type { BadFile } from './bad-file.ts';

const ramMB = (given: string, value: unknown, shown: string, quotes = ''): BadFile => ({
  given: `memory of ${given}`,
  changes: [['vms[0].ramMB', value]],
  field: 'vms[0].ramMB',
  says: `The value is ${shown}. A whole number of MB from 32 to 251,658,240${quotes} is needed.`,
});

/** Each message states the whole range, whichever bound was violated. */
export const BAD_RANGES: BadFile[] = [
  ramMB('less than nothing', -1, '-1'),
  ramMB('nothing', 0, '0'),
  ramMB('half a megabyte', 512.5, '512.5'),
  ramMB('more than there can be', 251_658_241, '251658241'),
  ramMB('more digits than can be read', Infinity, 'a number that is too large'),
  ramMB('null', null, 'null'),
  ramMB('true', true, 'true'),
  ramMB('a number in quotes', '1024', '"1024"', ', without quotes'),
  ramMB('a number with its unit', '1 GB', '"1 GB"'),
  ramMB('a list', [1_024], 'a list with 1 entry'),
  {
    given: 'a job with the number 0',
    changes: [['orders[0]', { at: '1s', do: 'cancelJob', job: 0 }]],
    field: 'orders[0].job',
    says: 'The value is 0. A whole number of 1 or more is needed.',
  },
  {
    given: 'more networks than there can be',
    changes: [['networks', Array.from({ length: 33 }, () => ({}))]],
    field: 'networks',
    says: 'The value is a list with 33 entries. A list of at most 32 entries is needed.',
  },
  {
    given: 'writing of nothing',
    changes: [['arrays[0].writeMBs', 0]],
    field: 'arrays[0].writeMBs',
    says: 'The value is 0. A number of MB/s from 1 to 100,000 is needed.',
  },
  {
    given: 'too many random faults a year',
    changes: [['randomFaults', [{ fault: 'guestHang', perYear: 1e6, repair: '1h' }]]],
    field: 'randomFaults[0].perYear',
    says: 'The value is 1000000. A number of times a year from 0.001 to 100,000 is needed.',
  },
];
