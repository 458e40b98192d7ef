/** What New datacenter proposes: all of it is marked, fits its year, and carries the machines that the user enters. */
import { expect, it } from 'vitest';
import { NEW_DESIGNS, toDesign, whyNotDesign } from '../../simulation/domain/new-datacenter/designs.ts';
import { newDatacenterFileOf } from '../../simulation/domain/new-datacenter/file.ts';
import { hardwareOffersFor } from '../../simulation/domain/new-datacenter/offers.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../simulation/domain/new-datacenter/sizing.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { isAssumed, type Assumable } from '../../simulation/domain/setup/assumed.ts';
import { carryingLoad } from '../../simulation/domain/setup/carry-load.ts';
import { switchesOf, withSwitches } from '../../simulation/domain/setup/switches.ts';
import { OS_KEYS } from '../../simulation/domain/versions/cluster-os.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { checked, typedOver } from './own-company.ts';

const proposed = (
  design: (typeof NEW_DESIGNS)[number],
  ...changes: Parameters<typeof withAnswer>[1][]
): Scenario => {
  const answers = changes.reduce(withAnswer, INITIAL_ANSWERS);
  return checked(newDatacenterFileOf(withAnswer(answers, toDesign(design, answers.values)).values));
};

const ALL = OS_KEYS.flatMap((os) =>
  NEW_DESIGNS.flatMap((design) => (whyNotDesign(design, { os, hosts: 3 }) ? [] : { os, design })),
);

it.each(ALL)(
  'given $design on $os, then every row is marked, and only a needed domain controller is separate',
  ({ os, design }) => {
    const file = checked(toFile(proposed(design, { os })));
    const rows = [file.sites, file.siteLinks, file.hosts, file.arrays, file.clusters, file.vms, file.servers];
    expect(rows.flatMap<Assumable>((it) => it ?? []).filter((row) => !isAssumed(row, 'name'))).toEqual([]);
    const separate = design === 'sites' ? 2 : Number(os.startsWith('2008'));
    expect(file.servers!.filter(({ vm }) => vm === null)).toHaveLength(separate);
    expect(file.servers!.flatMap(({ vm }) => vm ?? [])).toEqual(['VM-DC01', 'VM-DC02']);
    expect(switchesOf(file, file.clusters[0].nodes)).toBe(2);
  },
);

it.each(OS_KEYS.filter((os) => !os.startsWith('2008')))(
  'given %s, then no kind of storage is of 2008',
  (os) => {
    for (const storage of hardwareOffersFor(os).storage) {
      const { arrays, hosts } = proposed('array', { os }, { storage });
      expect(`${arrays[0].model} ${hosts[0].fabric}`).not.toMatch(/PowerVault|CLARiiON|[-x][134]g/);
    }
  },
);

it('given two switches, when one is chosen and then two again, then the datacenter is as before', () => {
  const two = proposed('array');
  const { nodes } = two.clusters[0];
  const one = checked(toFile(withSwitches(two, nodes, 1)));
  expect([switchesOf(one, nodes), one.networks.length]).toEqual([1, two.networks.length - 1]);
  expect(withSwitches(one, nodes, 2)).toEqual(two);
});

it('given entered machines with far more load, then assumed hardware grows until no service is slow, and entered hardware stays', () => {
  const small = proposed('array', { os: '2008' });
  const vms = small.vms.map((vm) => ({ ...vm, load: { iops: 1_500 } }));
  const busy = { ...small, startsAt: '2008-11-04T10:30:00', vms };
  const troubleIn = (scenario: Scenario) =>
    answer(createEngine(checked(toFile(scenario))), 'serviceTroubles', {}).troubled;
  expect(troubleIn(busy)).not.toEqual([]);
  expect(carryingLoad(busy).arrays[0].model).toMatch(/^\d+ x PowerVault/);
  const entered = { ...busy, arrays: [typedOver(busy.arrays[0], { iops: 2_500 })] };
  expect(carryingLoad(entered).arrays).toEqual(entered.arrays);
  expect(troubleIn(carryingLoad(busy))).toEqual([]);
});
