import { describe, expect, it } from 'vitest';
import FULL_PAIR from './testing/full-pair.json' with { type: 'json' };
import {
  type OwnStep,
  type RunbookFailure,
  RUNBOOK_FAILURES,
} from '../../../../simulation/domain/failures/runbook.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { PRESETS } from '../../../../simulation/domain/targets/targets.ts';
import { HOUR, MINUTE } from '../../../../simulation/domain/units.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { once } from '../../../../testing/once.ts';
import '../../../../testing/pool.ts';
import { designOf, wholeExport } from '../testing/inventories.ts';
import { fateOf } from '../../model/table/copies.ts';
import type { ScenarioStore } from '../../../../simulation/domain/backup/stores.ts';
import { emptyStateOf } from '../../model/table/empty.ts';
import { headlineOf } from '../../model/table/headline.ts';
import { cellsIn, columnsIn } from '../../model/table/columns.ts';
import { runbookOf } from '../../../runbook/model/runbook.ts';
import type { RiskTable } from '../../model/table/table.ts';
import { cellAt, tableOf, runbookColumnsIn, offerFor } from './testing/tables.ts';
import { worstDisasterOf } from '../../model/table/rows.ts';
import { worstFirst } from '../../../../simulation/domain/failures/column.ts';
import type { Cell, Play } from '../../../../simulation/domain/failures/outcome.ts';
import type { SideFrame } from '../../../../simulation/protocol/what-if.ts';
import { askTable } from './client.ts';
import { checked } from '../../../../testing/datacenters/own-company.ts';
import { toFile } from '../../../../simulation/scenario/to-file.ts';
import { cardOf } from '../../model/table/card.ts';
import { leadOf } from '../../model/table/lead.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';

const WHOLESALER = productDatacenter('wholesaler');
const TERABYTES = 3.695;
const wholesaler = () => once('continuity wholesaler.json', () => tableOf(WHOLESALER));

const FIRE = { failure: 'site', subject: 'Server room' } as const;
const ATTACK = { failure: 'ransomware', subject: null } as const;

/** The hours until Picking, Order entry and Files are back, calculated by hand from sizes, rates and waits. */
type Hours = Record<RunbookFailure, (number | null)[]>;

const TODAY: Hours = {
  host: [0.1, 0.1, 0.1],
  array: [0.2, 48 + 0.5, 48 + 0.5 + 5],
  site: [0.2, 240 + 96, null],
  ransomware: [null, null, null],
};
/** Noticing, containing 14 machines, the backup server, and one controller with its repair. */
const DIRECTORY = 4 + 67 + 4 + 1.25 + 12;
const CHECK = 4;
const WITH_CLOUD: Hours = {
  ...TODAY,
  site: [0.2, 240 + 2.5, 240 + 2.5 + 25],
  ransomware: [11.25, 11.25 + 2.5, 11.25 + 2.5 + 25].map((hours) => DIRECTORY + hours + CHECK),
};
const WITH_REPLICAS: Hours = { ...TODAY, array: [0.2, 0.2, 0.2], site: [0.2, 0.2, 0.2] };

const expectHours = (table: RiskTable, expected: Hours) => {
  for (const failure of RUNBOOK_FAILURES) {
    const cells = table.columns[failure]!.cells.slice(0, 3);
    const isClose = (ms: number | null, hours: number | null) =>
      ms !== null && hours !== null && Math.abs(ms - hours * HOUR) <= 10 * MINUTE;
    const found = cells.map(({ downtimeMs: ms }, i) =>
      isClose(ms, expected[failure][i]) ? expected[failure][i] : ms && ms / HOUR,
    );
    expect({ failure, found }).toEqual({ failure, found: expected[failure] });
  }
};

