import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { once } from '../../../testing/once.ts';
import { cellAt, tableOf } from '../../risks/worker/table/testing/tables.ts';
import { noteText } from '../model/cell-text.ts';
import { outcomeCellsOf } from '../model/judge.ts';
import { recommend } from '../model/recommend.ts';
import { setbacksOf } from '../model/replacing.ts';
import { closesSite, NO_WAY_BACK } from '../model/table.ts';
import { costVerdictOf } from '../model/text.ts';
import { outcomesIn } from './outcomes.ts';
import { playedIn } from './testing/tables.ts';

const WHOLESALER = productDatacenter('wholesaler');
const { targets } = PRESETS.standard;

/** Only the services that are named have a target, in minutes. */
const withTargets = (minutes: Record<string, number>): Scenario => ({
  ...WHOLESALER,
  services: WHOLESALER.services!.map((it) => ({ ...it, downtimeMinutes: minutes[it.name] })),
});

const decisionFor = (scenario: Scenario) =>
  recommend(
    { ...playedIn(scenario, ({ source }) => closesSite(source)), isComplete: true },
    { targets, alreadyOwned: true },
  );

describe('given the wholesaler', () => {
  it('then each service has the results of Continuity after a host failure, a fire and ransomware', () => {
    const table = once('continuity wholesaler.json', () => tableOf(WHOLESALER));
    const { host, site } = outcomesIn(createEngine(WHOLESALER).world);
    const outcomes = { host, site, ransomware: site.attack! };
    for (const failure of ['host', 'site', 'ransomware'] as const) {
      expect(outcomes[failure].services!.map(({ name }) => name)).toEqual([
        'Picking',
        'Order entry',
        'Files',
      ]);
      for (const { name, outcome } of outcomes[failure].services!) {
        const cell = cellAt(table, name, failure);
        // The two strike at different times of day, and so draw other boot times.
        const isClose = (ms: number, other: number | null) =>
          ms === (other ?? NO_WAY_BACK) || Math.abs(ms - other!) < MINUTE;
        const agrees =
          isClose(outcome.downtimeMs!, cell.downtimeMs) && isClose(outcome.lostWorkMs, cell.lostWorkMs);
        expect({ name, failure, agrees }).toEqual({ name, failure, agrees: true });
      }
    }
  });

  it('when only Picking has a target, then it decides the lost site, which the preset accepts for the others', () => {
    const cellsWith = (minutes: Record<string, number>) =>
      outcomeCellsOf(outcomesIn(createEngine(withTargets(minutes)).world), targets);
    const { site, patching } = cellsWith({ Picking: 240 });
    expect([site!.status, Math.ceil(site!.downtimeMs! / MINUTE) < 15, noteText(site!)]).toEqual([
      'met',
      true,
      expect.stringMatching(/^Picking, loses [56] min$/),
    ]);
    expect(patching!.service).toBeUndefined();
    expect(cellsWith({ Picking: 5, Files: 2_880 }).site).toMatchObject({
      status: 'missed',
      service: 'Files',
      missedServices: ['Picking', 'Files'],
    });
    expect(cellsWith({}).site).toMatchObject({ status: 'accepted', downtimeMs: NO_WAY_BACK });
  });

  it('when a service needs the replica site for its target, then closing that site is not proposed', () => {
    const { recommended, closest, all } = decisionFor(WHOLESALER);
    expect(recommended).toBeNull();
    expect(
      [closest!, ...all].filter(({ key, design }) => key === 'fewer' && closesSite(design.source)),
    ).toEqual([]);
  });

  it('when no service has a target, then a design that closes the site says which service gets worse', () => {
    const decision = decisionFor(withTargets({}));
    const closing = decision.all.find(({ design }) => closesSite(design.source))!;
    expect(setbacksOf(closing, decision)).toContainEqual(
      expect.stringMatching(/^Picking after losing the site \(no way back, now 1\d min\)/),
    );
    const { detail } = costVerdictOf({ ...decision, recommended: closing, closest: null });
    expect(detail).toMatch(/Worse than now: .*Picking after losing the site/);
  });
});

it('given the clinic, when its site is lost, then only the service that is back with the firewall names it as the cause', () => {
  const { services } = outcomesIn(createEngine(productDatacenter('clinic')).world).site;
  const waiting = services!.filter(({ outcome }) => outcome.cause === 'Firewall must be replaced');
  expect(waiting.map(({ name }) => name)).toEqual(['Mail']);
});
