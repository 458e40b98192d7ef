/** Variants of a drill that are meant to look alike: page, API and prompt show the same, until evidence is obtained. */
import { describe, expect, it } from 'vitest';
import { OPERATIONS } from '../../../api/contract/operations.ts';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../../model/drills.ts';
import type { Inquiry } from '../../../simulation/domain/exercise/evidence.ts';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import { KINDS } from '../../../simulation/domain/records.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { openDrillShell } from '../../../powershell/testing/shell-lab.ts';
import { ALL_OFFERS } from '../../../testing/actions/all-offers.ts';
import { IS_THOROUGH } from '../../../testing/sample-size.ts';

/** `harmless` is typed at the prompt. Some of it is refused, and the refusals must be the same, too. */
const ALIKE: { id: string; harmless: string[]; tells: Omit<Inquiry, 'at'> }[] = [
  {
    id: 'the-other-room-is-silent',
    harmless: [
      'Test-Connection HVNODE01, HVNODE05, VM-SQL01, VM-FS01 -Quiet',
      'Start-VMHost HVNODE01; Stop-Computer HVNODE02 -Force; Start-VM VM-FS01; Remove-ClusterNode HVNODE03 -Force',
      'Restart-Computer HVNODE05 -Force',
    ],
    tells: { evidence: 'controller', of: 'HVNODE01' },
  },
  {
    id: 'site-a-is-silent',
    harmless: [
      'Test-Connection HV-A1, HV-B2, VM-SQL01 -Quiet',
      'Stop-Computer HV-A1 -Force; Start-ClusterGroup VM-SQL01; Set-ClusterQuorum -NoWitness',
      'Restart-Computer HV-B2 -Force',
    ],
    tells: { evidence: 'call' },
  },
  {
    id: 'sql-is-unreachable',
    harmless: [
      'Test-Connection HVNODE02, VM-WEB01 -Quiet',
      'Invoke-Command -ComputerName VM-SQL01 { 1 }; Start-VM VM-SQL01 -ComputerName HVNODE02',
      'Move-ClusterVirtualMachineRole VM-SQL01 -Node HVNODE01 -MigrationType Live',
    ],
    tells: { evidence: 'ping', of: 'VM-SQL01' },
  },
];

const QUERIES: Partial<Record<string, string>> = {
  verdicts: ALL_OFFERS,
  deletion: 'vms=vm:2',
  vmLoad: 'points=changes',
  recentFailures: 'of=vm:2',
  clusterProposal: 'node=host:1',
  costForecast: 'ms=60000',
  performance: 'key=vms|running',
  ratings: 'vms=vm:2',
  plannedRatings: 'ramMB=1024',
};

/** The second virtual machine is VM-SQL01 or stands beside it. The plan of costs knows no faults, and takes seconds. */
const ROUTES = Object.entries(OPERATIONS)
  .filter(([name, { method }]) => method === 'GET' && !['openapi', 'packedList', 'costPlan'].includes(name))
  .map(
    ([name, { path }]) =>
      `${path.replace('{vm}', 'vm:2').replaceAll(/\{(\w+)\}/g, '$1:1')}?${QUERIES[name] ?? ''}`,
  )
  .concat(
    KINDS.map((kind) => `/packed/${kind}`),
    ['/events', '/hosts', '/virtual-machines'].map((path) => `${path}?asOf=${2 * MINUTE}`),
  );

const READING = [
  ...['', 'Node', 'Group', 'Resource', 'NetworkInterface', 'Quorum', 'SharedVolumeState'].map(
    (noun) => `Get-Cluster${noun} | Format-List *`,
  ),
  'Get-ClusterLog',
  'Get-WinEvent -LogName System',
  'Get-SCVMHost | Format-List *',
  'Get-SCVirtualMachine | Format-List *',
].join('\n');

/** The first attempt at a drill whose only cause is this one. */
const sit = async (drill: Drill, variant: number) => {
  const variants = drill.variants.with(0, drill.variants[variant]);
  const { lab, run } = await openDrillShell({ ...drill, variants });
  const frames: string[] = [];
  lab.link.onFrame((frame) => frames.push(JSON.stringify(frame)));
  const look = async () => {
    const seen: Record<string, unknown> = { prompt: await run(READING) };
    for (const route of ROUTES) {
      const response = await lab.send(`GET ${route}`);
      seen[route] = [response.status, ...response.headers, await response.text()];
    }
    return { ...seen, frames: frames.splice(0) };
  };
  const obtain = async (inquiry: Omit<Inquiry, 'at'>) => {
    await lab.send('POST /exercise', { body: { kind: 'evidence', ...inquiry } });
    await lab.advance(5 * MINUTE);
    return (await lab.json<{ exercise: ShownDrill }>('GET /exercise')).exercise.evidence.at(-1)!.answer;
  };
  return { lab, run, look, obtain };
};

it('given a drill with a seat, then its variants are meant to look alike', () => {
  const seated = DRILLS.filter(({ id }) => bundledDrill(id).seat).map(({ id }) => id);
  expect(ALIKE.map(({ id }) => id)).toEqual(expect.arrayContaining(seated));
});

// Only the last one depends on the redaction. With a seat, both variants show one and the same datacenter.
describe.each(IS_THOROUGH ? ALIKE : ALIKE.slice(1))(
  'given the first two variants of $id',
  ({ id, harmless, tells }) => {
    it('when time passes and the learner tries harmless things, then only evidence tells them apart', async () => {
      const drill = bundledDrill(id);
      const both = [await sit(drill, 0), await sit(drill, 1)];
      const alike = async (step: (one: (typeof both)[number]) => Promise<unknown>) =>
        expect(await step(both[1])).toEqual(await step(both[0]));

      for (const line of harmless) {
        if (IS_THOROUGH) await alike(({ look }) => look());
        await alike(({ run }) => run(line));
        await alike(({ lab }) => lab.advance(40 * SECOND));
      }
      await alike(({ lab }) => lab.advance(5 * MINUTE));
      await alike(({ look }) => look());
      expect(await both[1].obtain(tells)).not.toEqual(await both[0].obtain(tells));
    });
  },
);
