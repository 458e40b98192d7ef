/** A script is safe on a real server, or there is none. `both-ways.ts` applies the same review to every script that it runs. */
import { describe, expect, it } from 'vitest';
import type { ScriptAction } from '../../../api/client/script-action.ts';
import { ACTION_NAMES } from '../../../simulation/domain/actions.ts';
import { EVIDENCE_TOPICS } from '../../../simulation/domain/import/evidence.ts';
import { namesInFilesOf } from '../../../simulation/domain/import/names-in-files.ts';
import type { Survey } from '../../../plan/risks/model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { fixScriptOf } from '../../../plan/risks/model/script.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { createEngine, type Engine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { NO_SCRIPTS } from '../../view-script/others.ts';
import { stillHeld } from '../../view-script/invented-names.ts';
import { scriptOf } from '../../view-script/script-of.ts';
import { toPrompt } from '../../view-script/script-text.ts';
import { scriptPartsOf, type ScriptPart } from '../../view-script/script.ts';
import { tablesOf } from '../../view-script/testing/tables-of.ts';
import { convert } from '../../../plan/import/inventory/convert/convert.ts';
import { read } from '../../../plan/import/inventory/forms/testing/read.ts';
import { openShell } from '../shell-lab.ts';
import { renamedDesign } from '../../../simulation/replay/files/neutral/renamed-design.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { scenarioIn, type CaseFile } from '../../../testing/random-runs/case-file.ts';
import { sampleSize, IS_THOROUGH } from '../../../testing/sample-size.ts';
import { actionOf, bothWays, contextFor, textOf } from './both-ways.ts';
import { faultsOf } from './safety.ts';
import { drawn, openSample, SAMPLES } from './sample-cases.ts';

/** Yields every action with random arguments. View Script shows a script before the action is accepted. */
function* actionsIn(engine: Engine, seed: string, draws: number): Generator<ScriptAction> {
  for (const name of ACTION_NAMES.filter((it) => !(it in NO_SCRIPTS))) {
    const dice = diceOf(`${name} ${seed}`);
    // The forecast of a rolling update plays the whole update.
    for (let draw = 0; draw < (name === 'updateCluster' ? 1 : draws); draw += 1) {
      const order = drawn(engine, name, dice);
      // In a sample without clusters or virtual machines, a generator may have found nothing to pick.
      const isIncomplete =
        Object.keys(engine.world.vms).length === 0 && Object.values(order?.args ?? {}).includes(undefined);
      if (order?.name === name && !isIncomplete) yield actionOf({ name, args: order.args });
    }
  }
}

const part = (shell: ScriptPart['shell'], ...lines: string[]): ScriptPart[] => [{ shell, on: null, lines }];

it.each([
  ['selects by position', part('vmm', '$Disk = @(Get-VirtualDiskDrive -VM $VM)[1]')],
  ['may find none or several', part('vmm', "$VM = Get-VM | where { $_.Name -eq 'a' }", 'Stop-VM -VM $VM')],
  ['may find none or several', part('powerShell', "Remove-VM -Name 'a' -ComputerName 'b' -Force")],
  ['selects by a wildcard', part('failoverClusters', "Stop-ClusterGroup -Name 'a*'")],
  ['no parameter set', part('vmm', "New-VM -Name 'a' -VM $VM -VMHost $H -Path 'E:' -HighlyAvailable $true")],
  ['no parameter set', part('vmm', "New-VM -Name 'a' -VM $VM -VMHost $H")],
  ['no parameter set', part('vmm', 'Set-VMHostCluster -VMHostCluster $C -PROAutomationLevel Off')],
  ['no parameter set', part('powerShell', '$T | Connect-IscsiTarget -IsPersistent $true -ErrorAction Stop')],
  ['continues after an error', part('powerShell', '$Pool | Update-StoragePool')],
])('given a script that is unsafe, then the review finds "%s"', (fault, script) => {
  expect(faultsOf(script).join('\n')).toContain(fault);
});

/** These have more hosts or machines than the others, but no other kind of action. */
const LARGE = ['half-of-the-nodes-fail', 'software-company', 'twelve-nodes'];

it.each(SAMPLES.filter((sample) => IS_THOROUGH || !LARGE.includes(sample)))(
  'given the sample %s, then the script of every action passes the review',
  (sample) => {
    const engine = openSample(sample);
    const tables = tablesOf(engine.world);
    const scripts = Array.from(actionsIn(engine, sample, sampleSize(3, 20)), (action) =>
      scriptPartsOf(scriptOf(contextFor(engine, action, tables), [action])),
    ).filter((parts) => parts.length > 0);
    expect([...new Set(scripts.flatMap(faultsOf))]).toEqual([]);
    expect(scripts.length).toBeGreaterThan(20);
  },
);

it('given a virtual machine that was renamed since, when its script is run, then it stops before it changes anything', async () => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1 });
  const tables = tablesOf(createEngine(scenario).world);
  const script = scriptOf({ tables, destinations: null }, [{ name: 'turnOffVm', args: { vm: 'vm:1' } }]);
  const { engine, result } = openShell(
    datacenter({ nodes: 2, vmsPerNode: 1, vm: (i) => ({ name: `Other${i}` }) }),
  );
  expect((await result(toPrompt(scriptPartsOf(script)))).text).toContain(
    'Expected exactly one virtual machine VM01.',
  );
  expect(engine.world.jobs).toEqual({});
});

