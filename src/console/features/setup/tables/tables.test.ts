import { serviceRowsOf } from '../../../../simulation/domain/setup/service-rows.ts';
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { allocatedMB } from '../../../../simulation/domain/storage/array-capacity.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { diceOf } from '../../../../simulation/engine/testing/dice.ts';
import { watched } from '../../../../simulation/engine/testing/watched.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { OFFLINE_ACTIONS } from '../../../../simulation/domain/clusters/group-settings.ts';
import { forecastOfDraft } from '../../../../simulation/what-if/draft.ts';
import { savedTextOf } from '../draft/problems.ts';
import { replicaWarnings } from '../draft/replica-room.ts';
import { Workspace } from '../draft/workspace.ts';
import { Entering, proposed, WHOLESALER_MACHINES } from '../testing/entering.ts';
import { CLUSTERS } from './clusters.ts';
import { COMPANY } from './company.ts';
import { HOSTS } from './hosts.ts';
import { MACHINES } from './machines.ts';
import { PROTECTION } from './protection.ts';
import { TABLES } from './sections.ts';
import { SERVICES } from './services.ts';
import { SITES } from './sites.ts';
import { STORAGE } from './storage.ts';

const SAMPLES = readdirSync('public/datacenters').map((file) => file.replace('.json', ''));

const wholesaler = () =>
  new Entering(proposed({ os: '2022', secondSite: 'replicaHost' }))
    .type(COMPANY, 'Company', {
      Name: 'Food wholesaler',
      People: '180',
      'Working hours': 'Mon-Sat 5-22',
      Currency: 'EUR',
    })
    .type(SITES, 'Site A', { Site: 'Server room' })
    .type(SITES, 'Site B', { Site: 'Warehouse' })
    .type(HOSTS, 'HVREPLICA01', { Host: 'OLD', 'Memory, GB': '128', 'Own disks, GB': '960' })
    .paste(MACHINES, WHOLESALER_MACHINES)
    .paste(
      SERVICES,
      'Service\tNeeds\tDowntime\nPicking\tSCAN and ERP and SQL\t4\nOrder entry\tRDS1 or RDS2 and ERP and SQL\t8 h\nFiles\tFILE\t2 days',
    );

it('when a proposed service is renamed, then other datacenters keep their dependencies', () => {
  const needs = () =>
    serviceRowsOf(productDatacenter('reference')).flatMap((it) => it.needs.map(({ service }) => service));
  const before = needs();
  expect(before).toContain('Order database');
  new Entering(productDatacenter('reference')).type(SERVICES, 'Order database', { Service: 'Ledger' });
  expect(needs()).toEqual(before);
});

