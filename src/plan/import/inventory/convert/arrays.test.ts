/** The number of arrays is read, or it is an assumption that can be changed. */
import { expect, it } from 'vitest';
import { read } from '../forms/testing/read.ts';
import { SUGGESTED } from '../review.ts';
import { convert } from './convert.ts';

const ADDRESSES = ['naa.600a0b80001111', 'naa.624a9370002222', 'naa.60060160003333'];
const linesOf = (headings: string, rowOf: (i: number) => string) =>
  [headings, ...[0, 1, 2].map(rowOf)].join('\n');

type Site = { clusters: 1 | 3; hasAddresses: boolean; hasVendors?: true };

/** Three hosts, each with a machine on a datastore of its own. */
const inventoryOf = ({ clusters, hasAddresses, hasVendors }: Site) =>
  read(
    linesOf(
      'VM,Powerstate,Template,CPUs,Memory,Path,Cluster,Host',
      (i) => `vm${i},poweredOn,False,2,4096,[ds${i}] a/a.vmx,c${i % clusters},h${i}`,
    ),
    linesOf(
      'Name,Type,Capacity MiB,# Hosts,Address',
      (i) => `ds${i},VMFS,1000000,3,${hasAddresses ? ADDRESSES[i] : ''}`,
    ),
    linesOf(
      'Host,Datastore,Path 1 state,Vendor,Model',
      (i) => `h${i},ds${i},active,${hasVendors ? `V${i},M` : ','}`,
    ),
  );

it.each<[Site, assumed: number, answers: Record<string, number>]>([
  [{ clusters: 1, hasAddresses: true }, 1, { clusters: 1, addresses: 3 }],
  [{ clusters: 1, hasAddresses: false }, 1, {}],
  [{ clusters: 1, hasAddresses: true, hasVendors: true }, 3, {}],
  [{ clusters: 3, hasAddresses: true }, 3, { clusters: 3, one: 1 }],
  [{ clusters: 3, hasAddresses: false }, 3, { clusters: 3, one: 1 }],
])(
  'given three datastores with %j, then they are on %i arrays, and the answers give %j',
  async (site, assumed, wanted) => {
    const inventory = await inventoryOf(site);
    const { file, review } = convert(inventory, SUGGESTED);
    expect(file).toHaveProperty('arrays.length', assumed);
    const question = review.questions.find(({ key }) => key === 'arrays');
    expect(question && 'options' in question ? question.options.map(([key]) => key) : []).toEqual(
      Object.keys(wanted),
    );
    for (const [arrays, count] of Object.entries(wanted))
      expect(convert(inventory, { ...SUGGESTED, answers: { arrays } }).file).toHaveProperty(
        'arrays.length',
        count,
      );
  },
);
