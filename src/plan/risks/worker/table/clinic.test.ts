/** The clinic in the table of Risks. Its hours are calculated by hand in src/testing/disasters/clinic.test.ts. */
import { describe, expect, it } from 'vitest';
import type { ScenarioStore } from '../../../../simulation/domain/backup/stores.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { HOUR } from '../../../../simulation/domain/units.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { CLINIC_WITH_LATE_STOP } from '../../../../testing/disaster-drills/clinics.ts';
import { once } from '../../../../testing/once.ts';
import { attackNoteOf } from '../../model/table/attack.ts';
import { causeOf } from '../../model/table/cause.ts';
import { emptyStateOf } from '../../model/table/empty.ts';
import { headlineOf } from '../../model/table/headline.ts';
import { runbookOf } from '../../../runbook/model/runbook.ts';
import type { RiskTable } from '../../model/table/table.ts';
import { testsFor } from '../../../runbook/model/tests.ts';
import { cellAt, tableOf, offerFor, runbookColumnsIn } from './testing/tables.ts';
import type { ProtectionKind } from '../../../../simulation/domain/replay/changes.ts';
import type { RunbookFailure } from '../../../../simulation/domain/failures/runbook.ts';
import { runbookStrikeOf } from '../../model/table/columns.ts';
import { changesOf } from '../../model/table/ranking.ts';

const CLINIC = productDatacenter('clinic');
const [NAS, TAPES] = CLINIC.backupStores!;
const clinic = () => once('continuity clinic.json', () => tableOf(CLINIC));

const buying = (setup: Scenario, kind: ProtectionKind) => offerFor(kind, setup);
const withStores = (...backupStores: ScenarioStore[]): Scenario => ({ ...CLINIC, backupStores });
const withServer = () => buying(CLINIC, 'immutableServer').setup;

/** To the quarter of an hour, which leaves out boots and reconnecting. */
const hoursOf = (ms: number | null) => ms && Math.floor((4 * ms) / HOUR + 0.01) / 4;

const downtimesIn = (table: RiskTable) =>
  runbookColumnsIn(table)
    .slice(1)
    .map(({ cells }) => cells.slice(0, 4).map(({ downtimeMs }) => hoursOf(downtimeMs)));

const stepsOf = (table: RiskTable, failure: RunbookFailure) =>
  runbookOf(table, runbookStrikeOf(table, failure)!).steps;

const beginningsOf = (table: RiskTable, failure: RunbookFailure) =>
  stepsOf(table, failure).map(({ fromMs, text }) => `${hoursOf(fromMs)} ${text}`);

