import { describe, expect, it } from 'vitest';
import { HOUR, SECOND } from '../../domain/units.ts';
import type { HostId } from '../../domain/ids.ts';
import type { Series } from '../../protocol/queries.ts';
import { createEngine } from '../engine.ts';
import { measurements } from './measurements.ts';
import { datacenter } from '../testing/datacenters.ts';
import { accepted, hostNamed, kill, vmNamed } from '../testing/run.ts';

const valueAt = ({ at, values }: Series, instant: number): number =>
  values[at.findLastIndex((step) => step <= instant)] ?? 0;

const asked = (engine: ReturnType<typeof createEngine>, keys: Series['key'][], toMs: number) =>
  measurements(engine.world, { keys, fromMs: 0, toMs });

describe('what is measured of all hosts together', () => {
  it('given migrations and a failover, then at every instant it is the sum of the hosts', () => {
    const engine = createEngine(datacenter({ nodes: 4, vmsPerNode: 3 }));
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM02'), to: hostNamed(engine, 'NODE3') });
    engine.runUntil(60 * SECOND);
    kill(engine, 'NODE4');
    engine.runUntil(300 * SECOND);
    const hosts = Object.keys(engine.world.hosts) as HostId[];
    for (const what of ['memory', 'save', 'restore'] as const) {
      const [all, ...parts] = asked(
        engine,
        [`${what}|hosts`, ...hosts.map((id) => `${what}|${id}` as const)],
        300 * SECOND,
      );
      const instants = parts.flatMap(({ at }) => at);
      expect(instants.length).toBeGreaterThan(4);
      for (const at of instants)
        expect(valueAt(all!, at)).toBeCloseTo(
          parts.reduce((sum, part) => sum + valueAt(part, at), 0),
          4,
        );
      expect(Math.max(...all!.values)).toBeGreaterThan(0);
    }
  });

  it('given more steps than can be distinguished, then few are left, with the peak and what holds in the end', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1 }));
    const at = Array.from({ length: 1_800 }, (_, i) => i * 2 * SECOND);
    const values = at.map((_, i) => i % 7);
    values[901] = 500;
    values[1_799] = 3;
    engine.world.links['host:1|write']!.throughput = at.flatMap((instant, i) => [instant, values[i]!]);
    const [all] = asked(engine, ['save|hosts'], HOUR);
    expect(all!.at.length).toBeLessThanOrEqual(1_001);
    expect(all!.at).toEqual(all!.at.toSorted((a, b) => a - b));
    expect(Math.max(...all!.values)).toBe(500);
    expect(valueAt(all!, HOUR)).toBe(3);
  });
});
