import { checked } from '../../../testing/datacenters/own-company.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { playIn } from '../../../plan/risks/model/table/cause.ts';
import { columnsIn } from '../../../plan/risks/model/table/columns.ts';
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import type { RiskTable } from '../../../plan/risks/model/table/table.ts';
import { type Strike, FAILURE_LABELS } from '../../../simulation/domain/failures/strike.ts';
import { cellText } from '../../../plan/risks/model/table/text.ts';
import { randomCompany } from '../../../plan/risks/worker/table/testing/random-company.ts';
import { downtimeIn, tableOf } from '../../../plan/risks/worker/table/testing/tables.ts';
import type { Beat } from '../../../simulation/domain/replay/story.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { once } from '../../../testing/once.ts';
import { IS_THOROUGH, sampleSize } from '../../../testing/sample-size.ts';
import { openStory } from '../open.ts';
import { continuityStory } from './write.ts';
import { worstDisasterOf } from '../../../plan/risks/model/table/rows.ts';
import { OTHER_MACHINES } from '../../../simulation/domain/failures/rows.ts';
import { fileOf } from '../../../simulation/replay/play/failures/course.ts';

const talkAbout = (table: RiskTable, setup: Scenario, strike = worstDisasterOf(table)!.strike) => {
  const { purchase } = worstDisasterOf(table)!;
  const [today, bought = null] = [setup, ...(purchase ? [purchase.setup] : [])].map((it) =>
    fileOf(it, strike),
  );
  const file = continuityStory(table, strike, today, bought);
  const opened = openStory(JSON.parse(JSON.stringify(file)), undefined);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  return { file, strike, beats: new Map(opened.story.beats.map((beat) => [beat.title, beat])) };
};

/** Plays what the audience sees up to the end of a beat. */
const expectPlayedAsIn = (table: RiskTable, strike: Strike, { scenario, to }: Beat) => {
  const engine = createEngine(scenario);
  for (const action of scenario.orders.filter(({ at }) => at <= to)) {
    engine.runUntil(action.at);
    runTimedAction(engine, action);
  }
  engine.runUntil(to);
  const downtimeOf = downtimeIn(engine.world);
  const services = table.services.filter(
    ({ name, isPlaceholder }) => name !== OTHER_MACHINES || isPlaceholder,
  );
  expect(services.map(({ name }) => downtimeOf(name))).toEqual(
    playIn(table, strike)
      .services.slice(0, services.length)
      .map(({ downtimeMs }) => downtimeMs),
  );
};

const expectBoardOf = (table: RiskTable, { board }: Beat) => {
  const shown = table.services.flatMap((row, i) => {
    const line = board!.rows.find(({ label }) => label === row.name);
    return line
      ? columnsIn(table)
          .filter(({ failure }) => board!.columns!.includes(FAILURE_LABELS[failure]))
          .map(({ cells }, k) => ({ cell: cells[i], value: line.cells[k].value }))
      : [];
  });
  expect(shown.length).toBeGreaterThanOrEqual(4 * Math.min(5, table.services.length));
  for (const { cell, value } of shown) {
    const { time, loss } = cellText(cell);
    expect(value.startsWith('✗')).toBe(isMiss(cell));
    expect([time.replace('~', ''), loss]).toContain(value.replace('✗ ', ''));
  }
};

const WHOLESALER = productDatacenter('wholesaler');
const wholesaler = () => once('continuity wholesaler.json', () => tableOf(WHOLESALER));

const SAMPLES = readdirSync('public/datacenters')
  .filter((file) => IS_THOROUGH || ['wholesaler.json', 'clinic.json'].includes(file))
  .map((file) => [file, productDatacenter(file.replace('.json', ''))] as const)
  .filter(([, { vms }]) => vms.length > 0 && vms.length <= 40);
const COMPANIES = Array.from(
  { length: sampleSize(2, 40) },
  (_, i) => [`the talk's company ${i}`, randomCompany(`talk ${i}`)] as const,
);

