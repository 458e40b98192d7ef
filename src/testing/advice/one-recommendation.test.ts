/** Risks and the paper tell the recommendation of Cost, whatever the targets. */
import { withBackupOutside } from '../datacenters/backup-outside.ts';
import { expect, it } from 'vitest';
import { amountText } from '../../simulation/domain/business-figures/amount-text.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { recommend } from '../../plan/options/model/recommend.ts';
import { acceptedRisks, alsoTestedLines, untargetedRisks } from '../../plan/options/model/remaining.ts';
import { paybackMonths, setbacksOf } from '../../plan/options/model/replacing.ts';
import { staffTimeIn } from '../../plan/options/model/table.ts';
import { PRESET_NAMES, PRESETS, type Targets } from '../../simulation/domain/targets/targets.ts';
import { decisionOf, easingText, costVerdictOf } from '../../plan/options/model/text.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { designLayoutOf } from '../../plan/options/views/paper/layout.ts';
import { designTableIn } from '../../plan/options/worker/table.ts';
import { savedAtStart } from '../../plan/risks/worker/job.ts';
import { onVersion } from '../../simulation/scenario/move-to-version.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { ourName } from '../../plan/options/model/alternatives.ts';
import { orderIn, proposalFor } from '../../plan/options/worker/testing/exports.ts';

/** Two nodes in one site, with one array and one switch for each network. */
const TWO = withBackupOutside(onVersion(productDatacenter('two-node'), '2025') as Scenario);
const table = designTableIn(TWO)!;

const wishing = (targets: Targets | null, alreadyOwned = false) =>
  ({
    targets,
    alreadyOwned,
    keepsStorage: null,
    keepsPlatform: false,
    targetsAssumed: false,
    workingHour: 1_000,
    hourFrom: 'entered',
  }) as const;

const CASES = PRESET_NAMES.flatMap((name) => [false, true].map((isOwned) => [name, isOwned] as const));

it('given a target that no design meets, or none at all, then nothing is recommended', () => {
  const strict = wishing({ ...PRESETS.standard.targets, hostMinutes: 0 });
  expect(costVerdictOf(recommend(table, strict)).headline).toContain('No design survives a host failure');
  expect(easingText(recommend(table, strict))).toMatch(
    /would do if you allowed \d+ min for a host failure\.$/,
  );
  for (const wishes of [strict, wishing(null)]) expect(recommend(table, wishes).recommended).toBeNull();
});

it('given that the loss of the site is accepted, then the paper names its harm, and the price of avoiding it', () => {
  const result = recommend(table, wishing(PRESETS.standard.targets));
  const [site, ...others] = acceptedRisks(result.recommended!, result, 0);
  expect([site.harm, others]).toEqual(['about 10.1 days down, and up to 24 h of work lost.', []]);
  expect(site.otherwise).toMatch(/^For \$[\d,]+ more over three years, .*replica/);
});

const amountsIn = (text: string) =>
  Array.from(text.matchAll(/\$([\d,]+)/g), ([, digits]) => Number(digits.replaceAll(',', '')));

it.each(CASES)(
  'given %s targets (owned: %s), then each difference leads to a printed price',
  (name, isOwned) => {
    const result = recommend(table, wishing(PRESETS[name].targets, isOwned));
    const [chosen, { total }] = [result.recommended!, result.recommended!.bill];
    const printed = [
      ...result.columns.map(({ bill }) => bill.total),
      ...alsoTestedLines(chosen, result).flatMap(amountsIn),
    ];
    const implied = [
      ...decisionOf(result)!
        .detail.split('. ')
        .flatMap((text) =>
          amountsIn(text).map((gap) => (text.includes('would save') ? total - gap : total + gap)),
        ),
      ...acceptedRisks(chosen, result, 0)
        .flatMap(({ otherwise }) => amountsIn(otherwise))
        .map((more) => total + more),
    ];
    expect(printed).toEqual(expect.arrayContaining(implied));
  },
);

