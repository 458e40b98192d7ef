/** Setup takes all that a recovery depends on: retention, logs, equipment and tests. */
import { describe, expect, it } from 'vitest';
import { EQUIPMENT } from '../../console/features/setup/tables/equipment.ts';
import { MACHINES } from '../../console/features/setup/tables/machines.ts';
import { PROTECTION } from '../../console/features/setup/tables/protection.ts';
import { TESTS } from '../../console/features/setup/tables/recovery-tests.ts';
import { SECTIONS } from '../../console/features/setup/tables/sections.ts';
import { SERVICES } from '../../console/features/setup/tables/services.ts';
import { SITES } from '../../console/features/setup/tables/sites.ts';
import { STORES } from '../../console/features/setup/tables/stores.ts';
import { Entering, proposed } from '../../console/features/setup/testing/entering.ts';
import { companyIn } from '../../plan/options/worker/company.ts';
import { withChanges } from '../../plan/risks/worker/applied/reimported.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { asEntered } from '../../simulation/domain/setup/entered.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { renamedDesign } from '../../simulation/replay/files/neutral/renamed-design.ts';
import { setupOf } from '../../simulation/replay/setup/setup-of.ts';
import { applyChange } from '../../simulation/what-if/changes/apply.ts';
import { productDatacenter } from './product-datacenters.ts';

const CLINIC = productDatacenter('clinic');

const TESTED = `Test	Date	Result	Time taken	Restored from	Size (GB)	Failure rehearsed	Service timed
Restore of SQL	2025-01-10	Passed	1 h	NAS	450		
Restore of SQL	10.02.2025	no		Tapes			
Fire drill	2025-02-20	Passed	30 h			Site	Records`;

const tested = () => new Entering(CLINIC).paste(TESTS, TESTED);

/** What a recovery reads, as the engine has it. */
const recoveryOf = (scenario: Scenario) => {
  const { world } = createEngine(scenario);
  const { services, vms } = setupOf(world, scenario);
  return {
    stores: Object.values(world.stores),
    equipment: Object.fromEntries(
      Object.values(world.servers).flatMap(({ name, equipment }) => (equipment ? [[name, equipment]] : [])),
    ),
    tests: world.tests,
    withoutData: vms.flatMap(({ name, holdsData }) => (holdsData === false ? name : [])),
    services: services!
      .filter(({ role }) => !role)
      .map(({ name, parts, users, downtimeMinutes }) => ({ name, parts, users, downtimeMinutes })),
  };
};

