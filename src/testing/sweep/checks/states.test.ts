import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import type { History } from '../../../simulation/engine/testing/random-history.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import type { JournalEntry } from '../../../simulation/protocol/commands.ts';
import { openShell } from '../../../powershell/testing/shell-lab.ts';
import { productDatacenter } from '../../datacenters/product-datacenters.ts';
import { sampleSize } from '../../sample-size.ts';
import { CHECKS } from '../checks.ts';
import { sweptHistory } from '../histories.ts';
import { shownOf, untrueIn, untrueReport, type Shown } from './states.ts';
import { sweep } from '../sweep.ts';

const fault = (at: SimMs, one: Fault): JournalEntry => ({ at, name: 'injectFault', args: { fault: one } });
const powerLoss = (at: SimMs, host: `host:${number}`) => fault(at, { kind: 'nodePowerLoss', host });
const LINK_LOSS = fault(0, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' });

const played = (sample: string, journal: JournalEntry[], afterMs: SimMs): History => {
  const scenario = productDatacenter(sample);
  const engine = createEngine(scenario);
  for (const { at, name, args } of journal) {
    engine.runUntil(at);
    accepted(engine, name, args);
  }
  engine.runUntil(engine.world.now + afterMs);
  return { scenario, journal, engine };
};

const CASES: [string, string, JournalEntry[]][] = [
  [
    'a frozen machine that also has a corrupt file',
    'reference',
    [
      fault(0, { kind: 'vmConfigCorrupt', vm: 'vm:1' }),
      fault(0, { kind: 'hostStorageLoss', host: 'host:1' }),
    ],
  ],
  [
    'a coordinator that loses its path to a volume which other nodes still reach',
    'r2-shared-volumes',
    [fault(0, { kind: 'lunPathLoss', host: 'host:1', lun: 'lun:3' })],
  ],
  [
    'machines that were saved as planned and find no node',
    'two-node',
    [powerLoss(0, 'host:1'), { at: 3 * SECOND, name: 'restartHost', args: { host: 'host:2' } }],
  ],
  [
    'a saved machine whose group fails over',
    'reference',
    [{ at: 0, name: 'saveVm', args: { vm: 'vm:1' } }, powerLoss(MINUTE, 'host:1')],
  ],
  [
    'a cluster that stops after groups have changed their owner',
    'r2-shared-volumes',
    [{ at: 0, name: 'shutDownHost', args: { host: 'host:2' } }, powerLoss(35 * SECOND, 'host:1')],
  ],
  [
    'a host that dies during the failover of its site',
    'four-in-two-sites',
    [
      LINK_LOSS,
      {
        at: 20 * SECOND,
        name: 'failOverSite',
        args: { site: 'site:1', to: null, forced: true, updateDns: false },
      },
      powerLoss(21 * SECOND, 'host:1'),
    ],
  ],
  [
    'a host in maintenance mode that is cut off',
    'four-in-two-sites',
    [
      LINK_LOSS,
      { at: 23 * SECOND, name: 'startMaintenanceMode', args: { host: 'host:3', machines: 'migrate' } },
    ],
  ],
  [
    'a file share witness, and a machine that fits on no node',
    'four-nodes-and-a-spare',
    [
      fault(0, { kind: 'hostStorageLoss', host: 'host:1' }),
      fault(3 * MINUTE, { kind: 'hostStorageLoss', host: 'host:2' }),
      {
        at: 3 * MINUTE,
        name: 'changeQuorum',
        args: { cluster: 'cluster:1', model: 'NFSM', lun: null, share: 'FS2 Witness' },
      },
      { at: 184 * SECOND, name: 'stopClusterService', args: { host: 'host:3' } },
    ],
  ],
];

it.each(CASES)('given %s, then all views agree after every event', (_, sample, journal) => {
  const { states, report } = CHECKS;
  expect(sweep(played(sample, journal, MINUTE), { states, report })).toEqual([]);
});

describe('given a node that has just lost its power', () => {
  const history = played('reference', [powerLoss(0, 'host:1')], SECOND);
  const { engine } = history;
  type Slip = (vm: Shown['machines'][number], host: Shown['hosts'][number]) => unknown;
  const SLIPS: Record<string, Slip> = {
    'tile of a machine': ({ tile }) => (tile.tone = 'stopped'),
    'machine in the list': ({ list }) => (list.status = 'running'),
    'machine on the stage': ({ stage }) => (stage!.state = 'fine'),
    'machine in PowerShell': ({ cmdlet }) => (cmdlet.status = 'Running'),
    'host of a machine': ({ cmdlet }) => (cmdlet.host = 'host:2'),
    'host in the picture': (_, { picture }) => (picture.state = 'fine'),
    'host in the list': (_, { row }) => (row.status = 'OK'),
    'node in the list': (_, { row }) => (row.node = 'Down'),
    'host on the stage': (_, { stage }) => (stage!.state = 'planned'),
    'host in PowerShell': (_, { cmdlet }) => (cmdlet.node = 'Down'),
  };

  it.each(Object.entries(SLIPS))('when a slip changes the %s, then the check names it', (kind, slip) => {
    const shown = shownOf(engine);
    expect(untrueIn(shown, engine.world)).toEqual([]);
    slip(
      shown.machines.find(({ row }) => row.place === 'host:1')!,
      shown.hosts[0],
    );
    expect(untrueIn(shown, engine.world).map((text) => text.split(':')[0])).toContain(kind);
  });

  it('when the report misses that fault, then the check names it', () => {
    expect(untrueReport({ ...history, journal: [] })[0]).toMatch(/^machine in the report: /);
  });
});

// Cmdlets are asynchronous, so the sweep takes the answers that they read. This shows that they print them.
it.each(Array.from({ length: sampleSize(2, 200) }, (_, i) => `prompt ${i}`))(
  'given the history "%s", then VMM cmdlets print the states that the sweep takes for PowerShell',
  async (seed) => {
    const { engine } = sweptHistory(seed);
    const { machines, hosts } = shownOf(engine);
    const { run } = openShell(engine);
    const printed = async (input: string) => (await run(input)).split('\n').filter(Boolean).toSorted();
    expect(
      await printed('Get-SCVirtualMachine | % { "$($_.Name) $($_.StatusString) $($_.HostName)" }'),
    ).toEqual(
      machines
        .map(({ cmdlet: { name, status, host } }) => `${name} ${status} ${engine.world.hosts[host].name}`)
        .toSorted(),
    );
    expect(
      await printed('Get-SCVMHost | % { "$($_.Name) $($_.ClusterNodeStatus) $($_.OverallStateString)" }'),
    ).toEqual(hosts.map(({ row, cmdlet }) => `${row.name} ${cmdlet.node ?? ''} ${cmdlet.status}`).toSorted());
  },
);
