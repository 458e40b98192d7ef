/** Builds the incident report of a history, and defines actions that its tests share. */
import { expect } from 'vitest';
import type { Fault } from '../../../../../simulation/domain/faults.ts';
import { MINUTE } from '../../../../../simulation/domain/units.ts';
import { answer } from '../../../../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../../../../simulation/engine/engine.ts';
import { shownChecksum } from '../../../../../simulation/engine/kernel/shown-checksum.ts';
import type { JournalEntry } from '../../../../../simulation/protocol/commands.ts';
import { buildReport } from '../../../../../simulation/what-if/report/report.ts';
import { finished } from '../../../../../simulation/what-if/testing/histories.ts';
import { productDatacenter } from '../../../../../testing/datacenters/product-datacenters.ts';
import { reportText } from '../text.ts';
import { NOTHING_PRESENT } from './present.ts';

export const playedTo = (sample: string, actions: JournalEntry[], to: number, changes = {}) => {
  const scenario = { ...productDatacenter(sample), ...changes };
  const engine = createEngine(scenario);
  for (const { at, name, args } of actions) {
    engine.runUntil(at);
    expect(engine.order(name, args)).toMatchObject({ ok: true });
  }
  engine.runUntil(to);
  return { scenario, engine };
};

export const pageOf = (sample: string, actions: JournalEntry[], to: number, changes = {}) => {
  const { scenario, engine } = playedTo(sample, actions, to, changes);
  const result = finished(buildReport({ scenario, actions, shown: shownChecksum(engine.world), at: to }));
  const text = reportText(result, NOTHING_PRESENT, {
    cost: answer(engine, 'cost', { from: 0, to }),
    impact: answer(engine, 'businessImpact', {}),
  });
  return { report: result, present: NOTHING_PRESENT, text, link: null };
};

export const fault = (at: number, it: Fault): JournalEntry => ({
  at,
  name: 'injectFault',
  args: { fault: it },
});
export const POWER_LOSS = fault(MINUTE, { kind: 'nodePowerLoss', host: 'host:2' });
export const REPAIR: JournalEntry = { at: 20 * MINUTE, name: 'healEverything', args: {} };
