import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter } from '../testing/datacenter.ts';

it('given two nodes whose witness has failed, when the node with the vote is lost, then Why says that the rule is unsure', () => {
  const lab = openDatacenter('cloud-witness');
  lab.inject({ kind: 'cloudKeyChanged', cluster: 'cluster:1' });
  lab.after(5 * MINUTE);
  kill(lab.engine, 'HVNODE01');
  lab.after(6 * MINUTE);
  expect(lab.advice('vm:1').join(' ')).toContain('Unsure: no source confirms that two nodes');
});

it.each([
  ['low', true],
  ['high', false],
])(
  'given a role of %s priority, when its node is drained, then Why calls the rule unsure: %s',
  (priority, isUnsure) => {
    const { vms } = JSON.parse(readFileSync('public/datacenters/cloud-witness.json', 'utf8')) as {
      vms: object[];
    };
    const lab = openDatacenter('cloud-witness', { vms: vms.with(0, { ...vms[0], priority }) });
    accepted(lab.engine, 'evacuateNode', { host: 'host:1' });
    lab.after(10 * MINUTE);
    expect(lab.advice('vm:1').join(' ').includes('Unsure: no source confirms that a drain')).toBe(isUnsure);
  },
);
