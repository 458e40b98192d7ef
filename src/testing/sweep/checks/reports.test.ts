import { expect, it } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import type { JournalEntry } from '../../../simulation/protocol/commands.ts';
import { smallSamples } from '../../datacenters/product-datacenters.ts';
import { untrueInReport } from './reports.ts';

const inject = (fault: Fault) => ({ name: 'injectFault', args: { fault } }) as const;
const powerLoss = (host: number) => inject({ kind: 'nodePowerLoss', host: `host:${host}` });

const CASES = {
  'an array that is off': [inject({ kind: 'arrayDown', array: 'array:1' })],
  'a power cut': [inject({ kind: 'sitePowerLoss' })],
  'a node that is cut off': [inject({ kind: 'partition', host: 'host:2' })],
  'a crashed application whose host loses power': [inject({ kind: 'appCrash', vm: 'vm:1' }), powerLoss(1)],
  'a node that is lost during an update': [
    { name: 'updateCluster', args: { cluster: 'cluster:1' } },
    powerLoss(1),
  ],
  'a shutdown and a start': [
    { name: 'shutDownVm', args: { vm: 'vm:1' } },
    { name: 'startVm', args: { vm: 'vm:1' } },
  ],
} as const;

it.each(Object.entries(CASES))('given %s in some small samples, then its report is true', (name, actions) => {
  const reports = smallSamples()
    .filter((_, i) => i % 3 === 0)
    .map((scenario) => {
      const engine = createEngine(scenario);
      const journal = actions.flatMap((action, i) => {
        const entry = { ...action, at: 2 * (i + 1) * MINUTE } as JournalEntry;
        engine.runUntil(entry.at);
        return engine.order(entry.name, entry.args).ok ? entry : [];
      });
      engine.runUntil(10 * MINUTE);
      const untrue = untrueInReport(engine, diceOf(name), { scenario, journal, engine });
      expect(untrue, `in ${scenario.name}`).toEqual([]);
      return journal;
    });
  expect(reports.filter(({ length }) => length === actions.length)).not.toEqual([]);
});
