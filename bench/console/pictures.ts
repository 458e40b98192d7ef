/**
 * What a frame of 25,000 virtual machines costs the list. The frames are recorded beforehand and posted by a stand-in, so
 * that a worker that falls behind on a busy computer cannot make them fewer or larger.
 */
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { VmId } from '../../src/simulation/domain/ids.ts';
import type { Engine } from '../../src/simulation/engine/engine.ts';
import type { FromWorker } from '../../src/simulation/protocol/messages.ts';
import type * as Testing from '../../src/simulation/worker/testing/lab.ts';
import type * as Parts from '../../src/simulation/worker/testing/parts.ts';
import { churnOf } from '../churn.ts';
import type * as Datacenter from '../datacenter.ts';
import { LARGEST } from '../engine-rows.ts';
import { runChurnStep } from '../play-engine.ts';
import { infoRow } from '../row.ts';
import { inView, mainThreadMs, type Measure } from './page.ts';

const FRAME_MS = 100;
const SPEED = 20;
const WARMING = 40;
const MEASURED = 160;

/** What a window gets when it opens, and then in each tenth of a second. */
type Recording = { opening: FromWorker[]; tenths: FromWorker[][] };

/** Plays the churn to the worker of a checkout, because frames are not the same in all versions. */
const record = async (root: string): Promise<Recording> => {
  const load = <T>(file: string) => import(pathToFileURL(join(root, file)).href) as Promise<T>;
  const { createLab } = await load<typeof Testing>('src/simulation/worker/testing/lab.ts');
  const { parts } = await load<typeof Parts>('src/simulation/worker/testing/parts.ts');
  const { benchScenario } = await load<typeof Datacenter>('bench/datacenter.ts');
  let engine!: Engine;
  const { clock, window } = await createLab({
    parts: { createEngine: (...what) => (engine = parts.createEngine(...what)), checkInvariants: () => [] },
  });
  const { got, open, transport } = window();
  await open(benchScenario(LARGEST));
  await transport({ kind: 'speed', speed: SPEED });
  clock.turn(FRAME_MS);
  const take = () => got.splice(0).filter(({ type }) => type === 'frame' || type === 'welcome');
  const opening = take().filter((message) => message.type !== 'welcome' || message.stored);
  const vms = Object.keys(engine.world.vms) as VmId[];
  const churn = churnOf(LARGEST, 0, (WARMING + MEASURED + 1) * FRAME_MS * SPEED);
  const tenths = Array.from({ length: WARMING + MEASURED }, () => {
    while (churn[0]?.at <= engine.world.now) runChurnStep(engine, churn.shift()!, vms);
    clock.turn(FRAME_MS);
    return take();
  });
  return { opening, tenths };
};

/** Takes the place of the simulation worker. It answers no query, and plays as many tenths as the channel asks for. */
const standIn = (frameMs: number) => {
  const recording = fetch('recording.json').then((answer) => answer.json() as Promise<Recording>);
  const channel = new BroadcastChannel('bench');
  addEventListener('connect', (event) => {
    const [port] = (event as MessageEvent).ports;
    port.postMessage({ type: 'busy' });
    port.onmessage = () => port.postMessage({ type: 'busy' });
    void recording.then(({ opening }) => opening.forEach((message) => port.postMessage(message)));
    channel.onmessage = async ({ data: count }: MessageEvent<number>) => {
      for (const messages of (await recording).tenths.splice(0, count)) {
        for (const message of messages) port.postMessage(message);
        await new Promise((go) => setTimeout(go, frameMs));
      }
      channel.postMessage('played');
    };
  });
};

const play = (count: number) =>
  new Promise<void>((played) => {
    const channel = new BroadcastChannel('bench');
    channel.onmessage = () => played(channel.close());
    channel.postMessage(count);
  });

export const pictures: Measure = async ({ root, dist }) => {
  const copy = mkdtempSync(join(tmpdir(), 'failover-lab-pictures-'));
  process.on('exit', () => rmSync(copy, { recursive: true, force: true }));
  cpSync(dist, copy, { recursive: true });
  const assets = join(copy, 'assets');
  const worker = readdirSync(assets).find((name) => /^(engine|simulation)\.worker-/.test(name))!;
  writeFileSync(join(assets, worker), `(${standIn.toString()})(${FRAME_MS});`);
  writeFileSync(join(assets, 'recording.json'), JSON.stringify(await record(root)));
  return (browser) =>
    inView(browser, copy, '#/virtual-machines', async (page) => {
      await page.getByRole('gridcell').first().waitFor();
      await page.evaluate(play, WARMING);
      const ms = await mainThreadMs(page, () => page.evaluate(play, MEASURED));
      const how = `${MEASURED} recorded frames of the churn at ${SPEED}x`;
      return [infoRow('frame at 25,000 VMs, list open', ms / MEASURED, 'ms', how)];
    });
};
