import { describe, expect, it } from 'vitest';
import { HEALTHY } from '../../../domain/diagnosis.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { openDatacenter } from '../../../../console/view-models/testing/datacenter.ts';
import { PRODUCT_DATACENTERS } from '../../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { createEngine } from '../../engine.ts';
import { stateHash } from '../../kernel/hash.ts';
import { checkDiagnosis } from '../../../../testing/sweep/checks/diagnosis.ts';
import { randomHistory } from '../../testing/random-history.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../testing/run.ts';
import { createDiagnoser, diagnose, forFrames } from './diagnose.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => `plan-${i}`);

describe('the diagnosis', () => {
  it('given random histories, then what it says of the future comes true when the datacenter is left alone', () => {
    // In the first, load balancing is due. In the second, a quarantined node is booting.
    const wrong = ['plan-399', 'plan-508', ...seeds(sampleSize(40, 2_000))].flatMap((seed) =>
      checkDiagnosis(randomHistory(seed, PRODUCT_DATACENTERS).engine).map((what) => `${seed}: ${what}`),
    );
    expect(wrong).toEqual([]);
  });

  it.each(['on', 'restarting', 'off'])(
    'given a stopped cluster whose last node is quarantined and %s, then a start is promised only if it will come',
    (state) => {
      const lab = openDatacenter('cloud-witness', {
        clusters: [
          { name: 'C', os: '2022', quorumModel: 'NDM', witness: 'Spare', nodes: ['HVNODE01', 'HVNODE02'] },
        ],
      });
      const { engine } = lab;
      const host = hostNamed(engine, 'HVNODE02');
      for (let losses = 0; losses < 3; losses += 1) {
        accepted(engine, 'injectFault', { fault: { kind: 'clusterServiceKill', host } });
        lab.after(10 * MINUTE);
      }
      kill(engine, 'HVNODE01');
      if (state !== 'on') accepted(engine, state === 'off' ? 'shutDownHost' : 'restartHost', { host });
      lab.after(MINUTE);
      const promise =
        /after the quarantine, in about 1\sh\s\d+\smin\. .* start the cluster service on HVNODE02\./;
      expect(promise.test(lab.nextStep(vmNamed(engine, 'VM-FS01')))).toBe(state !== 'off');
      expect(checkDiagnosis(engine)).toEqual([]);
    },
  );

  it('given random histories, when it follows their frames, then it equals a new one, and changes nothing', () => {
    // The first one ends with a repair that changes no record. In the second, a domain controller begins to respond.
    for (const seed of ['plan-127', 'plan-226', ...seeds(sampleSize(8, 500))]) {
      const { scenario, journal, engine: played } = randomHistory(seed, PRODUCT_DATACENTERS);
      const engine = createEngine(scenario);
      const follow = createDiagnoser();
      const runTo = (end: number) => {
        do {
          engine.runUntil(Math.min(end, engine.world.now + 7 * SECOND));
          const { world } = engine;
          expect(follow(world, engine.takeChanges().changed), `${seed} at ${world.now}`).toEqual(
            forFrames(diagnose(world)),
          );
        } while (engine.world.now < end);
      };
      for (const { at, name, args } of journal) {
        runTo(at);
        engine.order(name, args);
      }
      runTo(played.world.now);
      expect(stateHash(engine.world)).toBe(stateHash(played.world));
    }
  });

  it('given a healthy datacenter, then a frame reads no virtual machine, host, node or group for it', () => {
    const { world } = createEngine(PRODUCT_DATACENTERS[0]);
    const follow = createDiagnoser();
    follow(world, null);
    const read = new Set<string | symbol>();
    const watched = new Proxy(world, {
      get: (target, key) => (read.add(key), Reflect.get(target, key) as unknown),
    });
    expect(follow(watched, {})).toBe(HEALTHY);
    expect(['vms', 'hosts', 'nodes', 'groups'].filter((table) => read.has(table))).toEqual([]);
  });
});