it.each([false, true])(
  'given a second site (owned: %s), then the loss of the site is its reason',
  (isOwned) => {
    const { detail } = decisionOf(recommend(table, wishing(PRESETS.critical.targets, isOwned)), 1_000)!;
    expect(detail).toMatch(
      /a fire would stop all machines for about 10\.1 days, because no other site can run them \(\$[\d,]+ each time/,
    );
  },
);

it('given that one host replaces an owned cluster, then the paper says why, what gets worse, and when it pays', () => {
  // As if machines were bound to both hosts.
  const designs = table.designs.filter(({ keeps, rebuilt }) => !keeps && !rebuilt);
  const result = recommend({ ...table, designs }, wishing(PRESETS.basic.targets, true));
  const [chosen, today] = [result.recommended!, result.yours.bill];
  expect(alsoTestedLines(chosen, result)[0]).toContain(
    `Our present hardware meets our targets too, but costs ${amountText(today.total - chosen.bill.total, '$')} more`,
  );
  expect(setbacksOf(chosen, result).join()).toMatch(/^a host failure \(9\.1 h, now \d min\),patching \(/);
  // An administrator costs $96,800 and runs 45 servers, and is still paid with one host less.
  expect(paybackMonths(chosen, { ...result, years: 10 })).toBe(
    Math.ceil((12 * chosen.bill.now) / (today.perYear - chosen.bill.perYear - 96_800 / 45)),
  );
  expect([setbacksOf(result.yours, result), paybackMonths(result.yours, result)]).toEqual([[], null]);
});

it('given that a cheap switch removes the longest outage, then that outage does not justify a costly design', () => {
  // As if the owned array had an asynchronous copy.
  const designs = table.designs
    .filter(({ rebuilt }) => !rebuilt)
    .map((one) => {
      const { services: _, ...played } = one.outcomes.storage!;
      const storage = { ...played, downtimeMs: HOUR / 4, lostWorkMs: HOUR / 12 };
      return one.source.kind === 'new' ? one : { ...one, outcomes: { ...one.outcomes, storage } };
    });
  const result = recommend(
    { ...table, designs },
    wishing({ ...PRESETS.standard.targets, lostWorkMinutes: 0 }, true),
  );
  expect(decisionOf(result)!.detail).toMatch(/with a second switch would save .* would cost 5 min of work/);
});

it('given owned arrays whose copy lags, then they are kept and replicate synchronously', async () => {
  const file = structuredClone(productDatacenter('four-in-two-sites'));
  for (const { replication } of file.arrays) if (replication) replication.kind = 'asynchronous';
  const result = await proposalFor(file, wishing({ ...PRESETS.critical.targets, lostWorkMinutes: 0 }, true));
  expect(orderIn(result).join()).toMatch(/^Keep: .*Change: a second switch.*Change: .*synchronous/);
  expect(result.recommended!.bill.lines[0].label).toContain('2 additional switches');
  expect(result.recommended!.design.caveats.join()).toContain('licensed for synchronous replication');
});

it('given two owned sites and no target for their loss, then one is closed, and no host is bought', () => {
  const result = recommend(
    designTableIn(productDatacenter('four-in-two-sites'))!,
    wishing(PRESETS.standard.targets, true),
  );
  expect(orderIn(result)).toEqual([
    'Keep: 2 of our 4 hosts',
    'Buy: 8 drives of 1.92 TB',
    'Buy: 4 ports',
    'Build: 2 clustered hosts on mirrored drives',
    'Retire: 2 hosts (HV-B1, HV-B2), 2 arrays (FLASH-A, FLASH-B), 1 site (Site B)',
  ]);
  expect(alsoTestedLines(result.recommended!, result)[0]).toContain(
    'Keeping 2 of our 4 hosts in one site with a second switch meets our targets too',
  );
  // Two hosts and an array are retired, and the site is cleared and paid for three more months. Its switch becomes the second one.
  expect(result.columns.find(({ key }) => key === 'fewer')!.bill.now).toBe(
    2 * 250 + (3 * 4 + 24) * 65 + 3_000,
  );
});

it('given two nodes with a replica site, then the paper names a failure during patching, and on-call pay', () => {
  const result = recommend(table, wishing(PRESETS.critical.targets, true));
  expect(untargetedRisks(result.fixed!)[0]).toEqual({
    title: 'Both nodes fail, or one while the other is patched',
    harm: 'all machines are down until we fail over.',
  });
  expect(
    [result.fixed!, result.yours].map(({ bill }) => bill.lines.find(({ key }) => key === 'onCall')?.perYear),
  ).toEqual([9_680, undefined]);
});

it('given two hosts and a domain controller, then staff time is their share of a salary', () => {
  expect(staffTimeIn(table.designs[0].bills.owned.lines)).toBeCloseTo(96_800 * (3 / 45));
});

it('given owned hosts, then new spending is told apart from what is paid today', () => {
  const result = recommend(table, wishing(PRESETS.critical.targets, true));
  const more = result.recommended!.bill.perYear - result.yours.bill.perYear;
  expect(costVerdictOf(result).detail).toContain(`(${amountText(more, '$')} more than today)`);
});

it('given that all machines are down for part of a day, then each hour costs one working hour', () => {
  expect(table.designs[0].outcomes.storage!.workingHours).toBeCloseTo(5.5);
});

it('given any bill, then its printed amounts add up to the dollar', () => {
  for (const { lines, total } of table.designs.flatMap(({ bills }) => [bills.bought, bills.owned]))
    expect(lines.reduce((sum, it) => sum + Math.round(it.now) + 3 * Math.round(it.perYear), 0)).toBe(total);
});

it('given an outage of all machines, then its cost follows from the printed time and a whole percentage', () => {
  const { host: short, site } = table.designs[0].outcomes;
  // The printed 10.1 days from a Tuesday have eight working days of nine hours, and 2.4 h of the next.
  const percent = (100 * (site!.workingHours - 74.4)) / 168;
  expect(short!.workingHours).toBeCloseTo(3.8);
  expect(percent).toBeCloseTo(Math.round(percent));
});

it('given new designs, then only a cluster buys System Center, and storage switches are named', () => {
  const textOf = (id: string) =>
    table.designs
      .find((it) => it.id === id)!
      .bills.bought.lines.map(({ label }) => label)
      .join();
  expect(textOf('host') + textOf('standby')).not.toContain('System Center');
  expect(textOf('array')).toMatch(/2 storage switches, 2 additional switches.*System Center/);
});

it.each(CASES)(
  'given %s targets (owned: %s), then the paper speaks of ours, and keeps only what is owned',
  (name, isOwned) => {
    const result = recommend(
      { ...table, designs: table.designs.filter(({ source }) => source.kind !== 'new') },
      wishing(PRESETS[name].targets, isOwned),
    );
    expect(result.all.map((one) => ourName(one, result)).join()).not.toMatch(/your/i);
    expect(
      [costVerdictOf(result).headline, orderIn(result)[0]].map((text) => text.startsWith('Keep')),
    ).toEqual([isOwned, isOwned]);
  },
);

it('when a new design is the open one, then it has only one column', () => {
  const wishes = wishing(PRESETS.standard.targets);
  const { design, bill } = recommend(table, wishes).recommended!;
  const { columns } = recommend(
    { ...table, designs: [{ ...design, source: { kind: 'open' } }, ...table.designs.slice(1)] },
    wishes,
  );
  expect(columns.filter((one) => one.bill.total === bill.total).map(({ key }) => key)).toEqual(['yours']);
});

it('given any new design, then its picture has its sites, its hosts and each machine once', () => {
  expect(table.designs.filter(({ source }) => source.kind === 'new').length).toBeGreaterThanOrEqual(12);
  for (const { source, hosts, shape } of table.designs) {
    if (source.kind !== 'new') continue;
    const { places } = designLayoutOf({ saved: savedAtStart(source.scenario) }, { saved: savedAtStart(TWO) });
    const boxes = places.flatMap((place) => place.boxes);
    const machines = boxes.reduce((sum, { squares, isSpare }) => sum + (isSpare ? 0 : squares), 0);
    expect([places.length, boxes.length, machines]).toEqual([
      shape.sites,
      hosts > 4 ? shape.sites : hosts,
      TWO.vms.length,
    ]);
  }
});