describe('given the clinic', () => {
  it('then its table has the hours of the worked example, and the worst loss of each schedule', () => {
    expect(downtimesIn(clinic())).toEqual([
      [51, 55, 80, 0],
      [241.5, 243.5, 256, 36],
      [87.5, 89.5, 102, 66],
    ]);
    // The newest tape is lost too, so the worst case is two weeks.
    expect(
      runbookColumnsIn(clinic()).map(({ cells }) =>
        cells.slice(0, 4).map(({ lostWorkMs }) => hoursOf(lostWorkMs)),
      ),
    ).toEqual([
      [0, 0, 0, 0],
      [0.25, 24, 24, 0],
      [336, 336, 336, 0],
      [336, 336, 336, 0],
    ]);
  });

  it('when it buys a server, a provider and a spare, then it pays and gets what the worked example says', () => {
    const provider = buying(withServer(), 'provider');
    expect(Math.round(provider.perYear! / 12)).toBe(811);
    expect(downtimesIn(tableOf(buying(provider.setup, 'spares').setup, true))).toEqual([
      [2.75, 3, 3.25, 0],
      [3, 3, 3.25, 3],
      [86.75, 87, 87.25, 66],
    ]);
  });

  it('then each failure has its cheapest help, and a setting comes before a purchase', () => {
    expect(clinic().purchases.map(({ kind, price, gains }) => [kind, price > 0, Object.keys(gains)])).toEqual(
      [
        ['provider', true, ['site']],
        ['runMachines', false, ['array']],
        ['spares', true, ['host']],
        ['standbyHost', true, ['storage']],
      ],
    );
  });

  it('when a newer copy would bring services back later, then it is not advised', () => {
    const columns = tableOf(withStores(NAS, { ...TAPES, everyHours: 24, restoreMBs: 20 }), true).columns;
    expect(changesOf(clinic(), { columns })).toBeNull();
  });

  it('then Mail, which has no machine, waits for the firewall', () => {
    expect(
      (['site', 'ransomware'] as const).map((it) => causeOf(clinic(), cellAt(clinic(), 'Mail', it))),
    ).toEqual([
      'Mail waits for Firewall to be replaced, which takes about 36 h.',
      'Mail waits for Firewall, which is off until the attack is contained.',
    ]);
  });

  it('when Mail outlasts the directory by 10 h, then it is back with the first domain controller', () => {
    const table = tableOf(CLINIC_WITH_LATE_STOP, true);
    const [cell, steps] = [cellAt(table, 'Mail', 'array'), stepsOf(table, 'array')];
    const step = steps.find(({ returns }) => returns.some(({ service }) => service === 'Mail'))!;
    // New storage takes 48 h, and the restore of DC1 a few minutes.
    expect([Math.floor(cell.downtimeMs! / HOUR), step.toMs, step.machines]).toEqual([
      48,
      cell.downtimeMs,
      ['DC1'],
    ]);
    expect(steps.filter(({ text }) => text.includes('take over'))).toEqual([]);
    expect(causeOf(table, cell)).toMatch(/^Mail needs the directory, and so waits for new hardware/);
    expect(stepsOf(table, 'ransomware').find(({ text }) => text.includes('the directory'))!.detail).toMatch(
      /This takes about 12\.\d h\.$/,
    );
  });

  it('then the cause names the machines that decide the lost work and no remedy, and the plugged-in tape is an assumption', () => {
    expect(causeOf(clinic(), cellAt(clinic(), 'Records', 'site'))).toMatch(
      / The newest surviving copy of SQL can be 14 days old\.$/,
    );
    expect(headlineOf(clinic())!.cause).not.toContain('standby');
    expect(clinic().assumptions).toContainEqual({
      label: 'The newest backup of Tapes is',
      value: 'still plugged in, and lost',
    });
  });

  it('when a further domain controller holds data, then its restore says to use only that', () => {
    const vms = CLINIC.vms.map((it) => (it.name === 'DC2' ? { ...it, holdsData: true } : it));
    const step = stepsOf(tableOf({ ...CLINIC, vms }, true), 'ransomware').find(({ machines }) =>
      machines.includes('DC2'),
    )!;
    expect(step.detail).toContain('Use only its other data');
  });

  it('then the runbook of ransomware has every step as it begins, with its copy and its point', () => {
    expect(beginningsOf(clinic(), 'ransomware')).toEqual([
      '0 The attack is noticed',
      ...['Disconnect', 'Phone', 'Keep logs', 'Fetch', 'Close'].map((it) =>
        expect.stringContaining(`4 ${it}`),
      ),
      '4 Contain the attack, and reinstall the hosts',
      '66 Reconnect Firewall',
      '66 Set up the backup server',
      '70 Recover the directory with DC1 from Tapes',
      '82.25 Restore SQL and APP from Tapes',
      '82.25 Reinstall DC2 and promote to domain controller',
      '83.25 Check each machine for malware, in isolation',
      '83.5 Restore FILE from Tapes',
      '85.5 Restore PACS from Tapes',
      '98 Restore LAB, BILLING, PBX and 3 more from Tapes',
      '103.5 Write down the lessons',
    ]);
    const details = stepsOf(clinic(), 'ransomware').map(({ detail }) => detail);
    expect(details[9]).toMatch(/^Use the newest point from before the break-in \(here 10 days 3 h old\)/);
    expect(details[15]).toMatch(
      /^In this order: LAB, BILLING, PBX, DICTATE, ROSTER and MON\. .* before the encryption/,
    );
  });

  it('then the runbook of ransomware can be followed from the top without letting the attacker back in', () => {
    const details = stepsOf(clinic(), 'ransomware').map(({ text, detail }) => `${text}. ${detail}`);
    const step = (start: string) => details.find((it) => it.startsWith(start));
    expect(step('Keep logs')).toContain('Find the date of the break-in');
    expect(step('Reconnect')).toContain('the servers stay isolated');
    expect(step('Set up')).toContain('Fetch the media of Tapes, and a drive');
    expect(step('Recover the directory')).toContain('change all passwords again');
    expect(step('Check each')).toContain('every recovered machine, above and below');
    expect(details.filter((it) => it.startsWith('Restore') && !it.includes('isolated until'))).toEqual([]);
  });

  it('when a store runs machines, then they start before the new storage, and are copied to it last', () => {
    const table = tableOf(buying(CLINIC, 'runMachines').setup, true);
    const steps = beginningsOf(table, 'array');
    expect(stepsOf(table, 'array')[3].detail).toContain(
      'no backup, and loses its changes if its host or NAS fails',
    );
    expect(steps.slice(0, 4)).toEqual([
      '0 Assess the damage',
      '0 Order a replacement for SAN',
      '2 Set up the backup server',
      '6 Start DC1, SQL and APP straight from NAS',
    ]);
    expect(steps.at(-1)).toMatch(/ Copy DC1, SQL, APP and 7 more from NAS to production storage$/);
  });

  it('when an older copy is quicker, then the step says to keep the newer one', () => {
    const table = tableOf(
      withStores(NAS, { name: 'Cloud', outside: true, everyHours: 1, restoreMBs: 2 }),
      true,
    );
    const { text, detail } = stepsOf(table, 'array').find(({ machines }) => machines.includes('PACS'))!;
    expect([text, detail]).toEqual([
      'Restore PACS from NAS',
      'Use the newest point that survives (here 10.5 h old). Keep the newer data in Cloud.',
    ]);
  });

  it('when its points are younger than the break-in, then the retention is the cause, and a longer one mends it', () => {
    const setup = withStores({ ...NAS, protection: 'immutable', keepDays: 3 });
    const table = tableOf(setup, true);
    const advice = 'The retention of NAS does not reach back to the break-in: keep points longer.';
    expect(causeOf(table, cellAt(table, 'Records', 'ransomware'))).toBe(
      `Records waits for the directory to be rebuilt, which takes about 4.1 days. ${advice}`,
    );
    expect(attackNoteOf(table)).toContain(`no copy of Records, Files and Images is left. ${advice}`);
    const longer = tableOf(buying(setup, 'keepLonger').setup, true);
    const [was, is] = [table, longer].map((it) => hoursOf(cellAt(it, 'Records', 'ransomware').downtimeMs)!);
    expect(was - is).toBe(96 - 12);
  });

  it('when its points are newer than the break-in, then the note has the range and the loss of an older one', () => {
    expect(attackNoteOf(tableOf(withServer(), true))).toBe(
      'After ransomware, expect half to three times as long (33 h to 11 days); some take months. The break-in is assumed to be 5 days earlier. If the malware check forces a point before it, services lose up to 6 days of work.',
    );
  });

  it('when log backups are turned on, then they are of the databases, and in no offline store', () => {
    const { setup, title } = buying(withStores({ ...NAS, logs: null }, TAPES), 'logs');
    expect([title, setup.backupStores!.map(({ logs }) => logs ?? null)]).toEqual([
      'log backups of SQL in NAS',
      [NAS.logs, null],
    ]);
  });

  it('when a test of the tapes has failed, then only what uses them is unknown, and has that test', () => {
    const tests = [{ date: '2025-02-01', what: 'Restore', store: 'Tapes', passed: false }];
    const table = tableOf({ ...CLINIC, tests });
    expect(causeOf(table, cellAt(table, 'Records', 'site'))).toBe('The test of Tapes on 2025-02-01 failed.');
    expect(emptyStateOf(table)).toMatchObject({ kind: 'test', section: 'protection' });
    expect(runbookColumnsIn(table).map(({ plays }) => testsFor(table, plays).length)).toEqual([0, 0, 1, 1]);
  });
});
