/** The table of Risks against All failures, its growth with the company, and the drills made from it. */
import { runToCompletion } from '../src/lib/slices.ts';
import { riskTableOf } from '../src/plan/risks/worker/table/table.ts';
import { savedAtStart } from '../src/plan/risks/worker/job.ts';
import { analyze } from '../src/plan/risks/worker/testing/analyze.ts';
import type { Scenario } from '../src/simulation/domain/scenario.ts';
import { toFile } from '../src/simulation/scenario/to-file.ts';
import { checked } from '../src/testing/datacenters/own-company.ts';
import { productDatacenter } from '../src/testing/datacenters/product-datacenters.ts';
import { infoRow, median, msOf, type Row } from './row.ts';
import { disasterFile } from '../src/learn/drill/disaster/disaster.ts';
import { readDrill } from '../src/learn/drill/read.ts';
import { reviewOf } from '../src/learn/drill/review.ts';
import { playMoves } from '../src/learn/drill/play.ts';
import { agendaFor } from '../src/learn/trainer/make-agenda.ts';

const [MACHINES, SERVICES, NODES] = [400, 40, 10];
const GB = 1_024;

/** The wholesaler with more nodes, and with services of ten small machines each. Its replicas and its NAS stay. */
const grown = (small: Scenario): Scenario => {
  const [cluster] = small.clusters;
  const node = small.hosts.find(({ name }) => name === cluster.nodes[0])!;
  const added = Array.from({ length: NODES - cluster.nodes.length }, (_, i) => ({
    ...node,
    name: `NODE${i}`,
  }));
  const nodes = [...cluster.nodes, ...added.map(({ name }) => name)];
  const like = small.vms.find(({ name }) => name === 'SHOP')!;
  const more = Array.from({ length: MACHINES - small.vms.length }, (_, i) => ({
    ...like,
    name: `APP${i}`,
    ramMB: 2 * GB,
    vcpus: 1,
    on: nodes[i % NODES],
  }));
  const [picking] = small.services!;
  const count = SERVICES - small.services!.filter(({ role }) => !role).length;
  const services = Array.from({ length: count }, (_, i) => {
    const vms = more.filter((_vm, k) => k % count === i).map(({ name }) => name);
    return { ...picking, name: `Service ${i}`, vms, parts: vms.map((vm) => [vm]), users: 4 };
  });
  const arrays = small.arrays.map((array) => {
    if (!array.luns.some(({ name }) => name === like.luns[0])) return array;
    const luns = array.luns.map((lun) =>
      lun.name === like.luns[0] ? { ...lun, sizeMB: 48 * GB * GB } : lun,
    );
    return { ...array, luns, capacityMB: undefined, iops: 30 * array.iops };
  });
  return checked(
    toFile({
      ...small,
      hosts: [...small.hosts, ...added],
      clusters: [{ ...cluster, nodes }],
      arrays,
      vms: [...small.vms, ...more],
      services: [...small.services!, ...services],
    }),
  );
};

const warmMs = (work: () => unknown): number => {
  work();
  return median([1, 2, 3].map(() => msOf(work)));
};

const tableMs = (setup: Scenario, withoutPurchases = true) =>
  warmMs(() => runToCompletion(riskTableOf({ setup, withoutPurchases })));

/**
 * From the click on Practice it to the drill, from Finish to the debrief of an attempt without the failovers, and from
 * the click on an agenda to its file.
 */
const practiceRows = (name: string, setup: Scenario): Row[] => {
  const drillOf = () => {
    const made = disasterFile(setup, { failure: 'array', subject: 'SAN' });
    const read = readDrill(made.ok && made.file);
    if (!read.ok) throw new Error(read.problems[0].reason);
    return read.drill;
  };
  const drill = drillOf();
  const debrief = () => reviewOf(drill, playMoves(drill, 0, drill.variants[0].solution.slice(0, 2), []));
  const agenda = () => runToCompletion(agendaFor(setup));
  return [
    infoRow(`the drill of Practice it for ${name}`, warmMs(drillOf), 'ms', 'processor time'),
    infoRow(`its debrief for ${name}`, warmMs(debrief), 'ms', 'processor time'),
    infoRow(`the agenda for ${name}`, warmMs(agenda), 'ms', 'processor time'),
  ];
};

export const continuityRows = (): Promise<Row[]> => {
  const wholesaler = productDatacenter('wholesaler');
  const verdict = warmMs(() => analyze({ saved: savedAtStart(wholesaler) }));
  const [small, large] = [tableMs(wholesaler), tableMs(grown(wholesaler))];
  const how = (a: number, b: number) => `${a.toFixed(0)} ms against ${b.toFixed(0)} ms of processor time`;
  return Promise.resolve([
    {
      ...infoRow(
        'the table of Risks for the wholesaler, relative to All failures',
        small / verdict,
        'times',
        how(small, verdict),
      ),
      must: 2,
    },
    {
      ...infoRow(
        'the table for 400 VMs and 40 services, relative to the wholesaler’s',
        large / small,
        'times',
        how(large, small),
      ),
      must: 30,
    },
    infoRow('the wholesaler’s table with its fixes', tableMs(wholesaler, false), 'ms', 'processor time'),
    ...practiceRows('the wholesaler', wholesaler),
    ...practiceRows('400 VMs', grown(wholesaler)),
  ]);
};
