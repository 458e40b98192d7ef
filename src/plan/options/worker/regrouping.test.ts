import { expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { amountOf } from '../model/bill-items.ts';
import { evidenceAfter } from '../model/platforms.ts';
import { recommend, type DesignColumn } from '../model/recommend.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { alsoTestedLines } from '../model/remaining.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { csv, designOf } from '../../risks/worker/testing/inventories.ts';
import { pricedIn, playedIn } from './testing/tables.ts';
import { orderIn, proposalFor } from './testing/exports.ts';
import { eachNth, IS_THOROUGH } from '../../../testing/sample-size.ts';

type Estate = { place: string; size: number; type: string };

/** Two nodes of 128 GB with a machine of 40 GB each, and a single host of 64 GB with two machines on its own disks. */
const importOf = async ({ place, size, type }: Estate) => {
  const { scenario } = await designOf([
    csv(
      ['VM', 'Powerstate', 'CPUs', 'Memory', 'Provisioned MiB', 'Path', 'Cluster', 'Host'],
      ...['a', 'b'].flatMap((host) => [
        [`on-${host}`, 'poweredOn', 2, 40_960, 102_400, '[shared] x.vmx', 'Main', host],
        [`lone-${host}`, 'poweredOn', 2, 1_024 * size, 102_400, '[own] x.vmx', '', 'solo'],
      ]),
    ),
    csv(
      ['Host', 'Datacenter', 'Cluster', '# CPU', '# Cores', '# Memory', 'CPU usage %'],
      ...['a', 'b'].map((host) => [host, 'Office', 'Main', 1, 16, 131_072, 20]),
      ['solo', place, '', 1, 8, 65_536, 20],
    ),
    csv(
      ['Name', 'Type', 'Capacity MiB', 'Accessible', '# Hosts', 'Hosts'],
      ['shared', type, 2_097_152, 'True', 2, 'a, b'],
      ['own', 'VMFS', 2_097_152, 'True', 1, 'solo'],
    ),
  ]);
  return scenario;
};

const proposalOf = async (estate: Estate) => {
  const result = await proposalFor(await importOf(estate));
  for (const { now, perYear, items } of result.all.flatMap(({ bill }) => bill.lines))
    expect(sumOf(items, amountOf)).toBeCloseTo(now + perYear, -1);
  return result;
};

const hostsIn = ({ design }: DesignColumn) =>
  design.clusters!.map(({ hosts }) => hosts.map(({ ramGB }) => ramGB));

const BESIDE_CLUSTER = [
  { size: 8, type: 'VMFS', ramGB: 128 },
  { size: 20, type: 'vsan', ramGB: 192 },
  { size: 40, type: 'VMFS', ramGB: 256 },
];

it.each(BESIDE_CLUSTER)(
  'given two machines of $size GB beside a cluster on $type, then they move into it, and its nodes have $ramGB GB',
  async ({ ramGB, ...estate }) => {
    const result = await proposalOf({ ...estate, place: 'Office' });
    const best = result.recommended!;
    expect(hostsIn(best)).toEqual([[ramGB, ramGB], []]);
    // 20 % of 40 cores, on the 16 that are left.
    expect(best.design.clusters![0].margin!.processors.share).toBeCloseTo(0.5);
    expect(best.bill.lines.find(({ key }) => key === 'storage')!.now).toBeGreaterThan(0);
    expect(orderIn(result)).toContain('Change: the machines of solo moved into Main');

    const { scenario } = best.design.source as { scenario: Scenario };
    const opened = pricedIn(scenario).designs[best.key === 'stay' ? 1 : 0];
    expect(opened.bills.owned.perYear).toBe(best.bill.perYear);
  },
);

it.each(eachNth(3, BESIDE_CLUSTER))(
  'given two machines of $size GB beside a cluster on $type, then Risks and the paper name a cluster for their host',
  async (estate) => {
    const table = playedIn(
      await importOf({ ...estate, place: 'Office' }),
      ({ shape }) => IS_THOROUGH || shape.sites === 1,
    );
    const result = recommend(table, { targets: PRESETS.standard.targets, alreadyOwned: true });
    expect(alsoTestedLines(result.recommended!, result).join()).toContain('Clustering our hardware');
  },
);

it('given a single host in another datacenter, then it gets a partner there, and the cluster stays as it is', async () => {
  const [stay, move] = (await proposalOf({ size: 8, type: 'VMFS', place: 'Branch' })).columns;
  for (const one of [stay, move])
    expect([one.missed, hostsIn(one)]).toEqual([
      [],
      [
        [128, 128],
        [64, 64],
      ],
    ]);
  expect(stay.bill.lines.find(({ key }) => key === 'subscription')!.perYear).toBe(4 * 16 * 190);
  const { scenario } = move.design.source as { scenario: Scenario };
  const [after] = pricedIn({ ...scenario, evidence: evidenceAfter(move, scenario) }).designs;
  expect(after.bills.owned).toMatchObject({ now: 0, perYear: move.bill.perYear });
});
