import { describe, expect, it } from 'vitest';
import { DAY, MINUTE } from '../../../domain/units.ts';
import { scenarioIn } from '../../../../testing/random-runs/case-file.ts';
import { poolFile } from '../../../../testing/datacenters/pool-files.ts';
import { createEngine } from '../../engine.ts';
import { poolsIn } from '../../hardware/pools.ts';
import { allEvents } from '../../kernel/history.ts';

/** Returns how long the repair after a failed drive is predicted to take, and takes. */
const repairMs = (percent?: number) => {
  const engine = createEngine(scenarioIn({ ...poolFile({ servers: 4 }), orders: [] }));
  engine.runUntil(MINUTE);
  engine.order('injectFault', { fault: { kind: 'driveFailure', host: 'host:1' } });
  if (percent) engine.order('injectFault', { fault: { kind: 'hostSlow', host: 'host:3', percent } });
  engine.runUntil(MINUTE);
  const predicted = poolsIn(engine.world)[0].pool.healthyAt! - MINUTE;
  engine.runUntil(DAY);
  return {
    predicted,
    real: allEvents(engine.world.history).find(({ kind }) => kind === 'poolVolumeHealthy')!.at - MINUTE,
  };
};

describe('the repair of a pool', () => {
  it('given a server with a tenth of its speed, then it takes ten times as long, as predicted', () => {
    const [usual, slow] = [repairMs(), repairMs(10)];
    expect(slow.real / usual.real).toBeCloseTo(10, 2);
    expect(slow.predicted / slow.real).toBeCloseTo(1, 4);
  });
});
