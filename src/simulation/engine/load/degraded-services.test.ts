/** Each kind of contention degrades a service, although all of its virtual machines are available. */
import { describe, expect, it } from 'vitest';
import { MINUTE } from '../../domain/units.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import { referenceAt } from '../../../testing/datacenters/reference.ts';
import { createEngine, type Engine } from '../engine.ts';
import { problemsNow } from '../business/services/states.ts';
import { crowdedPair, sharedPorts } from '../testing/crowded.ts';
import { accepted, inject } from '../testing/run.ts';
import type { Fault } from '../../domain/faults.ts';

const CASES: [string, () => Engine, Fault, string][] = [
  [
    'twelve machines on the one port that is left',
    () => createEngine(sharedPorts(70)),
    { kind: 'nicFailure', host: 'host:1', network: 'network:3', adapter: '1' },
    'the guest network ports of NODE1 are at 89 % of their capacity',
  ],
  [
    'an array that rebuilds at the end of a month',
    () => referenceAt('2008-11-28T10:10:00'),
    { kind: 'diskFailure', array: 'array:1', rebuildMs: 240 * MINUTE },
    'MD3000i is at 83 % of its I/O limit',
  ],
  [
    'a crowded host after a failover',
    () => createEngine(crowdedPair()),
    { kind: 'nodePowerLoss', host: 'host:2' },
    'the processors of NODE1 are at 14',
  ],
];

const slowOnes = ({ world }: Engine) =>
  [...problemsNow(world).values()].filter(({ cause }) => cause.kind === 'slow');

describe('contention and services', () => {
  it.each(CASES)('given %s, then a service is Degraded for that reason', (_, open, fault, reason) => {
    const engine = open();
    expect(slowOnes(engine)).toEqual([]);
    inject(engine, fault);
    engine.runUntil(20 * MINUTE);
    expect(Object.values(engine.world.vms).every(isServing)).toBe(true);
    expect(slowOnes(engine)[0]).toMatchObject({
      state: 'Degraded',
      cause: { reason: expect.stringContaining(reason) },
    });
  });

  it('given the port that was lost, when it is replaced, then the service is Available again', () => {
    const [[, open, fault]] = CASES;
    const engine = open();
    const id = inject(engine, fault);
    engine.runUntil(20 * MINUTE);
    accepted(engine, 'healFault', { fault: id });
    engine.runUntil(21 * MINUTE);
    expect(problemsNow(engine.world).size).toBe(0);
  });
});
