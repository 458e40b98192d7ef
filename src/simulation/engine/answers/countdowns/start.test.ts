import { expect, it } from 'vitest';
import type { VmId } from '../../../domain/ids.ts';
import { timeLeftMs } from '../../../domain/machines/countdown.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { createEngine } from '../../engine.ts';
import { accepted } from '../../testing/run.ts';
import { countdownsIn } from './countdowns.ts';

it.each(['software-company', 'twelve-nodes', 'two-sites', 'reference'])(
  'given %s, when all machines start after a power failure, then no countdown is much too long',
  (name) => {
    const engine = createEngine(productDatacenter(name));
    const { world } = engine;
    for (const { id } of Object.values(world.hosts))
      accepted(engine, 'injectFault', { fault: { kind: 'nodePowerLoss', host: id } });
    engine.runUntil(400 * SECOND);
    accepted(engine, 'healEverything', {});
    const latestEnds = new Map<VmId, SimMs>();
    const excesses: SimMs[] = [];
    while ((engine.nextAt() ?? Infinity) < 30 * MINUTE) {
      engine.runUntil(Math.max(engine.nextAt()!, world.now + 2 * SECOND));
      const { start } = countdownsIn(world);
      for (const vm of Object.values(world.vms)) {
        const [leftMs, end] = [timeLeftMs(start[vm.id], world.now), latestEnds.get(vm.id)];
        if (leftMs !== null) latestEnds.set(vm.id, Math.max(end ?? 0, world.now + leftMs));
        else if (end !== undefined && isServing(vm) && latestEnds.delete(vm.id))
          excesses.push(end - world.now);
      }
    }
    expect(excesses).toHaveLength(Object.keys(world.vms).length);
    expect(Math.max(...excesses)).toBeLessThanOrEqual(15 * SECOND);
  },
  60_000,
);