describe('given the wholesaler', () => {
  it('then its table is the one calculated by hand, judged by the target of each service', () => {
    const table = wholesaler();
    expectHours(table, TODAY);
    expect(columnsIn(table).map(({ cells }) => cells.map(({ verdict }) => verdict).join())).toEqual([
      'met,met,met,unjudged',
      'met,met,met,unjudged',
      'unjudged,unjudged,unjudged,unjudged',
      'met,missed,missed,unjudged',
      'met,missed,noCopy,noCopy',
      'noCopy,noCopy,noCopy,noCopy',
    ]);
    expect(table.columns.array!.cells.map(({ lostWorkMs }) => Math.round(lostWorkMs! / MINUTE))).toEqual([
      5, 5, 1_440, 1_440,
    ]);
    expect(headlineOf(table)).toMatchObject({
      headline:
        'After ransomware no service comes back, and after a fire Files and Other machines do not come back.',
      cause: 'Both destroy the only backup store: NAS.',
    });
    const fates = table.copies.map((copy) => [
      copy.name,
      ...runbookColumnsIn(table).map((column) => fateOf(column, copy)),
    ]);
    expect(fates).toEqual([
      ['Replicas on OLD', 'survives', 'survives', 'survives', 'encrypted'],
      ['NAS', 'survives', 'survives', 'destroyed', 'encrypted'],
    ]);
  });

  it.each([
    ['cloud', 3 * Math.round(2 * TERABYTES * 6 * 12), WITH_CLOUD],
    // Memory with its support, and Datacenter instead of two sets of Standard.
    ['replicas', 256 * 8 + 615 + 6_771 - 2 * 1_176, WITH_REPLICAS],
  ] as const)(
    'when it buys only %s, then it pays %d and gets the table calculated by hand',
    (kind, price, hours) => {
      const offer = offerFor(kind, WHOLESALER);
      expect([offer.price, sumOf(offer.lines, ({ amount }) => amount)]).toEqual([price, price]);
      expectHours(tableOf(offer.setup, true), hours);
    },
  );

  it('then the cloud is the fix of both failures that leave no copy', () => {
    const { purchases } = wholesaler();
    const [first] = purchases;
    expect(first).toMatchObject({ kind: 'cloud', price: 1_596 });
    expect(first.changes.filter(({ before }) => before.verdict === 'noCopy')).toHaveLength(6);
    expect(Object.keys(first.gains)).toEqual(['ransomware', 'site']);
    expect(first.setup.backupStores!.map(({ name }) => name)).toEqual(['NAS', 'Immutable cloud']);
    expect(worstDisasterOf(wholesaler())).toEqual({ strike: ATTACK, purchase: first });
  });

  it('when the cloud is dear, then the next cheapest way back ranks first, at the entered price', () => {
    const { purchases } = tableOf({
      ...WHOLESALER,
      money: { ...WHOLESALER.money, cloudStorage: 60, removableDisk: 200 },
    });
    expect(purchases[0]).toMatchObject({ kind: 'rotatedDisks', price: 7 * 200 });
    expect(purchases[0].lines[0].source).toContain('Your figure');
  });

  it('then the runbook of the fire ends where no copy is left, and names the purchase that helps', () => {
    const { steps, stranded, helps, withoutCopy } = runbookOf(wholesaler(), FIRE);
    expect(
      steps.map(({ text, toMs, returns }) => [
        text,
        Math.round(toMs / HOUR),
        ...returns.map((it) => it.service),
      ]),
    ).toEqual([
      ['Decide to fail over', 0],
      ['Assess the damage', 2],
      ['Order new hosts and storage', 240],
      ['Fail over DC1, SQL, ERP and SCAN to the replicas on OLD', 0, 'Picking'],
      ['Reinstall DC2 and promote to domain controller', 248],
      [expect.stringMatching(/^Reinstall .*RDS1/), 336, 'Order entry'],
    ]);
    expect([stranded.map(({ service }) => service), helps?.kind]).toEqual([
      ['Files', 'Other machines'],
      'cloud',
    ]);
    expect(withoutCopy).toContain('FILE');
  });

  it('when the replicas outlast ransomware, then the runbook names a point from before it', () => {
    const { setup } = offerFor('leaveDomain', WHOLESALER);
    const { steps } = runbookOf(tableOf(setup, true), ATTACK);
    const copies = steps.flatMap(({ text, detail }) =>
      text.startsWith('Fail over') ? detail.split(' (')[0] : [],
    );
    expect(new Set(copies)).toEqual(new Set(['Use the newest point from before the encryption']));
  });

  it('when only the first services meet the target of an attack, then the runbook leads with those that miss theirs', () => {
    const [{ setup }] = wholesaler().purchases;
    const targets = { ...PRESETS.basic.targets, attackMinutes: 4.5 * 1_440 };
    const { headline, cause } = runbookOf(tableOf({ ...setup, targets }, true), ATTACK);
    expect(headline).toBe('After ransomware, 1 of 3 services and other machines miss a target.');
    expect(cause).toMatch(/^All are back within about 5 days \d+ h, and up to 24 h of work is lost\./);
  });

  it('when own steps block, then only their failures wait for them, and the others take no time', () => {
    const own = (failures: OwnStep['failures'], minutes: number, timing: OwnStep['timing']): OwnStep => ({
      text: `${timing} ${minutes}`,
      owner: 'Kim',
      failures,
      minutes,
      timing,
    });
    const runbook = {
      steps: [
        own(['site', 'ransomware'], 15, 'blocking'),
        own(['site'], 600, 'alongside'),
        own(['site'], 30, 'blocking'),
      ],
      contacts: [
        { name: 'Kim', phone: '555-0110' },
        { name: 'Insurer', phone: '555-0170' },
      ],
    };
    const [{ setup, ...before }] = wholesaler().purchases;
    const table = tableOf({ ...setup, runbook }, true);
    const delays = (['array', 'site', 'ransomware'] as const).map(
      (failure) =>
        cellAt(table, 'Picking', failure).downtimeMs! - cellAt(before, 'Picking', failure).downtimeMs!,
    );
    expect(delays.map((ms) => Math.round(ms / MINUTE))).toEqual([0, 45, 15]);
    const { steps, otherNumbers } = runbookOf(table, FIRE, runbook);
    expect(
      steps
        .filter(({ text }) => !text.startsWith('Assess'))
        .slice(0, 4)
        .map(({ text, fromMs, phone }) => [text, fromMs / MINUTE, phone]),
    ).toEqual([
      ['blocking 15', 0, '555-0110'],
      ['alongside 600', 15, '555-0110'],
      ['blocking 30', 15, '555-0110'],
      ['Decide to fail over', 45, null],
    ]);
    expect(otherNumbers).toEqual([runbook.contacts[1]]);
  });

  it('when a service has no target, then those of the datacenter judge it, and without them nothing does', () => {
    const services = WHOLESALER.services!.map((it) => ({ ...it, downtimeMinutes: undefined }));
    const verdictsWith = (more: Partial<Scenario>) => {
      const table = tableOf({ ...WHOLESALER, services, targets: undefined, ...more }, true);
      return [...columnsIn(table).map(({ cells }) => cells[1].verdict), emptyStateOf(table)?.kind];
    };
    expect(verdictsWith({ targets: PRESETS.standard.targets })).toEqual([
      'met',
      'met',
      'met',
      'unjudged',
      'unjudged',
      'noCopy',
      undefined,
    ]);
    expect(verdictsWith({})).toEqual([...Array.from({ length: 5 }, () => 'unjudged'), 'noCopy', 'targets']);
  });
});

