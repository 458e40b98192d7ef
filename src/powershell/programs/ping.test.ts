import { describe, expect, it } from 'vitest';
import { attemptScenarioOf } from '../../simulation/domain/exercise/drill.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { bundledDrill } from '../../learn/drill/testing/drills.ts';
import { openDrillShell, openShell } from '../testing/shell-lab.ts';

const shellAfter = (id: string, variant: number) => {
  const scenario = attemptScenarioOf(bundledDrill(id), variant);
  const engine = createEngine(scenario);
  for (const order of scenario.orders) runTimedAction(engine, order);
  return openShell(engine);
};

describe('Test-Connection', () => {
  it.each([
    ['a guest that hangs', 'sql-is-unreachable', 0, 'VM-SQL01, VM-WEB01', 'False True'],
    ['an application that has stopped', 'sql-is-unreachable', 1, 'VM-SQL01', 'True'],
    ['a missing virtual network', 'sql-is-unreachable', 3, 'VM-WEB01, HVNODE02', 'False True'],
    ['a room without power', 'the-other-room-is-silent', 0, 'HVNODE01, HVNODE05', 'False True'],
    ['a split', 'the-other-room-is-silent', 1, 'HVNODE02, HVNODE04, VM-FS01', 'True False False'],
    ['a cut line between sites', 'site-a-is-silent', 1, 'HV-A2, HV-B1', 'True False'],
  ])(
    'given %s, when the first running node pings, then only what it reaches replies',
    async (_, id, variant, names, replies) => {
      const { run, engine } = shellAfter(id, variant);
      await run(
        `Enter-PSSession ${Object.values(engine.world.hosts).find(({ power }) => power.kind === 'on')!.name}`,
      );
      expect(await run(`"$(Test-Connection ${names} -Quiet)"`)).toBe(replies);
    },
  );

  it('given no -Quiet, then replies are listed, and silence is an error', async () => {
    const { run } = shellAfter('sql-is-unreachable', 0);
    expect(await run('"$((Test-Connection VM-WEB01 -Count 2).Destination)"')).toBe('VM-WEB01 VM-WEB01');
    expect(await run('Test-Connection VM-SQL01')).toContain(
      "Testing connection to computer 'VM-SQL01' failed",
    );
  });

  it('given a drill, then it bypasses the redaction, takes its time and is listed as evidence', async () => {
    const drill = bundledDrill('sql-is-unreachable');
    const { run, lab } = await openDrillShell(drill, 1);
    expect(await run('Test-Connection vm-sql01 -Quiet')).toBe('True');
    expect(await lab.json('GET /time')).toMatchObject({ at: drill.takeoverMs + 10 * SECOND });
    expect(await lab.json('GET /exercise')).toMatchObject({
      exercise: { evidence: [{ text: 'Ping VM-SQL01', answer: { text: 'VM-SQL01 replies.' } }] },
    });
  });
});
