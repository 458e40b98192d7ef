import type { BadFile } from './bad-file.ts';
import type { Change } from './small-file.ts';

const COPY = {
  name: 'COPY',
  model: 'Copy',
  disks: 15,
  raid: 'RAID-5',
  writeMBs: 200,
  readMBs: 200,
  iops: 1_000,
  luns: [],
};

const replicated = (more: object, site = 'B'): Change[] => [
  ['sites', [{ name: 'A' }, { name: 'B' }, { name: 'C' }]],
  ['siteLinks', [{ name: 'Line', between: ['A', 'B'], mbits: 20, km: 50 }]],
  ...[0, 1, 2].map((i): Change => [`hosts[${i}].site`, 'A']),
  ['arrays[0].site', 'A'],
  ['arrays[0].replication', { to: 'COPY', kind: 'asynchronous', ...more }],
  ['arrays[1]', { ...COPY, site }],
];

const TO = 'arrays[0].replication.to';

export const BAD_REPLICATION: BadFile[] = [
  {
    given: 'a copy on an unknown array',
    changes: replicated({ to: 'NOWHERE' }),
    field: TO,
    says: 'There is no array with the name NOWHERE. Use a name that the file defines: MD3000i, COPY.',
  },
  {
    given: 'a copy in the same site',
    changes: replicated({}, 'A'),
    field: TO,
    says: 'MD3000i and COPY are not in two different sites. Give the arrays different values of "site".',
  },
  {
    given: 'a copy in a site without a link',
    changes: replicated({}, 'C'),
    field: TO,
    says: 'No link joins the sites A and C. Add one to "siteLinks".',
  },
  {
    given: 'an array in two replications',
    changes: [...replicated({}), ['arrays[1].replication', { to: 'MD3000i', kind: 'scheduled' }]],
    field: 'arrays[1].replication.to',
    says: 'COPY already takes part in another replication. Use a separate pair of arrays for each replication.',
  },
  {
    given: 'a replicated witness disk',
    changes: replicated({ luns: ['Witness'] }),
    field: 'arrays[0].replication.luns[0]',
    says: 'Witness is a witness disk, which is never replicated. Remove this entry.',
  },
  {
    given: 'a copy of half of a virtual machine',
    changes: [
      ...replicated({ luns: ['LUN1'] }),
      ['arrays[0].luns[3].sizeMB', 61_440],
      ['vms[0].luns', ['LUN1', 'Tiny']],
    ],
    field: 'arrays[0].replication.luns',
    says: 'SQL01 could not start from the copy, which lacks Tiny. Add Tiny to this list.',
  },
];