it.each([
  ['no entry', undefined, 'stores', 'No backup is entered.', ['unknown', 'unknown', 'unknown']],
  ['no backups', [], 'targets', 'There is no backup.', ['noCopy', 'noCopy', 'noCopy']],
  [
    'a store without a place',
    [{ name: 'Cloud', protection: 'immutable' }],
    'place',
    'The place of Cloud is not entered.',
    ['unjudged', 'unknown', 'unjudged'],
  ],
  [
    'an online store outside',
    [{ name: 'Cloud', outside: true }],
    'targets',
    'Ransomware destroys the only backup store: Cloud.',
    ['unjudged', 'unjudged', 'noCopy'],
  ],
] satisfies [string, ScenarioStore[] | undefined, string, string, string[]][])(
  'given one site with %s, then each disaster has the verdict that follows from that alone',
  (_, backupStores, asked, cause, verdicts) => {
    const { backupStores: _own, ...setup } = productDatacenter('three-nodes');
    const table = tableOf({ ...setup, ...(backupStores && { backupStores }) }, true);
    expect([emptyStateOf(table)?.kind, headlineOf(table)?.cause]).toEqual([asked, cause]);
    const disasters = columnsIn(table).slice(3);
    expect(disasters.map(({ cells }) => cells.toSorted(worstFirst)[0].verdict)).toEqual(verdicts);
  },
);

it('when the pool plays a table, then its picture and its columns arrive one by one, until an abort', async () => {
  const [canceling, counts] = [new AbortController(), [] as (number | 'picture')[]];
  const onProgress = (news: RiskTable | SideFrame | undefined) => {
    if (news && counts.push('services' in news ? columnsIn(news).length : 'picture') === 4) canceling.abort();
  };
  const asked = askTable('playTable', [{ setup: WHOLESALER }], { signal: canceling.signal, onProgress });
  await expect(asked).rejects.toMatchObject({ name: 'AbortError' });
  expect(counts).toEqual(['picture', 0, 1, 2]);
});

/** The wholesaler on one large host, with its old one as the standby. */
const withStandby = (): Scenario => {
  const [first, , , standby] = WHOLESALER.hosts;
  const { os } = WHOLESALER.clusters[0];
  const hosts = [{ ...first, os, ramMB: 3 * first.ramMB, logicalCpus: 3 * first.logicalCpus }, standby];
  const vms = WHOLESALER.vms.map((it) => ({ ...it, on: first.name, highlyAvailable: false }));
  const arrays = WHOLESALER.arrays.map((it) => ({
    ...it,
    luns: it.luns.map((lun) => ({ ...lun, kind: WHOLESALER.arrays[1].luns[0].kind })),
  }));
  return checked(toFile({ ...WHOLESALER, clusters: [], hosts, arrays, vms }));
};