describe('a food wholesaler', () => {
  it('given its entries, then the file has them and nothing else, and runs without breaking a rule', () => {
    const { saved } = wholesaler();
    expect(saved).toMatchObject({ name: 'Food wholesaler', money: { employees: 180, currency: '€' } });
    expect(saved.hosts.at(-1)).toMatchObject({ name: 'OLD', site: 'Warehouse', ramMB: 128 * 1_024 });
    expect(saved.arrays.at(-1)).toMatchObject({
      model: 'Local disks',
      site: 'Warehouse',
      capacityMB: 960 * 1_024,
    });
    expect(saved.vms.flatMap(({ name, replica }) => (replica?.to === 'OLD' ? name : []))).toEqual([
      'DC1',
      'SQL',
      'ERP',
      'SCAN',
    ]);
    expect(saved.servers!.map(({ vm }) => vm)).toEqual(['DC1', 'DC2']);
    expect(saved.services!.map(({ name, downtimeMinutes }) => [name, downtimeMinutes])).toEqual([
      ['Picking', 240],
      ['Order entry', 480],
      ['Files', 2_880],
      ['Directory', undefined],
      ['DNS', undefined],
    ]);
    const run = watched(saved);
    run.reach(10 * MINUTE);
    expect(run.wrong).toEqual([]);
  });

  it('given disks with no room to save the replicas, then a warning says so, until the machines shut down instead', () => {
    const entering = wholesaler();
    const warnings = () => replicaWarnings(new Workspace(entering.saved));
    expect(entering.saved.arrays.at(-1)!.luns).toMatchObject([{ sizeMB: 960 * 1_024 }]);
    expect(warnings()).toEqual([
      {
        text: 'Not all replicas can start on OLD: 60 GB of disk are free, and saving the memory of SQL, ERP and SCAN takes 104 GB.',
        saving: ['SQL', 'ERP', 'SCAN'],
      },
    ]);
    const picking = () =>
      forecastOfDraft(savedTextOf(entering.saved, entering.saved), {
        subject: { kind: 'service', name: 'Picking' },
        withDisasters: true,
      }).disasters!.service!.fire.downtimeMs ?? Infinity;
    expect(picking()).toBeGreaterThan(60 * MINUTE);
    for (const name of ['SQL', 'ERP', 'SCAN'])
      entering.type(MACHINES, name, { 'When its host stops': OFFLINE_ACTIONS.shutDown });
    expect(warnings()).toEqual([]);
    expect(picking()).toBeLessThan(22 * MINUTE);
    entering.type(HOSTS, 'OLD', { 'Memory, GB': '64' });
    expect(warnings()[0].text).toMatch(/63 GB of memory are free, and they need 1(09|10) GB/);
  });

  it('given its true disks before its machines, then our proposed replicas give way, and nothing is refused', () => {
    const { saved } = new Entering(proposed({ secondSite: 'replicaHost' })).type(HOSTS, 'HVREPLICA01', {
      'Own disks, GB': '960',
    });
    const kept = saved.vms.filter(({ replica }) => replica);
    expect(kept.length).toBeGreaterThan(0);
    expect(kept.reduce((sum, { diskMB, ramMB }) => sum + diskMB + ramMB, 0)).toBeLessThanOrEqual(960 * 1_024);
  });

  it('given storage that was just large enough, when it is entered larger, then its volumes get the space', () => {
    const entering = wholesaler().type(STORAGE, 'FLASH01', { 'Size, GB': '3960' });
    const { arrays } = entering
      .type(STORAGE, 'FLASH01', { 'Size, GB': '8000' })
      .type(HOSTS, 'OLD', { 'Own disks, GB': '4000' }).saved;
    // The disks take 3,690 GB, and the memory 228.
    expect(allocatedMB(arrays[0].luns)).toBeGreaterThan(1.1 * 3_918 * 1_024);
    expect(arrays[1].luns).toMatchObject([{ sizeMB: 4_000 * 1_024 }]);
  });

  it('given one replica too many, then the size of the disks is wrong until it is repaired', () => {
    const entering = wholesaler().type(MACHINES, 'RDS1', { Replica: 'Yes' });
    expect(entering.problems).toEqual([
      'Storage, OLD-DISKS, capacityMB: The machines and replicas on OLD-DISKS need 1,080 GB.',
    ]);
    expect(entering.type(HOSTS, 'OLD', { 'Own disks, GB': '1.2 TB' }).problems).toEqual([]);
  });

  it('given memory in MB, then the cell keeps its text and offers GB, and the file keeps the last valid value', () => {
    const { draft } = wholesaler().type(MACHINES, 'RDS2', { 'Memory, GB': '32768', Name: 'TS2' });
    expect(draft.refused).toMatchObject([
      {
        row: 'TS2',
        text: '32768',
        refusal: { reason: 'No host has 32,768 GB of memory.', repair: { label: 'Use 32 GB' } },
      },
    ]);
    expect(draft.scenario.vms.find(({ name }) => name === 'TS2')!.ramMB).toBe(32_768);
  });

  it('given more people for a service than the company has, then they are refused until it has them', () => {
    const entering = wholesaler().type(SERVICES, 'Picking', { People: '400' });
    expect(entering.draft.refused).toMatchObject([
      { refusal: { reason: expect.stringMatching(/only 180\speople/), repair: { label: 'Use 180' } } },
    ]);
    expect(entering.type(COMPANY, 'Company', { People: '400' }).saved.services![0].users).toBe(400);
  });

  it('given a refused size, when a host gets enough memory, then the size is taken', () => {
    const entering = wholesaler().type(MACHINES, 'SQL', { 'Memory, GB': '300' });
    expect(entering.problems).toHaveLength(1);
    expect(entering.type(HOSTS, 'HVNODE02', { 'Memory, GB': '512' }).saved.vms[2]).toMatchObject({
      ramMB: 300 * 1_024,
      on: 'HVNODE02',
    });
  });

  it('given services that need each other, then their times are read, and a circle is shown at its cell', () => {
    const entering = wholesaler().type(SERVICES, 'Picking', {
      'Stops without': 'files (holds 1,5 h, recovers 90 s), DNS',
    });
    expect(entering.saved.services![0].needs).toEqual([
      { service: 'Files', holdsMs: 90 * MINUTE, recoversMs: 90_000 },
      { service: 'DNS', holdsMs: 0, recoversMs: 0 },
    ]);
    expect(entering.type(SERVICES, 'Files', { 'Degraded without': 'Picking' }).problems).toEqual([
      'Services, Picking, needs: These services depend on each other in a circle: Picking → Files → Picking.',
    ]);
  });

  it('given services first, when the machines are pasted, then the services still need the directory', () => {
    const { saved } = new Entering(proposed())
      .type(SERVICES, 'Picking', { Needs: 'SCAN' })
      .paste(MACHINES, WHOLESALER_MACHINES);
    expect(saved.services).toMatchObject([
      { name: 'Picking', vms: ['SCAN'], needs: [{ service: 'Directory' }] },
      { name: 'Directory', vms: ['DC1', 'DC2'] },
      { name: 'DNS' },
    ]);
  });

  it('given a machine that is removed, then its service stays, and asks for another one', () => {
    const entering = wholesaler().remove(MACHINES, 'FILE', 'RDS1');
    expect(entering.problems).toEqual(['Services, Files, vms: Files needs a machine.']);
    expect(entering.shown(SERVICES, 'Order entry').Needs).toBe('RDS2 and ERP and SQL');
  });
});

