import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { KINDS } from '../../domain/records.ts';
import { createEngine, allEntities, type Engine } from '../../engine/engine.ts';
import { datacenter } from '../../engine/testing/datacenters.ts';
import { randomRun } from '../../engine/testing/random-run.ts';
import { randomScenario } from '../../engine/testing/random-scenario.ts';
import { accepted, hostNamed, vmNamed } from '../../engine/testing/run.ts';
import type { Changed, Frame } from '../../protocol/frames.ts';
import { applyFrame, createDatacenterStore } from '../../../console/store/datacenter-store.ts';
import { frame } from '../../../console/store/testing/frame.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createPatcher } from './patches.ts';

/** A window that gets the changes of an engine as patches, and what it holds. */
const mirrorOf = (engine: Engine) => {
  const store = createDatacenterStore();
  const patch = createPatcher();
  let seq = 0;
  engine.takeChanges();
  applyFrame(store, frame(seq, { full: true, changed: structuredClone(allEntities(engine.world)) }));
  return {
    send: (): { plain: Changed; sent: Frame } => {
      const { changed, removed } = engine.takeChanges();
      const sent = structuredClone(frame(++seq, { removed, ...patch(changed, removed) }));
      applyFrame(store, sent);
      return { plain: changed, sent };
    },
    records: () =>
      Object.fromEntries(KINDS.map((kind) => [kind, [...store.getState().tables[kind].values()]])),
  };
};

const host = (number: number, more: object = {}) => ({ id: `host:${number}`, name: 'NODE', ...more });
const hosts = (...all: object[]) => ({ hosts: all }) as Changed;

describe('patches of records', () => {
  it('given random runs, then a window that gets patches holds what one holds that gets whole records', async () => {
    await fc.assert(
      fc.property(fc.stringMatching(/^[a-z0-9]{1,8}$/), (seed) => {
        const engine = createEngine(randomScenario(seed), { seed });
        const { send, records } = mirrorOf(engine);
        const whole = createDatacenterStore();
        applyFrame(whole, frame(0, { full: true, changed: structuredClone(allEntities(engine.world)) }));
        for (const { at, name, args } of randomRun(seed).journal) {
          engine.runUntil(at);
          engine.order(name, args as never);
          const { plain, sent } = send();
          applyFrame(whole, { ...sent, changed: structuredClone(plain), patched: {} });
          for (const kind of KINDS)
            expect(records()[kind]).toEqual([...whole.getState().tables[kind].values()]);
        }
      }),
      { numRuns: sampleSize(5, 12) },
    );
  });

  it('given a quick migration in frames of two seconds, then less than half as much is sent', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 20 }));
    const { send } = mirrorOf(engine);
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    let saved = 0;
    for (let at = 0; at <= 120_000; at += 2_000) {
      engine.runUntil(at);
      const { plain, sent } = send();
      saved += JSON.stringify(plain).length / 2 - (JSON.stringify([sent.changed, sent.patched]).length - 6);
    }
    expect(saved).toBeGreaterThan(0);
  });

  it('given a record that was sent, then its changed fields follow, unless it lost a field or was removed', () => {
    const patch = createPatcher();
    patch(hosts(host(1, { a: 1 }), host(2, { a: 1 }), host(3), host(4)), {});
    const next = hosts(host(1, { a: 2 }), host(2, { b: 1 }), host(3), host(4));
    expect(patch(next, { hosts: ['host:3'] })).toEqual({
      changed: hosts(host(2, { b: 1 }), host(3)),
      patched: { hosts: [{ id: 'host:1', a: 2 }] },
    });
  });

  it('given a frame that is too large to compare, then no later patch builds on what came before it', () => {
    const patch = createPatcher();
    patch(hosts(host(1, { a: 1 })), {});
    patch(hosts(...Array.from({ length: 1_000 }, (_, i) => host(i, { a: 2 }))), {});
    expect(patch(hosts(host(1, { a: 1 })), {}).changed).toEqual(hosts(host(1, { a: 1 })));
  });

  it('given thousands of other records since, then a record is forgotten and sent whole', () => {
    const patch = createPatcher();
    for (let i = 0; i < 5_000; i += 1) patch(hosts(host(i)), {});
    expect(patch(hosts(host(0), host(4_000)), {}).changed).toEqual(hosts(host(0)));
  });
});