describe('given the everyday failures', () => {
  const hoursOf = ({ downtimeMs }: Cell) => Math.round((10 * downtimeMs!) / HOUR) / 10;

  it('when the array of the wholesaler is down, then a service with replicas fails over, and the others wait 5.5 h', () => {
    const { cells } = wholesaler().columns.storage!;
    expect(
      cells.map((it) => [it.waitsFor, hoursOf(it), Math.round(it.lostWorkMs! / MINUTE)]).slice(0, 3),
    ).toEqual([
      ['failover', 0.2, 5],
      ['hardware', 5.5, 5],
      ['hardware', 5.5, 0],
    ]);
  });

  it('when machines move back after the repair, then only the services that lacked memory wait for it', () => {
    const { plays } = tableOf(checked(FULL_PAIR), true).columns.host!;
    const hours = ({ services }: Play) => services.map(({ downtimeMs }) => Math.round(downtimeMs! / HOUR));
    expect(plays.slice(0, 2).map(hours)).toEqual([
      [0, 0, 9, 9],
      [9, 0, 0, 0],
    ]);
  });

  it('when a single host with a standby fails, then it is failed over after an hour, and not repaired in nine', () => {
    const { cells } = tableOf(withStandby(), true).columns.host!;
    const over = cells.filter(({ waitsFor }) => waitsFor === 'failover');
    expect(over).not.toEqual([]);
    for (const cell of over) expect(hoursOf(cell)).toBeCloseTo(1.1, 0);
  });

  it('when the only switch fails, then the fix is a second one, which leaves the loss of a host as the worst', () => {
    const table = tableOf(productDatacenter('two-node'));
    const { title, cell, fix } = cardOf(table, leadOf(table).strike!);
    expect([title, hoursOf(cell), fix?.heading, fix?.after.downtimeMs]).toEqual([
      'The VM traffic switch fails',
      3.8,
      'Add a second switch',
      0,
    ]);
    expect(fix!.purchase.columns.host!.cells.every(({ waitsFor }) => waitsFor === 'restart')).toBe(true);
  });

  it('when a host is patched, then live migration stops nobody, and a machine outside the cluster waits for the updates', () => {
    const waitsIn = (name: string) =>
      tableOf(productDatacenter(name), true).columns.patching!.cells.map(({ waitsFor }) => waitsFor);
    expect(new Set(waitsIn('three-nodes'))).toEqual(new Set(['nothing']));
    expect(new Set(waitsIn('two-node'))).toEqual(new Set(['migration']));
    expect(waitsIn('one-server-and-a-cluster')).toContain('updates');
  });
});

it('given a single host, when it fails, then its services wait for the repair of nine hours', () => {
  const table = tableOf(productDatacenter('one-server-and-a-cluster'), true);
  const waiting = table.columns.host!.cells.filter(
    ({ waitsFor, strike }) => waitsFor === 'hardware' && !strike.part,
  );
  expect(waiting).not.toEqual([]);
  for (const { downtimeMs } of waiting) expect(Math.floor(downtimeMs! / HOUR)).toBe(9);
});

it('given no machines, then it asks for services, and buys nothing', () => {
  const table = tableOf(productDatacenter('bare-hosts'));
  expect([emptyStateOf(table)?.kind, headlineOf(table), table.purchases, table.isComplete]).toEqual([
    'services',
    null,
    [],
    true,
  ]);
});

it('given an import from VMware, then its machines are played and helped as one service, and the table says what it assumes', async () => {
  const guests = ['DC01', 'SQL01', 'FILE01', 'ERP01'].map((name, i) => ({
    name,
    host: `esx${i % 2}`,
    size: 8,
  }));
  const { scenario } = await designOf(
    wholeExport({ hosts: ['esx0', 'esx1', 'esx2'], hostSize: 128, guests }),
  );
  const table = tableOf({ ...scenario, backupStores: [{ name: 'Backup', outside: true }] });
  expect([table.services.map(({ name }) => name), emptyStateOf(table)?.kind]).toEqual([
    ['All machines'],
    'placeholder',
  ]);
  expect(table.columns.host!.cells.every(({ downtimeMs }) => downtimeMs! < HOUR)).toBe(true);
  expect(table.columns.site!.cells.every(({ downtimeMs }) => downtimeMs! > 240 * HOUR)).toBe(true);
  expect(
    cellsIn(table.purchases.find(({ gains }) => gains.ransomware)!).filter(
      ({ verdict }) => verdict === 'noCopy',
    ),
  ).toEqual([]);
  expect(table.caveats).toEqual([expect.stringContaining('played as Hyper-V')]);
});
