import { expect, it } from 'vitest';
import { accepted, hostNamed, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter } from '../../view-models/testing/datacenter.ts';
import { relatedObjects } from './related.ts';

it('given a LUN that changes hands, then it has a host at every moment', () => {
  const lab = openDatacenter('two-node');
  const vm = vmNamed(lab.engine, 'FILE01');
  const [lun] = lab.engine.world.vms[vm].luns;
  accepted(lab.engine, 'quickMigrate', { vm, to: hostNamed(lab.engine, 'NODE2') });
  const hosts = new Set<string | undefined>();
  for (let ms = 0; ms < 60_000; ms += 100) {
    lab.after(100);
    hosts.add(relatedObjects(lab.state().tables, lun).get('host'));
  }
  expect([...hosts]).toEqual(['NODE1', 'NODE2'].map((name) => hostNamed(lab.engine, name)));
});
