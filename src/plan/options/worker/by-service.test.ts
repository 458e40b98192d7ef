import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { PRESETS, TARGET_ROWS } from '../../../simulation/domain/targets/targets.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { tableOf } from '../../risks/worker/table/testing/tables.ts';
import { noteText } from '../model/cell-text.ts';
import { outcomeCellsOf } from '../model/judge.ts';
import { recommend } from '../model/recommend.ts';
import { setbacksOf } from '../model/replacing.ts';
import { closesSite, NO_WAY_BACK, FAILURES, targetRowOf } from '../model/table.ts';
import { costVerdictOf } from '../model/text.ts';
import { outcomesIn } from './outcomes.ts';
import { playedIn } from './testing/tables.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { randomCompany } from '../../risks/worker/table/testing/random-company.ts';
import { savedAtStart } from '../../risks/worker/job.ts';
import { DesignComparison } from './table.ts';
import { isMiss } from '../../../simulation/domain/failures/judge.ts';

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

const DATACENTERS = [
  ...['wholesaler', 'clinic', 'two-node', 'replica'].map((name) => [name, productDatacenter(name)] as const),
  ...Array.from(
    { length: sampleSize(2, 60) },
    (_, i) => [`the company of seed ${i}`, randomCompany(`cost ${i}`)] as const,
  ),
];

it.each(DATACENTERS)(
  'given %s, then each row of Cost has a time and the verdict of the table of Risks',
  (_, file) => {
    for (const { targets: wanted } of [PRESETS.standard, PRESETS.critical]) {
      const job = { saved: savedAtStart({ ...file, targets: wanted }) };
      const { setup } = DesignComparison.of(job)!.entryOf('yours');
      const [table, rows] = [tableOf(setup, true), outcomeCellsOf(outcomesIn(setup), wanted)];
      for (const row of TARGET_ROWS) {
        const { status, downtimeMs } = rows[row]!;
        const cells = FAILURES.flatMap((kind) =>
          targetRowOf(kind) === row ? table.columns[kind]!.cells : [],
        );
        const judged = cells.filter(({ allowed }) => (allowed.downtimeMs ?? allowed.lostWorkMs) !== null);
        const [missed, isUnknown] = [judged.filter(isMiss), judged.some(({ unknown }) => unknown)];
        const expected =
          missed.length > 0 ? 'missed' : isUnknown ? 'unknown' : judged.length > 0 ? 'met' : 'accepted';
        expect([row, status]).toEqual([row, expected]);
        const told = [missed, judged, cells].find(({ length }) => length > 0)!;
        const times = told.map((it) =>
          it.unknown ? null : it.lostWorkMs === null ? NO_WAY_BACK : it.downtimeMs,
        );
        expect(times).toContain(downtimeMs);
      }
    }
  },
);

describe('given the wholesaler', () => {
  it('when only Picking has a target, then it decides the lost site, which the preset accepts for the others', () => {
    const cellsWith = (minutes: Record<string, number>) =>
      outcomeCellsOf(outcomesIn(withTargets(minutes)), targets);
    const { site, patching } = cellsWith({ Picking: 240 });
    expect([site!.status, Math.ceil(site!.downtimeMs! / MINUTE) < 15, noteText(site!)]).toEqual([
      'met',
      true,
      expect.stringMatching(/^Picking, loses [56] min$/),
    ]);
    expect(patching!.target).toMatchObject({ minutes: 5, isOwn: false });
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
      expect.stringMatching(/^Picking after a fire \(no way back, now 1\d min\)/),
    );
    const { detail } = costVerdictOf({ ...decision, recommended: closing, closest: null });
    expect(detail).toMatch(/Worse than now: .*Picking after a fire/);
  });
});

it('given the clinic, when its site is lost, then only the service that is back with the firewall names it as the cause', () => {
  const { services } = outcomesIn(productDatacenter('clinic')).site;
  const waiting = services!.filter(({ cases }) => cases[0].cause === 'Firewall must be replaced');
  expect(waiting.map(({ name }) => name)).toEqual(['Mail']);
});
