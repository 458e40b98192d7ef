/** What the Map and Compare show of a failure is what its cell and its remedy say. */
import { expect, it } from 'vitest';
import { isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import { staysDown, type CaseCell } from '../../model/analysis.ts';
import { diceOf } from '../../../../simulation/engine/testing/dice.ts';
import { randomHistory } from '../../../../simulation/engine/testing/random-history.ts';
import { openPlayer } from '../../../../console/store/compare/comparison-player.ts';
import type { DatacenterStore } from '../../../../console/store/datacenter-store.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { savedOf } from '../job.ts';
import { analyze } from '../testing/analyze.ts';
import { startWatching } from './client.ts';

const machineIn = (store: DatacenterStore, name: string) =>
  [...store.getState().tables.vms.values()].find((vm) => vm.name === name)!;

/** The downtime of each machine of a cell, from the records that the Map draws. */
const shownOf = (store: DatacenterStore, { machines, failsAt }: CaseCell) =>
  machines.map(({ name }) => {
    const vm = machineIn(store, name);
    const outages = vm.pastOutages.filter(({ to }) => to! > failsAt);
    const ms = outages.reduce((sum, { from, to }) => sum + to! - Math.max(from, failsAt), 0);
    return [name, isServing(vm) ? ms : null];
  });

it('given random histories, then a watched failure ends as its cell, and the side with the remedy has the machines back', async () => {
  const seen = { back: 0, down: 0, maintenance: 0, remedies: 0 };
  for (let number = 0; number < sampleSize(2, 40); number += 1) {
    const seed = `watched/${number}`;
    const { scenario, journal, engine } = randomHistory(seed);
    const job = { saved: savedOf(scenario, engine.world, journal) };
    const { cases, cells, weakPoints } = analyze(job);
    const hit = [...cases.keys()].filter((place) => cells[place]!.machines.length > 0);
    const [dice, whatIf] = [diceOf(seed), startWatching()];
    for (const place of hit.length === 0 ? [] : [hit[0], dice.pick(hit), hit.at(-1)!]) {
      const [failure, cell] = [cases[place], cells[place]!];
      const { until } = await whatIf.ask('watch', { job, failure, cell });
      const { stores } = await openPlayer(whatIf, { at: until, until });
      expect
        .soft(shownOf(stores.left, cell), `${seed}: ${failure.subject}`)
        .toEqual(cell.machines.map(({ name, downtimeMs }) => [name, downtimeMs]));
      seen[cell.machines.some(staysDown) ? 'down' : 'back'] += 1;
      if (failure.kind === 'maintenance') seen.maintenance += 1;
    }
    for (const { worst, remedy, reasons } of weakPoints.filter((it) => it.remedy?.found).slice(0, 2)) {
      const asked = { job, failure: cases[worst], cell: cells[worst]!, trial: remedy!.found! };
      const { until } = await whatIf.ask('remedy', asked);
      const { stores } = await openPlayer(whatIf, { at: until, until });
      const names = reasons.flatMap(({ vms }) => vms);
      const downOn = (store: DatacenterStore) => names.filter((name) => !isServing(machineIn(store, name)));
      expect.soft([downOn(stores.left), downOn(stores.right)], seed).toEqual([names, []]);
      seen.remedies += 1;
    }
    whatIf.close();
  }
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
});
