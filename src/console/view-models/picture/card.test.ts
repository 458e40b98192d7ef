import { expect, it } from 'vitest';
import { openDatacenter } from '../testing/datacenter.ts';
import { cardOf } from './card.ts';

it('given ESX hosts, then their cards name a crash as VMware does', () => {
  const { tables } = openDatacenter('vmware-beside-hyper-v').state();
  const crashes = [...tables.hosts.values()].flatMap(({ id, esx }) =>
    esx ? cardOf(tables, id)!.entries.flatMap(({ label }) => (label.includes('screen') ? label : [])) : [],
  );
  expect(crashes).toEqual(Array.from({ length: 3 }, () => 'Purple diagnostic screen'));
});