it('given a set whose name is a wildcard pattern, then there is no script', () => {
  const { world } = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, os: '2022' }));
  const args = { group: world.vms['vm:1'].group!, inSet: 'Web*' };
  expect(
    scriptOf({ tables: tablesOf(world), destinations: null }, [{ name: 'configureGroup', args }]),
  ).toEqual({
    none: 'Windows would read the name Web* as a pattern, which can match other sets or rules.',
  });
});

it('given a replica server with a certificate and a volume, then the script asks first, and authorizes one server', async () => {
  const engine = openSample('replica');
  const { id: host, cluster } = Object.values(engine.world.hosts).find(({ name }) => name === 'B1')!;
  const { id: lun } = Object.values(engine.world.luns).find(
    (it) => it.cluster === cluster && it.kind === 'csv',
  )!;
  const args = { host, enabled: true, lun, authentication: 'certificate', port: 443 } as const;
  expect(textOf(engine, { name: 'configureReplicaServer', args })).toMatch(
    /'Stop'\n.*Thumbprint = Read-Host.*\n.*\$Primary = Read-Host[^]*-AllowedPrimaryServer \$Primary /,
  );
  expect(await bothWays({ title: 'certificate', engine, name: 'configureReplicaServer', args })).toBe('');

  accepted(engine, 'removeVmReplication', { vm: 'vm:1' });
  accepted(engine, 'configureReplicaServer', args);
  engine.runUntil(engine.world.now + 600_000);
  const enabling = { vm: 'vm:1', to: host, lun: null, excludedDisks: [], start: true };
  expect(await bothWays({ title: 'certificate', engine, name: 'enableReplication', args: enabling })).toBe(
    '',
  );
});

it('given every fix of Risks for a Hyper-V cluster, then its script passes the review', () => {
  const namesInFiles = { clusters: ['grove'], hosts: [], vms: ['mail'], groups: [], networks: [] };
  const survey = { imported: { namesInFiles, evidence: [], renamed: [] } } as unknown as Survey;
  const candidate = {
    changes: ['witness', 'highlyAvailable', 'allOwners', 'autoStart'].map((kind) => ({ kind, name: 'mail' })),
    fixes: EVIDENCE_TOPICS.map((topic) => ({ kind: 'mend', evidence: { topic, vms: ['mail'] } })),
  } as FixCandidate;
  const [, start, stop, ...lines] = fixScriptOf(candidate, survey, 'grove').split('\n');
  expect([start, stop.trim()]).toEqual(['& {', "$ErrorActionPreference = 'Stop'"]);
  expect(faultsOf(part('powerShell', ...lines))).toEqual([]);
  expect(fixScriptOf(candidate, survey, 'HVCLUSTER01')).toBe('');
});

