import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { voters } from '../../store/selectors/clusters/voters.ts';
import { openDatacenter } from '../testing/datacenter.ts';
import { freeMemoryText, hostRowOf } from './host-rows.ts';

it.each(['three-nodes', 'cloud-witness', 'reference'] as const)(
  'given %s, when one host after the other loses power, then the label of each host has the vote of its dot',
  (name) => {
    const lab = openDatacenter(name);
    for (const { id } of Object.values(lab.engine.world.hosts)) {
      lab.inject({ kind: 'nodePowerLoss', host: id });
      lab.after(10 * MINUTE);
      const state = lab.state();
      const hosts = [...state.tables.hosts.values()];
      const dots = voters(lab.store).flatMap((cluster) => cluster.voters.filter(({ votes }) => votes));
      expect(hosts.filter((host) => hostRowOf(host, state).label.includes(', 1 vote'))).toEqual(
        hosts.filter(({ node }) => dots.some((dot) => dot.id === node)),
      );
    }
  },
);

it.each([
  [-5, '0 MB'],
  [552, '552 MB'],
  [4_064, '3.9 GB'],
  [4_096, '4 GB'],
  [31.9 * 1_024, '31 GB'],
])('given %d MB of free memory, then the picture says %s', (megabytes, text) => {
  expect(freeMemoryText(megabytes).replace(/\s/, ' ')).toBe(text);
});