describe('the clinic in Setup', () => {
  it('given a new datacenter, when the clinic is typed and pasted, then it recovers from the same facts as the sample', () => {
    const machines = CLINIC.vms.map((it) => [it.name, it.ramMB, it.diskMB, it.holdsData ?? true].join('\t'));
    const entering = new Entering(proposed({ os: '2022', hosts: 2 }))
      .paste(MACHINES, ['Name\tMemory (MB)\tDisk (MB)\tHolds data', ...machines].join('\n'))
      .type(EQUIPMENT, 'Microsoft 365', { Place: 'Outside' })
      .paste(
        SERVICES,
        `Service	Needs	People	RTO\nRecords	SQL, APP	180	8\nFiles	FILE	90	24\nImages	PACS	30	24\nMail	Microsoft 365	200	48`,
      )
      .type(EQUIPMENT, 'Firewall', { 'Needed by': 'All' })
      .type(SERVICES, 'Mail', { Needs: 'Firewall and Microsoft 365' })
      .type(PROTECTION, 'NAS', { Place: 'In the server room' })
      .type(PROTECTION, 'Tapes', {
        Place: 'Outside',
        Schedule: 'Fridays 22:00',
        Retention: '4 weeks',
        'Offline or immutable': 'Offline',
      })
      .paste(STORES, 'Name\tLog backups of\tLogs every\tRestore, MB/s\nTapes\t\t\t200\nNAS\tsql\t15 min\t');
    expect(recoveryOf(entering.saved)).toEqual(recoveryOf(CLINIC));
  });

  it('given the sample, when every cell is entered again as it is shown, then nothing is lost', () => {
    const entering = tested().type(PROTECTION, 'NAS', { Retention: '36 h, 4 weeks, 1 month' });
    const before = entering.saved;
    for (const table of [...SECTIONS.services.tables, ...SECTIONS.protection.tables])
      entering.edit(table, ({ rows, columns, workspace }) => {
        for (const row of rows.values())
          for (const field of columns.map((it) => it.field(row, workspace))) field?.write?.(field.text, {});
      });
    expect(recoveryOf(asEntered(before, entering.saved))).toEqual(recoveryOf(before));
  });

  it('given a new service without machines, then it needs the directory only once it has one', () => {
    const entering = new Entering(CLINIC).type(SERVICES, 'Chat', { Needs: 'Microsoft 365' });
    const needsOf = () => entering.saved.services!.find(({ name }) => name === 'Chat')!.needs;
    expect(needsOf()).toEqual([]);
    entering.type(SERVICES, 'Chat', { Needs: 'Microsoft 365 and PBX' });
    expect(needsOf()).toMatchObject([{ service: 'Directory' }]);
  });

  it('given new names, then logs, tests and services follow', () => {
    const entering = tested()
      .type(MACHINES, 'SQL', { Name: 'DB' })
      .type(STORES, 'NAS', { 'Backup store': 'Box' })
      .type(SERVICES, 'Records', { Service: 'Charts' })
      .type(EQUIPMENT, 'Firewall', { 'Equipment or outside service': 'Gate' })
      .type(SITES, 'Site A', { Site: 'Cellar' });
    expect(entering.saved).toMatchObject({
      backupStores: [{ name: 'Box', logs: { machines: ['DB'] } }, {}],
      tests: [{ store: 'Box' }, { store: 'Tapes' }, { service: 'Charts' }],
      equipment: [{ name: 'Gate', site: 'Cellar' }, { outside: true }],
    });
    expect(entering.shown(SERVICES, 'Charts').Needs).toBe('DB and APP and Gate');
  });

  it('given removed rows, then nothing names them', () => {
    const { saved } = tested()
      .remove(MACHINES, 'SQL')
      .remove(PROTECTION, 'Tapes')
      .remove(SERVICES, 'Records')
      .remove(EQUIPMENT, 'Firewall');
    expect(JSON.stringify(saved)).not.toMatch(/"(SQL|Tapes|Records|Firewall|logs)"/);
    expect(saved.tests).toHaveLength(3);
  });

  it('given a site with equipment, then it is not removed', () => {
    const entering = tested().type(SITES, 'Annex').type(EQUIPMENT, 'Firewall', { Place: 'Annex' });
    expect(entering.remove(SITES, 'Annex').names(SITES)).toContain('Annex');
  });

  it('given a machine that leaves a store, then its logs leave too, and cannot be entered again', () => {
    const entering = tested().type(MACHINES, 'SQL', { NAS: 'No' });
    expect(entering.saved.backupStores![0].logs).toBeNull();
    expect(entering.type(STORES, 'NAS', { 'Log backups of': 'SQL' }).problems).toEqual([
      'Backup stores, NAS, logs: NAS has no backup of SQL, which its logs need.',
    ]);
  });

  it.each([
    [
      PROTECTION,
      { 'Offline or immutable': 'Offline' },
      'logs: NAS is offline, so it cannot take log backups.',
    ],
    [
      STORES,
      { 'Runs machines': 'At a provider' },
      'runsMachines: NAS runs machines at a provider, but is not outside all sites.',
    ],
    // 450 GB of 2^30 bytes in an hour are 134 MB/s.
    [STORES, { 'Restore, MB/s': '900' }, 'restoreMBs: The test of 2025-01-10 measured this rate.'],
  ])('given settings that do not go together, then their cell says so: %#', (table, cells, problem) => {
    const entering = tested().type(table, 'NAS', cells);
    expect(entering.problems).toEqual([`Backup stores, NAS, ${problem}`]);
    expect(entering.shown(STORES, 'NAS')['Restore, MB/s']).toBe('Measured: 134');
  });

  it('given equipment with the name of a machine, then the name is refused', () => {
    expect(tested().type(EQUIPMENT, 'pbx').problems).toEqual([expect.stringContaining('already in use')]);
  });

  it.each(['', '2026-02-30', '2099-01-01'])('given a test on "%s", then its date is asked for', (date) => {
    const entering = tested().paste(TESTS, `Test\tDate\tResult\nRestore of SQL\t${date}\tFailed`);
    expect(entering.problems.at(-1)).toBe('Tests, Restore of SQL, no date, date: This test needs a date.');
  });

  it('given the date of a test from an earlier version, when it gets a result, then it is one test', () => {
    const earlier = { ...CLINIC, backupStores: [{ name: 'NAS', lastTested: '2025-01-10' }] };
    const { saved } = new Entering(earlier).type(TESTS, 'Restore, 2025-01-10', { Result: 'Failed' });
    expect([saved.backupStores, saved.tests]).toEqual([
      [{ name: 'NAS' }],
      [{ what: 'Restore', date: '2025-01-10', store: 'NAS', passed: false }],
    ]);
  });
});

describe('the logs, equipment and tests of the clinic', () => {
  const { saved } = tested();
  const factsOf = ({ backupStores, equipment, tests, services }: Scenario) => [
    backupStores,
    equipment,
    tests,
    services!.map(({ parts }) => parts),
  ];

  it('given a new design, a change or a new import, then they are kept', () => {
    const { backupStores: _, equipment: __, services: ___, ...imported } = CLINIC;
    const changed = applyChange(saved, { kind: 'oneMoreNode', name: 'CLUSTER' }) as Scenario;
    for (const it of [companyIn(saved), changed, withChanges(imported, saved).scenario])
      expect(factsOf(it)).toEqual(factsOf(saved));
  });

  it('given an import without the machines of a service, then its firewall does not keep it', () => {
    const imported = { ...CLINIC, vms: CLINIC.vms.filter(({ name }) => name !== 'FILE') };
    const { services } = withChanges(imported, saved).scenario;
    expect(services!.map(({ name }) => name)).toEqual(['Records', 'Images', 'Mail', 'Directory']);
  });

  it('given a neutral copy, then it has none of their texts, and the same measured rate', () => {
    const { scenario } = renamedDesign(saved);
    expect(JSON.stringify(scenario)).not.toMatch(
      /Firewall|Microsoft 365|Restore of|Fire drill|Tapes|Records/,
    );
    expect(Object.values(createEngine(scenario).world.stores)[0].restoreMBs).toBeCloseTo(134.2, 1);
  });

  it('given a service that an action gives equipment, then no machine is replaced by it', () => {
    const engine = createEngine(saved);
    accepted(engine, 'addService', { name: 'Lab', vms: ['vm:7', 'vm:8'], servers: ['server:3'] });
    expect(setupOf(engine.world, saved).services!.at(-1)!.parts).toEqual([['LAB', 'BILLING'], ['Firewall']]);
  });
});
