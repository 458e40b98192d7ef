/** A drill is fair only if the console shows something that tells its causes apart. */
import { describe, expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { isServing, statusOfVm } from '../../../simulation/domain/machines/vm-status.ts';
import { createEngine, fork } from '../../../simulation/engine/engine.ts';
import { allEvents } from '../../../simulation/engine/kernel/history.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { faultsAround } from '../../drill/on-call/night-faults.ts';
import { drillRunOf } from '../../drill/play.ts';
import { fixedDrill } from '../../drill/testing/drills.ts';
import { storagePaths } from '../../../console/store/selectors/storage/storage-paths.ts';
import { redactEvents } from '../../worker/redaction/events.ts';
import { redactRecords } from '../../worker/redaction/records.ts';
import { PRODUCT_DATACENTERS } from '../../../testing/datacenters/product-datacenters.ts';

/** What the hints tell a learner to look at. */
const signsIn = (world: World): string =>
  JSON.stringify([
    redactRecords('vms', Object.values(world.vms)).map((vm) => [
      statusOfVm(vm),
      isServing(vm),
      vm.silentSince !== null,
    ]),
    redactRecords('hosts', Object.values(world.hosts)).map((host) => [
      host.power.kind,
      host.nics.map(({ link }) => link),
      storagePaths(host).up,
    ]),
    redactRecords('luns', Object.values(world.luns)).map(({ sizeMB, usedMB }) => sizeMB - usedMB < 1_024),
    [...new Set(redactEvents(allEvents(world.history)).map(({ kind }) => kind))].toSorted(),
  ]);

it('given a drill with five causes, when the learner takes over, then each variant looks different', () => {
  const drill = fixedDrill('sql-is-unreachable');
  const signs = drill.variants.map((_, variant) => {
    const run = drillRunOf(drill, variant);
    run.catchUp({ actions: [], repairs: [] }, drill.takeoverMs);
    return signsIn(run.world);
  });
  expect(new Set(signs).size).toBe(drill.variants.length);
});

describe.each(PRODUCT_DATACENTERS)('given a night on call in $name', (scenario) => {
  it('when a fault hits, then it looks different from every other fault, and from none', () => {
    const calm = createEngine(scenario);
    const faults = faultsAround(calm.world, Object.values(calm.world.vms)[2]);
    const kinds = Map.groupBy([null, ...faults], (fault) => {
      const engine = fork(calm);
      if (fault) engine.order('injectFault', { fault });
      engine.runUntil(7 * MINUTE);
      return signsIn(engine.world);
    });
    expect([...kinds.values()].filter((alike) => alike.length > 1)).toEqual([]);
  });
});
