/** Drills through the real worker, its drill controller and its redactor, with nothing but the prompt. */
import { describe, expect, it } from 'vitest';
import { FAULT_CATALOGUE, FAULT_KINDS } from '../../../simulation/domain/faults.ts';
import { DRILLS } from '../../model/drills.ts';
import { HOUR, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { openDrillShell, openShell, shellOver } from '../../../powershell/testing/shell-lab.ts';
import { createWorkerLink } from '../../../powershell/testing/worker-link.ts';
import type { AnswerOf } from '../../../api/contract/operations.ts';
import type { ApiLab } from '../../../../mocks/testing/api-lab.ts';
import { IS_THOROUGH } from '../../../testing/sample-size.ts';
import { openRedactedLab, scenarioWith } from './redacted-lab.ts';

const verdictIn = async ({ send, json, clock }: ApiLab) => {
  await send('POST /exercise', { body: { kind: 'finish' } });
  for (;;) {
    clock.turn(100);
    const { exercise } = await json<AnswerOf<'exercise'>>('GET /exercise');
    if (exercise?.kind === 'drill' && exercise.debrief) return exercise.debrief.verdict;
  }
};

describe('a learner who has only the prompt', () => {
  it('given "Before the weekend", then validation shows what to correct, and the score is 100', async () => {
    const { run, lab } = await openDrillShell(bundledDrill('before-the-weekend'));
    const findings = await run('Test-Cluster | Out-Null');
    expect(findings).toMatch(/a witness is recommended/);

    await run('Get-ClusterNode | Where-Object State -eq Paused | Resume-ClusterNode');
    await run('Set-ClusterQuorum -NodeAndDiskMajority (Get-ClusterAvailableDisk).Name');
    await run('(Get-ClusterGroup VM-LOAD01).Priority = 1000');
    expect(await verdictIn(lab)).toMatchObject({ score: 100, passed: true });
  });

  it('given "SQL Server does not start", then the log shows the lack of memory, and the score is 100', async () => {
    const { run, lab } = await openDrillShell(bundledDrill('sql-does-not-start'));
    expect(await run('(Get-ClusterNode | Where-Object State -ne Up).Name')).toBe('HVNODE03');
    expect(await run('$failed = Get-ClusterGroup | Where-Object State -eq Failed; $failed.Name')).toBe(
      'VM-SQL01',
    );
    expect(await run("Get-ClusterLog -TimeSpan 5 | Where-Object { $_ -match 'VM-SQL01' }")).toMatch(/memory/);
    expect(await run('(Get-ClusterNode HVNODE02 | Get-ClusterGroup VM-TEST*).Name')).toBe('VM-TEST01');

    await run('Move-ClusterVirtualMachineRole VM-TEST01 -Node HVNODE01');
    expect(await run('"$(($failed | Start-ClusterGroup).State)"')).toBe('Online');
    await lab.send('POST /exercise', { body: { kind: 'answer', question: 0, answer: 2 } });
    expect(await verdictIn(lab)).toMatchObject({ score: 100, passed: true });
  });
});

const TYPED_STEP = /^(\d\d:\d\d(?::\d\d)?): .* PowerShell: (.+)$/;

/** The solutions and alternatives in which every step has a time and a command. */
const TYPED_SOLUTIONS = DRILLS.flatMap(({ id }) => {
  const drill = bundledDrill(id);
  return drill.variants.flatMap((one, variant) =>
    [one, ...(one.alternatives ?? [])]
      .map(({ steps }, way) => ({ id, drill, variant, way, steps }))
      .filter(({ steps }) => steps.length > 0 && steps.every((step) => TYPED_STEP.test(step))),
  );
});

describe('the commands that a debrief shows', () => {
  // An updating run is waited for second by second, which takes too long for the usual sample.
  it.each(TYPED_SOLUTIONS.filter(({ id }) => IS_THOROUGH || id === 'empty-a-host'))(
    'given $id, variant $variant, when those of solution $way are typed at their times, then the drill is passed',
    async ({ drill, variant, way, steps }) => {
      const { result, run, lab } = await openDrillShell(drill, variant, 'firstNode');
      for (const step of steps) {
        const [, time, command] = TYPED_STEP.exec(step)!;
        const [hours, minutes, seconds = 0] = time.split(':').map(Number);
        const now = Number(await run('(Get-Date).TimeOfDay.TotalSeconds'));
        await lab.advance(
          Math.max(0, Math.round(hours * HOUR + minutes * MINUTE + (seconds - now) * SECOND)),
        );
        const { outcome, text } = await result(command);
        expect(outcome, `${command}\n${text}`).toBe('succeeded');
      }
      for (const [question, answer] of drill.variants[variant].answers.entries())
        await lab.send('POST /exercise', { body: { kind: 'answer', question, answer } });
      expect(await verdictIn(lab)).toMatchObject(way === 0 ? { score: 100 } : { passed: true });
    },
  );
});

const EVERYTHING = [
  '',
  'Node',
  'Group',
  'Resource',
  'Network',
  'NetworkInterface',
  'Quorum',
  'SharedVolume',
  'SharedVolumeState',
  'AvailableDisk',
]
  .map((noun) => `Get-Cluster${noun} | Format-List *`)
  .concat('Get-ClusterLog', 'cluster node', 'cluster res')
  .join('\n');

/** Nothing in Windows shows these until a check or a heartbeat fails. */
const SILENT = ['clusterServiceHang', 'witnessShareDown', 'reservationStolen', 'resourceHang'] as const;

describe('what a drill hides', () => {
  const shellsAround = async (kind: (typeof FAULT_KINDS)[number]) => {
    const { scenario, order } = scenarioWith(kind);
    const { api, reach } = await openRedactedLab(scenario);
    const { run } = shellOver(createWorkerLink({ ...api, advance: async () => {} } as unknown as ApiLab));
    const at = async (ms: number) => (await reach(order.at + ms), run(EVERYTHING));
    return { at };
  };

  it.each(SILENT)(
    'given the fault %s, then the prompt prints the same just before and after it',
    async (kind) => {
      const { at } = await shellsAround(kind);
      const before = await at(-1);
      expect([before, await at(0)]).toEqual([expect.stringContaining('OwnerNode'), before]);
    },
  );

  it.each(IS_THOROUGH ? FAULT_KINDS : (['nodePowerLoss', 'split'] as const))(
    'given the fault %s, then the prompt does not name it while its effects show',
    async (kind) => {
      const printed = await (await shellsAround(kind)).at(2 * MINUTE);
      expect(printed).not.toMatch(/inject|fault:\d/i);
      expect(printed).not.toContain(FAULT_CATALOGUE[kind].inject);
    },
  );

  it('given a cluster service that hangs, then the log shows it only outside of a drill', async () => {
    const { engine, order } = scenarioWith('clusterServiceHang');
    runTimedAction(engine, order);
    engine.runUntil(order.at + 1);
    expect(await openShell(engine).run('Get-ClusterLog')).toMatch(/stopped responding/);
    expect(await (await shellsAround('clusterServiceHang')).at(1)).not.toMatch(/stopped responding/);
  });

  it('given a cluster that does not start, then no command says that it lacks votes', async () => {
    const { run } = await openDrillShell(bundledDrill('the-wrong-node-first'));
    const printed = await run(
      'Get-ClusterNode; Get-ClusterQuorum; Set-ClusterQuorum -NoWitness; Start-Cluster -Wait 1',
    );
    expect(printed.match(/is not running/g)).toHaveLength(4);
    expect(printed).not.toMatch(/vote|majority|domain controller/i);
  });
});