describe('an import', () => {
  const MACHINES = ['mail', 'shop', 'twin', 'twin', 'a/b'];
  const hostOf = (i: number) => (i % 2 === 0 ? 'oak' : 'elm');
  const csv = (head: string, rows: string[]) => [head, ...rows].join('\n');
  const FILES = [
    csv(
      'Name,State,MemoryAssigned,ProcessorCount,ComputerName,IsClustered',
      MACHINES.map((name, i) => `${name},Running,4294967296,2,${hostOf(i)},True`),
    ),
    csv('Name,State,Cluster,NodeWeight', ['oak,Up,grove,1', 'elm,Up,grove,1']),
    csv('Name,OwnerNode,State,GroupType', [
      'mail,oak,Online,VirtualMachine',
      'SCVMM shop Resources,elm,Online,VirtualMachine',
    ]),
    csv(
      'VMName,ComputerName,ControllerType,ControllerNumber,ControllerLocation,Path',
      MACHINES.flatMap((name, i) =>
        [String.raw`Volume1\os`, String.raw`Volume1\data`, String.raw`Volume2\scratch`].map(
          (file, slot) => `${name},${hostOf(i)},SCSI,0,${slot},C:\\ClusterStorage\\${file}${i}.vhdx`,
        ),
      ),
    ),
  ];
  const imported = async () =>
    scenarioIn(convert(await read(...FILES), { leftOut: [], answers: {} }).file as CaseFile);
  const saved = (scenario: Scenario) => scenarioIn(JSON.parse(JSON.stringify(toFile(scenario))) as CaseFile);

  const scriptsIn = (scenario: Scenario) => {
    const engine = createEngine(scenario);
    engine.runUntil(0);
    const tables = tablesOf(engine.world);
    const scripts = Array.from(actionsIn(engine, 'import', 12), (action) => {
      const script = scriptOf(
        { ...contextFor(engine, action, tables), namesInFiles: namesInFilesOf(scenario) },
        [action],
      );
      const parts = scriptPartsOf(script);
      const text = parts.flatMap(({ on, lines }) => [on && `'${on}'`, ...lines]).join('\n');
      return { action, parts, text, why: 'none' in script ? script.none : '' };
    });
    return { world: engine.world, scripts };
  };

  it('given several disks for each machine, when it is saved and opened, then no script has an invented name', async () => {
    const { world, scripts } = scriptsIn(saved(await imported()));
    expect(Object.values(world.vms).map(({ disks }) => disks.length)).toEqual([2, 2, 2, 2, 2]);
    expect([...new Set(scripts.flatMap(({ parts }) => faultsOf(parts)))]).toEqual([]);

    const { vms, hosts, clusters, luns, networks, resources, groups, library, arrays } = world;
    const invented = [vms, hosts, clusters, luns, networks, resources, groups, library, arrays]
      .flatMap((table) => Object.values<{ name: string }>(table).map(({ name }) => name))
      .filter((name) => !['mail', 'shop', 'oak', 'elm', 'grove'].includes(name));
    const unsafe = scripts.filter(
      ({ text }) =>
        invented.some((name) => text.includes(`'${name}'`)) ||
        /Get-(SCVirtualDiskDrive|SCVirtualNetworkAdapter|ClusterResource -Name)|ClusterStorage|ClusterGroup -Name 'shop'|[\uE000\uE001]/.test(
          text,
        ),
    );
    expect(unsafe.map(({ text }) => text)).toEqual([]);
    expect(scripts.filter(({ why }) => /[\uE000\uE001]/.test(why))).toEqual([]);

    const withScript = scripts.flatMap(({ action, text }) => (text ? action.name : []));
    expect(withScript).toEqual(
      expect.arrayContaining(['turnOffVm', 'liveMigrate', 'pauseNode', 'evacuateNode']),
    );
  });

  it('given a table that names no cluster, and a row without a name, then their stand-ins are not names of the files', async () => {
    const inventory = await read(`${FILES[0]}\n,Running,4294967296,2,oak,True`);
    const { clusters, vms, namesInFiles } = scenarioIn(
      convert(inventory, { leftOut: [], answers: {} }).file as CaseFile,
    );
    expect([clusters.length, vms.length]).toEqual([1, MACHINES.length + 1]);
    expect(namesInFiles).toMatchObject({ clusters: [], hosts: ['oak', 'elm'], vms: ['mail', 'shop'] });
  });

  it('given a disk or a role, then the dialog says which name is unknown', async () => {
    const scenario = await imported();
    const { world } = createEngine(scenario);
    const context = { tables: tablesOf(world), destinations: null, namesInFiles: namesInFilesOf(scenario) };
    const [mail, shop] = ['mail', 'shop'].map((name) =>
      Object.values(world.vms).find((it) => it.name === name)!,
    );
    const disk = mail.disks[1].name!;
    const unknown = 'There is no script, because the imported files do not say what a real server calls';
    expect(scriptOf(context, [{ name: 'removeDisk', args: { vm: mail.id, disk } }])).toEqual({
      none: `${unknown} the disk ${disk}.`,
    });
    const offline = ({ group }: typeof mail) =>
      scriptOf(context, [{ name: 'offlineGroup', args: { group: group! } }]);
    expect(offline(shop)).toEqual({ none: `${unknown} the role shop.` });
    expect(toPrompt(scriptPartsOf(offline(mail)))).toContain(
      "Stop-ClusterGroup -Name 'mail' -Cluster 'grove'",
    );
  });

  it('given a machine that has taken the name of another, then no script selects by that name', async () => {
    const scenario = await imported();
    const engine = createEngine(scenario);
    const [mail, shop] = ['mail', 'shop'].map(
      (name) => Object.values(engine.world.vms).find((it) => it.name === name)!.id,
    );
    const scriptFor = (vm: typeof mail) => {
      const tables = tablesOf(engine.world);
      const namesInFiles = stillHeld(
        namesInFilesOf(scenario)!,
        scenario.vms.map(({ name }) => name),
        tables,
      );
      return scriptOf({ tables, destinations: null, namesInFiles }, [{ name: 'turnOffVm', args: { vm } }]);
    };
    expect([mail, shop].map((vm) => 'none' in scriptFor(vm))).toEqual([false, false]);
    Object.assign(engine.world.vms[mail], { name: 'old mail' });
    Object.assign(engine.world.vms[shop], { name: 'mail' });
    expect([mail, shop].map((vm) => 'none' in scriptFor(vm))).toEqual([true, true]);
  });

  it('given a new disk on the next free channel, then there is no script, since the real channels are not known', async () => {
    const scenario = await imported();
    const context = {
      tables: tablesOf(createEngine(scenario).world),
      destinations: null,
      namesInFiles: namesInFilesOf(scenario),
    };
    const hasScript = (place: string | null) =>
      !(
        'none' in
        scriptOf(context, [
          {
            name: 'addDisk',
            args: { vm: 'vm:1', disk: 'log', type: 'dynamic', sizeMB: 1_024, place, lun: null },
          } as ScriptAction,
        ])
      );
    expect([hasScript(null), hasScript('SCSI 0:9')]).toEqual([false, true]);
  });

  it('given an assumed witness, when only a vote changes, then the script leaves the witness alone', async () => {
    const scenario = await imported();
    const { world } = createEngine(scenario);
    const { id, quorumModel: model, witness } = world.clusters['cluster:1'];
    const resource = world.resources[witness!];
    const lun = resource.type === 'Physical Disk' ? resource.lun : null;
    const script = scriptOf(
      { tables: tablesOf(world), destinations: null, namesInFiles: namesInFilesOf(scenario) },
      [{ name: 'changeQuorum', args: { cluster: id, model, lun, share: null, dynamicQuorum: false } }],
    );
    expect(scriptPartsOf(script).flatMap(({ lines }) => lines)).toEqual([
      'Import-Module FailoverClusters',
      "(Get-Cluster -Name 'grove').DynamicQuorum = 0",
    ]);
  });

  it.each([
    ['by an earlier version', ({ namesInFiles: _names, ...earlier }: Scenario) => earlier],
    ['with neutral names', (scenario: Scenario) => renamedDesign(scenario).scenario],
  ])(
    'given that it was saved %s, then no script names a host, a cluster or a virtual machine',
    async (_, change) => {
      const { world, scripts } = scriptsIn(saved(change(await imported())));
      const names = [world.vms, world.hosts, world.clusters].flatMap((table) =>
        Object.values<{ name: string }>(table),
      );
      expect(scripts.filter(({ text }) => names.some(({ name }) => text.includes(`'${name}'`)))).toEqual([]);
      expect(scripts.find(({ action }) => action.name === 'pauseNode')?.why).toMatch(
        /does not record which of its names are real/,
      );
    },
  );
});