it.each<readonly [string, Scenario]>([...SAMPLES, ...COMPANIES])(
  'given %s, then its talk shows the table, and plays its disasters as the table says',
  (name, setup) => {
    const table = once(`continuity ${name} with purchases`, () =>
      name === 'wholesaler.json' ? wholesaler() : tableOf(setup),
    );
    const { beats, strike } = talkAbout(table, setup);
    expectBoardOf(table, beats.get('Results')!);
    expectPlayedAsIn(table, strike, beats.get('Recovery') ?? beats.get('Disaster')!);
    const { purchase } = worstDisasterOf(table)!;
    expect(beats.has('Same disaster')).toBe(purchase !== null);
    if (!purchase) return;
    const after = { ...table, columns: { ...table.columns, ...purchase.columns } };
    expectPlayedAsIn(after, strike, beats.get('Same disaster')!);
    expectBoardOf(after, beats.get('After the purchase')!);
  },
  120_000,
);

describe('the wholesaler', () => {
  it('when its talk is written, then ransomware ends it today, and does not after the first purchase', () => {
    const { beats } = talkAbout(wholesaler(), WHOLESALER);
    const endings = [...beats.values()].map(({ title, result }) =>
      `${title}: ${result}`.replaceAll(/\s/g, ' '),
    );
    expect(endings).toMatchInlineSnapshot(`
      [
        "Today: We run 3 services on 14 machines.",
        "Results: Today, 6 of 24 results have no copy to restore.",
        "Disaster: Ransomware.",
        "Recovery: After ransomware, no service comes back.",
        "Purchase: First, we would buy an immutable cloud backup.",
        "Same disaster: Every service is back within about 5.8 days.",
        "After the purchase: With it, copies survive, but 4 of 24 results fall short.",
        "Assumptions: Only a real test can confirm these times.",
      ]
    `);
  }, 120_000);

  it('when ransomware has a time, then the stage and each board show its range', () => {
    const { beats } = talkAbout(wholesaler(), WHOLESALER);
    // Half and three times the 5.8 days of the other machines.
    expect(beats.get('Same disaster')!.figures.at(-1)!.value).toMatch(/^3\sdays to 17\sdays$/);
    const notes = ['Results', 'Purchase', 'After the purchase'].map((it) => beats.get(it)!.board!.note!);
    expect(notes.map((it) => it.includes('half to three times'))).toEqual([false, true, true]);
  }, 120_000);

  it('given a weekly backup, when the purchase only saves work, then its board and the replay show that', () => {
    const weekly = { name: 'Tape', outside: true, protection: 'offline', everyHours: 168 };
    const services = WHOLESALER.services!.map((it) => ({
      ...it,
      downtimeMinutes: undefined,
      lostWorkMinutes: 2_880,
    }));
    const setup = checked({ ...toFile({ ...WHOLESALER, services }), backupStores: [weekly] });
    const { beats } = talkAbout(tableOf(setup), setup);
    const rows = beats.get('Purchase')!.board!.rows.map(({ cells }) => cells.map(({ value }) => value));
    expect(rows[0].join(', ')).toMatch(/^Fire, ✗ loses 14\sdays, loses 2\sdays$/);
    expect(rows.filter(([, today, withIt]) => today === withIt)).toEqual([]);
    expect(beats.get('Same disaster')!.result).not.toBe(beats.get('Recovery')!.result);
    expect(beats.get('Recovery')!.figures).toContainEqual(expect.objectContaining({ label: 'of work lost' }));
  }, 120_000);

  it('given owners and phone numbers, then the file of the talk has none of them', () => {
    const contacts = [{ name: 'Zora Quill', phone: '555-0199', roles: ['manager' as const] }];
    const { file } = talkAbout(wholesaler(), { ...WHOLESALER, runbook: { steps: [], contacts } });
    expect(JSON.stringify(file)).not.toMatch(/Zora|555-0199/);
  }, 120_000);
});
