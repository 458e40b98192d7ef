/** A script at the prompt, over the real worker and its clock, beside the same script on the command line. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { openLab } from '../../../../mocks/testing/api-lab.ts';
import type { ScriptAction } from '../../../api/client/script-action.ts';
import { HOUR, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { fork } from '../../../simulation/engine/engine.ts';
import { stateHash } from '../../../simulation/engine/kernel/hash.ts';
import { forwardThrough } from '../../views/forward.ts';
import { gesturesOf } from '../../views/gesture.ts';
import { Prompt, type StartShell } from '../../views/prompt.ts';
import { openShell } from '../shell-lab.ts';
import { createWorkerLink } from '../worker-link.ts';
import { serveShell } from '../../worker/serve.ts';
import type { Speed } from '../../../simulation/protocol/frames.ts';
import { applyFrame, createDatacenterStore } from '../../../console/store/datacenter-store.ts';
import { settled } from '../../../simulation/worker/testing/hand-clock.ts';
import { createRunningLab } from '../../../simulation/worker/testing/lab.ts';
import { textOf } from './both-ways.ts';
import { openSample } from './sample-cases.ts';
import { IS_THOROUGH } from '../../../testing/sample-size.ts';

const inThisThread: StartShell = (hear) => ({
  post: serveShell((message) => queueMicrotask(() => hear(message))),
  end: () => {},
});

/** Opens a sample with a paused clock, and a prompt whose every request takes 20 ms of real time. */
const openPrompt = async (sample: string) => {
  const lab = await openLab();
  const file = readFileSync(
    new URL(`../../../../public/datacenters/${sample}.json`, import.meta.url),
    'utf8',
  );
  await lab.json('PUT /datacenter', { body: { scenario: { ...(JSON.parse(file) as object), orders: [] } } });
  await lab.link.transport({ kind: 'pause' });
  const store = createDatacenterStore();
  lab.link.onFrame((frame) => applyFrame(store, frame));
  const direct = createWorkerLink(lab).apiFetch;
  const apiFetch: typeof direct = (path, init) => direct(path, init).finally(() => lab.clock.turn(20));
  const forward = forwardThrough({ apiFetch, store, afterAction: () => {} });
  const prompt = new Prompt(inThisThread, forward, gesturesOf({ apiFetch, store, forward }));
  const state = () => prompt.state.getState();
  const now = async () => (await lab.json<{ at: number }>('GET /time')).at;
  const start = async (text: string) => {
    prompt.runScript(text, { isForServer: true });
    while (state().isRunning && !(state().waiting ?? state().question)) await settled();
  };
  const finish = async () => {
    for (; state().isRunning; await settled()) lab.clock.turn(100);
  };
  return { lab, prompt, state, now, start, finish };
};

const playAt = async (sample: string, text: string, speed: Speed | 'advance') => {
  const { lab, start, finish } = await openPrompt(sample);
  await start(text);
  if (speed === 'advance') void lab.link.transport({ kind: 'advance', ms: 8 * HOUR });
  else
    for (const order of [{ kind: 'speed', speed }, { kind: 'play' }] as const)
      await lab.link.transport(order);
  await finish();
  await lab.link.transport({ kind: 'pause' });
  const reply = await lab.link.ask('state', {});
  if (!reply.ok) throw new Error(reply.message);
  return reply.value;
};

const UPGRADE = { name: 'upgradeCluster', args: { cluster: 'cluster:1', installMinutes: 5 } } as const;
const FAILOVER = {
  name: 'plannedFailover',
  args: { vm: 'vm:3', shutDown: true, reverse: true, start: true },
} as const;

describe('a script at the prompt', () => {
  it.each<[string, ScriptAction, (Speed | 'advance')[]]>([
    ['windows-server-2016', UPGRADE, IS_THOROUGH ? [100, 'max'] : ['max']],
    ['replica', FAILOVER, [1, 5, 20, 100, 'max', 'advance']],
  ])(
    'given %s and the script of %j, then each speed gives the state of the command line',
    async (sample, action, speeds) => {
      const engine = openSample(sample);
      const text = textOf(engine, action)!;
      expect((await openShell(engine).result(text)).outcome).toBe('succeeded');
      expect(engine.world.now).toBeGreaterThan(10 * SECOND);
      for (const speed of speeds) {
        const { at, hash } = await playAt(sample, text, speed);
        const later = fork(engine);
        later.runUntil(at);
        expect({ speed, hash }).toEqual({ speed, hash: stateHash(later.world) });
      }
    },
  );

  it('given the script of an upgrade, then it takes as long as the change plan says', async () => {
    const engine = openSample('windows-server-2016');
    const planned = answer(engine, 'upgradeForecast', UPGRADE.args);
    await openShell(engine).run(textOf(engine, UPGRADE)!);
    // The plan prints minutes. The job and the script look at the cluster every few seconds, at different instants.
    expect(Math.abs(engine.world.now - planned.rounds[0].ms)).toBeLessThan(MINUTE / 2);
  });

  it('given the default speed, then a long sleep takes the real time of one scene, and ends on time', async () => {
    const { lab, start, state, finish } = await openPrompt('two-node');
    await start("Start-Sleep 3600; Get-Date -Format 'HH:mm:ss.fff'");
    await lab.link.transport({ kind: 'play' });
    const from = lab.clock.now();
    await finish();
    expect(Math.round((lab.clock.now() - from) / SECOND)).toBe(5);
    expect(state().spoken).toBe('09:00:00.000');
  });

  it.each([
    ['it asks the user', "Read-Host 'Ready'", () => {}],
    ['it is canceled', 'Start-Sleep 1', (prompt: Prompt) => prompt.cancel()],
  ])('given a script, when %s, then the clock runs on', async (_, text, act) => {
    const { lab, prompt, start, now } = await openPrompt('two-node');
    await start(text);
    act(prompt);
    await lab.advance(HOUR);
    expect(await now()).toBe(HOUR);
  });

  it('given a window that closes while its script works, then the clock runs on', async () => {
    const { clock, window } = await createRunningLab();
    const [own, other] = [window(), window()];
    const args = { id: 'script', isRunning: true, holdsClock: true };
    await other.ask((call) => ({ type: 'timeline', call, name: 'gesture', args }));
    const { at } = await own.hash();
    clock.turn(SECOND);
    expect((await own.hash()).at).toBe(at);
    other.say({ type: 'bye' });
    clock.turn(SECOND);
    expect((await own.hash()).at).toBeGreaterThan(at);
  });
});
