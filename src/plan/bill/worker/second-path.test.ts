import { expect, it } from 'vitest';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { hostRows, machineRows, sheetOf, WIRING } from '../../options/worker/testing/exports.ts';
import { designsIn, lineIn } from '../../options/worker/testing/tables.ts';

/** Two paths to the controllers of the array, both through one adapter. */
const PATHS = ['h0', 'h1'].map((Host) => ({
  Host,
  Datastore: 'gold',
  'Path 1': 'vmhba2:C0:T0:L1',
  'Path 1 state': 'active',
  'Path 2': 'vmhba2:C0:T1:L1',
  'Path 2 state': 'standby',
}));

const networkItemsWith = async (switches: string) => {
  const { scenario } = await designOf(
    [
      machineRows(6, 2, { Path: '[gold] a/a.vmx' }),
      hostRows(2),
      [{ Name: 'Main', 'HA enabled': 'True' }],
      PATHS,
    ].map(sheetOf),
    { ...WIRING, switches },
  );
  const fixed = designsIn(scenario, true).filter(
    ({ setup }) =>
      JSON.stringify(setup.applied ?? []).includes('one-path') && setup.vms.every(({ replica }) => !replica),
  );
  return fixed.map(({ bill }) => lineIn(bill, 'network')!);
};

it('given two hosts with one storage adapter each, then a second path costs two adapters of $250', async () => {
  expect(new Set((await networkItemsWith('two')).map(({ now }) => now))).toEqual(new Set([2 * 250]));
});

it('given one switch for each purpose, then a second path also needs a storage switch', async () => {
  const [{ label }] = await networkItemsWith('one');
  expect(label).toMatch(/^1\sstorage switch/);
});
