/** A new datacenter carries its own load: without a fault, nothing is slow, even in the busiest hour. */
import { expect, it } from 'vitest';
import { DEGRADED_ABOVE } from '../../simulation/domain/load/contention.ts';
import { formWarningsOf } from '../../simulation/domain/new-datacenter/advice.ts';
import { NEW_DESIGNS, toDesign, whyNotDesign } from '../../simulation/domain/new-datacenter/designs.ts';
import { newDatacenterFileOf } from '../../simulation/domain/new-datacenter/file.ts';
import { MAX_IN_MIX, typicalMix } from '../../simulation/domain/new-datacenter/mix.ts';
import { hardwareOffersFor } from '../../simulation/domain/new-datacenter/offers.ts';
import { POOL_OFFERS } from '../../simulation/domain/new-datacenter/pool.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../simulation/domain/new-datacenter/sizing.ts';
import type { FormValues } from '../../simulation/domain/new-datacenter/values.ts';
import { OS_KEYS } from '../../simulation/domain/versions/cluster-os.ts';
import { VERSIONS } from '../../simulation/domain/versions/versions.ts';
import { buildWorld } from '../../simulation/engine/build.ts';
import { contentionIn } from '../../simulation/engine/load/contention.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { eachNth } from '../sample-size.ts';
import { lineIn, boughtNew } from '../../plan/options/worker/testing/tables.ts';

const after = (...changes: Partial<FormValues>[]) => changes.reduce(withAnswer, INITIAL_ANSWERS).values;

const scenarioOf = (values: FormValues, more = {}) => {
  const read = parseScenario({ ...newDatacenterFileOf(values), ...more });
  if (!read.ok) throw new Error(JSON.stringify(read.problems[0]));
  return read.scenario;
};

/** Each version, design, kind of storage, number of hosts and total, as the changes that lead to it. */
const TABLE = OS_KEYS.flatMap((os) =>
  [2, 3, 4, 8, 16, 64]
    .filter((hosts) => hosts <= VERSIONS[os].nodes)
    .flatMap((hosts) =>
      NEW_DESIGNS.filter((design) => !whyNotDesign(design, { os, hosts })).flatMap((design) => {
        const chosen = toDesign(design, { os, hosts });
        const { pool } = chosen;
        const kinds: Partial<FormValues>[] = pool
          ? [{}, { pool: { ...pool, media: 'hardDisks' } }]
          : hardwareOffersFor(os).storage.map((storage) => ({ storage }));
        return kinds.flatMap((kind) =>
          [6, 20, 40, 150, MAX_IN_MIX].map((total) => ({
            name: `${os}, ${design}, ${hosts} hosts, ${total} machines, ${kind.storage ?? kind.pool?.media ?? 'flash'}`,
            changes: [{ os }, { hosts }, chosen, kind, { machines: typicalMix(total) }],
          })),
        );
      }),
    ),
);

/** Two Mondays at the end of a month, at the morning's peak and in the afternoon. */
const BUSY = ['2008-06-30T10:30:00', '2025-03-31T15:30:00'];

const slowIn = (values: FormValues): string[] =>
  BUSY.flatMap((startsAt) => {
    const scenario = scenarioOf(values, { startsAt });
    const world = buildWorld(scenario, scenario.seed);
    const slowdownOf = contentionIn(world).at(world.now);
    return Object.values(world.vms).flatMap(({ id }) => {
      const { factor, by } = slowdownOf(id);
      return factor > DEGRADED_ABOVE ? by!.kind : [];
    });
  });

/** The bottlenecks that no size on offer removes, and of which the form therefore warns. */
const shortagesOf = (values: FormValues): string[] => {
  const warnings = formWarningsOf(values).join();
  const isLargest = values.processors === hardwareOffersFor(values.os).processors.at(-1);
  return [
    ...(isLargest && warnings.includes('of a host’s processors') ? ['processors'] : []),
    ...(values.pool?.drives === POOL_OFFERS.drives.at(-1) && warnings.includes('too slow')
      ? ['storage']
      : []),
  ];
};

it('given any choices, then no machine is slow, unless the form warns that the largest hosts are too few', () => {
  const wrong = eachNth(97, TABLE).flatMap(({ name, changes }) => {
    const values = after(...changes);
    const shortages = shortagesOf(values);
    const slow = [...new Set(slowIn(values))].filter((kind) => !shortages.includes(kind));
    return slow.length > 0 ? `${name}: ${slow.join()}` : [];
  });
  expect(wrong).toEqual([]);
}, 900_000);

const FORTY = after({ os: '2008' }, { hosts: 4 }, { machines: typicalMix(40) });

it('given 40 machines on 2008, then one array would be slow, and all that they get are paid for', () => {
  const small = { ...FORTY, arrayUnits: undefined };
  expect([slowIn(small).includes('storage'), slowIn(FORTY)]).toEqual([true, []]);
  const [one, all] = [small, FORTY].map((values) => lineIn(boughtNew(scenarioOf(values)), 'storage')!.now);
  expect(all).toBe(FORTY.arrayUnits! * one);
});

it('given many machines in two sites, then their link is faster than usual', () => {
  const large = after(
    { hosts: 8, secondSite: 'synchronous' },
    { storage: 'hybridIscsi', machines: typicalMix(300) },
  );
  expect(large.linkGbits).toBeGreaterThan(1);
});
