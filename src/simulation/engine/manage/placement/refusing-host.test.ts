import { describe, expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { scenarioIn } from '../../../../testing/random-runs/case-file.ts';
import { poolFile } from '../../../../testing/datacenters/pool-files.ts';
import { answer } from '../../answers/queries.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { allEvents } from '../../kernel/history.ts';

/** NODE1 is nearly full. NODE2 is the best target, but refuses live migrations. */
const crowded = (): Engine => {
  const scenario = scenarioIn({ ...poolFile({ servers: 3, vmsPerServer: 2 }), orders: [] });
  scenario.vms.forEach((vm, i) =>
    Object.assign(vm, i < 5 ? { on: 'NODE1', ramMB: 49_152 } : { on: 'NODE3', ramMB: 49_152 }),
  );
  const engine = createEngine(scenario);
  engine.runUntil(0);
  engine.order('injectFault', { fault: { kind: 'liveMigrationRefused', host: 'host:2', cause: 'port' } });
  return engine;
};

const failures = ({ world }: Engine) =>
  allEvents(world.history).filter(({ kind }) => kind === 'liveMigrationFailed');

describe('a node that refuses live migrations', () => {
  it('given load balancing, then one attempt fails, and the next run relieves the full node', () => {
    const engine = crowded();
    engine.runUntil(4 * HOUR);
    expect(failures(engine)).toHaveLength(1);
    expect(Object.values(engine.world.hosts).map(({ vms }) => vms.length)).toEqual([4, 0, 2]);
  });

  it('given a PRO tip that failed, then the tip names another node until the cause is removed', () => {
    const engine = crowded();
    const advice = () =>
      JSON.stringify(answer(engine, 'proTips', {})).match(/Live migrate \w+ to (\w+)/)?.[1];
    engine.runUntil(20 * MINUTE);
    expect(advice()).toBe('NODE2');
    engine.order('liveMigrate', { vm: 'vm:1', to: 'host:2' });
    engine.runUntil(22 * MINUTE);
    expect(advice()).toBe('NODE3');
    engine.order('healEverything', {});
    engine.runUntil(24 * MINUTE);
    expect(advice()).toBe('NODE2');
  });
});