describe('a design that New datacenter does not offer', () => {
  it('given one site, when a host is entered in another and gets replicas, then the schedule chosen before holds', () => {
    const { saved } = new Entering(proposed())
      .type(HOSTS, 'OLD', { Site: 'Depot' })
      .type(PROTECTION, 'OLD', { Schedule: '15 min', Retention: '25' })
      .type(MACHINES, 'VM-SQL01', { Replica: 'x' });
    expect(saved.clusters[0].nodes).not.toContain('OLD');
    expect(saved.vms.flatMap(({ replica }) => replica ?? [])).toMatchObject([
      { to: 'OLD', frequencySeconds: 900, recoveryPoints: 24 },
    ]);
    expect(saved.siteLinks).toMatchObject([{ between: ['Site A', 'Depot'] }]);
  });

  it('given a replica host, when it forms a cluster with another, then that cluster has the replicas', () => {
    const { saved } = wholesaler()
      .type(HOSTS, 'OLD', { Cluster: 'DR', 'Memory, GB': '256' })
      .type(STORAGE, 'DR array', { Site: 'Warehouse' })
      .type(HOSTS, 'OLD2', { Site: 'Warehouse', Cluster: 'dr' });
    expect(saved.clusters[1]).toMatchObject({ name: 'DR', nodes: ['OLD', 'OLD2'] });
    expect(saved.vms.filter(({ replica }) => replica?.to === 'DR')).toHaveLength(4);
  });

  it.each([
    ['One LUN for each machine', 'plain', 20],
    ['LUNs with drive letters', 'plain', 20],
    ['Cluster file system', 'cluster-file-system', 1],
    ['SMB shares', 'smb', 1],
  ])(
    'given the volumes "%s", then the machines are on such volumes, and the cell reads that back',
    (text, kind, count) => {
      const entering = new Entering(proposed()).type(CLUSTERS, 'HVCLUSTER01', {
        Volumes: text,
        Quorum: 'Node and Cloud Majority',
      });
      expect(entering.saved.arrays[0].luns.map((it) => it.kind)).toEqual(Array(count).fill(kind));
      expect(entering.shown(CLUSTERS, 'HVCLUSTER01').Volumes).toBe(text);
    },
  );

  it('given Fibre Channel and then iSCSI again, then the hosts lose and regain their storage ports', () => {
    const entering = new Entering(proposed());
    const ports = (Kind: string) =>
      entering
        .type(STORAGE, 'FLASH01', { Kind })
        .saved.hosts.map(
          ({ fabric, nics }) => `${fabric} ${nics.filter((it) => it.purpose === 'storage').length}`,
        );
    expect(ports('Flash, Fibre Channel')).toEqual(Array(3).fill('fc-32g 0'));
    expect(ports('Flash, iSCSI')).toEqual(Array(3).fill('iscsi-25g 2'));
  });

  it('given a cluster with replicas, when its storage moves to another site, then they stay within its reach', () => {
    const { saved } = new Entering(proposed({ secondSite: 'replicaCluster' }))
      .type(CLUSTERS, 'HVCLUSTER02', { Quorum: 'Node and Cloud Majority' })
      .type(STORAGE, 'FLASH01-B', { Site: 'Site A' });
    const array = saved.arrays.find(({ luns }) =>
      luns.some(({ name }) => name === saved.vms[0].replica!.lun),
    );
    expect(array!.site).toBe('Site B');
    for (const it of saved.arrays) it.site = 'Site A';
    expect(new Entering(saved).problems[0]).toContain('No node of HVCLUSTER02 is in the site of');
  });

  it('given two sites, when the copy gets a time, then it is scheduled', () => {
    const { saved } = new Entering(proposed({ secondSite: 'synchronous' })).type(
      PROTECTION,
      'Copy of FLASH01',
      { Schedule: 'every 2 h' },
    );
    expect(saved.arrays[0].replication).toMatchObject({ kind: 'scheduled', intervalMinutes: 120 });
  });
});

describe.each(SAMPLES)('the sample %s', (name) => {
  const sample = productDatacenter(name);

  it('given one changed cell, then all else is as it was', () => {
    const { saved } = new Entering(sample).type(COMPANY, 'Company', { Name: 'Ours' });
    expect(saved).toEqual({ ...sample, name: 'Ours' });
  });

  it('given new names for all rows, then the file is valid, and has none of the old ones', () => {
    const entering = new Entering(sample);
    const old = new Set<string>();
    for (const table of TABLES.filter((it) => it !== COMPANY && it !== PROTECTION))
      entering.edit(table, (edit) => {
        for (const [i, row] of [...edit.rows.values()].entries()) {
          old.add(edit.columns[0].field(row, edit.workspace)!.text);
          edit.write(row, 'name', `${table.id}${i}`);
        }
      });
    // A port is named freely, and often after its network.
    const left: string[] = [];
    JSON.stringify(entering.saved, function note(this: object, key, value: unknown) {
      if (typeof value === 'string' && old.has(value) && !('purpose' in this && key === 'name'))
        left.push(`${key}: ${value}`);
      return value;
    });
    expect(left).toEqual([]);
  });

  it('given a new machine and the removal of another, then only a service that lost its last one asks for more', () => {
    const entering = new Entering(sample).type(MACHINES, 'NEW', { 'Memory, GB': '0.25' });
    const { problems } = entering.remove(MACHINES, ...entering.names(MACHINES).slice(-2, -1));
    expect(problems.filter((it) => !it.endsWith('needs a machine.'))).toEqual([]);
  });
});

const TEXTS = ['', '1', '64', '2,5', '1 TB', 'x', 'no', 'New one', 'Zürich/2', '__proto__', '9e99', 'None'];

it('given any entries in any sample, then no problem lacks a cell, and a valid file runs without breaking a rule', () => {
  for (let i = 0; i < sampleSize(12, 600); i += 1) {
    const [seed, dice] = [`setup-${i}`, diceOf(`setup-${i}`)];
    const entering = new Entering(
      productDatacenter(dice.pick(SAMPLES.filter((it) => !it.endsWith('company')))),
    );
    for (let step = 0; step < 6; step += 1) {
      const table = dice.pick(TABLES);
      entering.edit(table, (edit) => {
        const roll = dice.roll();
        if (roll < 0.2 || edit.rows.size === 0)
          return (
            table.add &&
            edit.add(dice.pick([...TEXTS.slice(1), ...(table.suggestNew?.(edit.workspace) ?? [])]))
          );
        const [row, column] = [dice.pick([...edit.rows.values()]), dice.pick(edit.columns)];
        if (roll < 0.35) return table.remove && edit.remove([row]);
        return edit.write(
          row,
          column.id,
          dice.pick([...TEXTS, ...(column.field(row, edit.workspace)?.suggest?.('') ?? [])]),
        );
      });
      for (const each of TABLES)
        for (const row of entering.names(each).slice(0, 3)) entering.shown(each, row);
    }
    entering.draft = { ...entering.draft, refused: [] };
    const { problems } = entering;
    expect({ seed, unplaced: problems.filter((it) => !/^[\w ]+, /.test(it)) }).toEqual({
      seed,
      unplaced: [],
    });
    if (problems.length > 0) continue;
    const run = watched(entering.saved);
    run.reach(MINUTE);
    expect({ seed, wrong: run.wrong }).toEqual({ seed, wrong: [] });
  }
});

it('given a proposal and rows that were only named, then each value that can be typed over is marked as assumed', () => {
  const entering = new Entering(proposed({ os: '2022', secondSite: 'replicaHost' }));
  for (const table of TABLES) if (table.add) entering.type(table, `New ${table.id}`);
  const workspace = new Workspace(entering.draft.scenario);
  const unmarked = TABLES.flatMap((table) =>
    table.rows(workspace).flatMap((row) =>
      table
        .columns(workspace)
        .slice(1)
        .flatMap((column) => {
          const field = column.kind === 'check' ? null : column.field(row, workspace);
          return field?.write && !field.isAssumed && !/^(|Any|Default|Unknown)$/.test(field.text)
            ? column.title
            : [];
        }),
    ),
  );
  // The name of a copy says where it is.
  expect([...new Set(unmarked)]).toEqual(['Place']);
});

it('when the editions of a guest are entered, then the file has them', () => {
  const { name } = productDatacenter('reference').vms.find(({ app }) => app === 'sql-server')!;
  const { draft } = new Entering(productDatacenter('reference')).type(MACHINES, name, {
    'Windows edition': 'Datacenter',
    'Application edition': 'Standard',
  });
  expect(draft.scenario.vms.find((it) => it.name === name)).toMatchObject({
    edition: 'Datacenter',
    appEdition: 'Standard',
  });
});
