/** The page's side of a session, over the code of its worker and the real API. */
import { afterEach, expect, it, vi } from 'vitest';
import { openLab } from '../../../mocks/testing/api-lab.ts';
import { ofR2 } from '../../../mocks/testing/files.ts';
import { ApiProblem } from '../../api/client/problem.ts';
import { createWorkerLink } from '../testing/worker-link.ts';
import { SCROLLBACK } from '../worker/messages.ts';
import { serveShell } from '../worker/serve.ts';
import { applyFrame, createDatacenterStore } from '../../console/store/datacenter-store.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { productDatacenter } from '../../testing/datacenters/product-datacenters.ts';
import { readHistory } from '../../console/ui/input/input-history.ts';
import { forwardThrough } from './forward.ts';
import { gesturesOf } from './gesture.ts';
import { Prompt, type StartShell } from './prompt.ts';
import { appended, EMPTY, type Scrollback } from './scrollback.ts';

afterEach(() => void vi.useRealTimers());

const inThisThread: StartShell = (hear) => ({
  post: serveShell((message) => queueMicrotask(() => hear(message))),
  end: () => {},
});

const textOf = ({ blocks }: Scrollback) =>
  blocks.flatMap(({ pieces }) => pieces.map(({ text }) => text)).join('');

const open = async (beforeAction?: () => Promise<void>) => {
  const lab = await openLab();
  const { apiFetch } = createWorkerLink(lab);
  const store = createDatacenterStore();
  const forward = forwardThrough({ apiFetch, beforeAction, store, afterAction: () => {} });
  const prompt = new Prompt(inThisThread, forward, gesturesOf({ apiFetch, store, forward }));
  const state = () => prompt.state.getState();
  const shown = async () => {
    await expect.poll(() => state().isRunning, { interval: 5 }).toBe(false);
    return textOf(state().scrollback);
  };
  const jobs = async () => (await lab.json<{ items: { state: string }[] }>('GET /jobs')).items;
  const hearFrames = () => lab.link.onFrame((frame) => applyFrame(store, frame));
  const undo = async () => (await lab.json<{ text: string }>('POST /timeline/undo', { body: {} })).text;
  return { lab, prompt, state, shown, jobs, hearFrames, undo };
};

it('given lines that are entered at once, then they run in order, and an open block is one input', async () => {
  const { prompt, shown } = await open();
  for (const line of ['$n = 2', 'if ($n) {', '$n * 21', '}']) prompt.enter(line);
  expect(await shown()).toBe('PS> $n = 2\nPS> if ($n) {\n>> $n * 21\n>> }\n42\n');
  expect(readHistory().at(-1)).toBe('if ($n) {\n$n * 21\n}');
});

it('given Read-Host, when it is answered, then the script gets the answer and the history does not', async () => {
  const { prompt, state, shown } = await open();
  prompt.enter("(Read-Host 'Node').ToUpper()");
  await expect.poll(() => state().question, { interval: 5 }).toBe('Node: ');
  // The page may be reloaded while a line waits.
  expect(readHistory().at(-1)).toBe("(Read-Host 'Node').ToUpper()");
  prompt.enter('one');
  expect(await shown()).toContain('Node: one\nONE\n');
  expect(readHistory()).not.toContain('one');
});

it('given a cmdlet that waits, when Ctrl+C is pressed, then its job continues and nothing after it runs', async () => {
  const { prompt, state, shown, jobs } = await open();
  prompt.enter('$kept = 7; Get-VM | SaveState-VM');
  prompt.enter("'dropped'");
  await expect.poll(() => state().waiting, { interval: 5 }).toBe('Job 1 (Save virtual machine state)');
  prompt.cancel();
  prompt.enter('$kept');
  expect(await shown()).toMatch(/SaveState-VM\n\^C\nPS> \$kept\n7\n$/);
  expect(await jobs()).toMatchObject([{ state: 'running' }]);
});

it('given an input behind one that waits, when another datacenter is opened, then it does not run there', async () => {
  const { lab, prompt, state, shown, jobs } = await open();
  prompt.enter('Start-Sleep 600');
  prompt.enter('Get-VM | SaveState-VM -RunAsynchronously');
  await expect.poll(() => state().waiting, { interval: 5 }).toBe('Start-Sleep');
  await lab.json('PUT /datacenter', { body: { scenario: toFile(productDatacenter('two-node')) } });
  expect(await shown()).toContain('Another datacenter was opened');
  expect(await jobs()).toEqual([]);
});

it('given two inputs, when Undo is used, then all of the second is taken back and nothing of the first', async () => {
  const { prompt, shown, jobs, undo } = await open();
  prompt.enter('@(Get-VM)[0] | SaveState-VM -RunAsynchronously');
  prompt.enter('@(Get-VM)[1..3] | SaveState-VM -RunAsynchronously');
  await shown();
  expect(await undo()).toMatch(/^The simulation is paused just before these 3 actions/);
  expect(await jobs()).toHaveLength(1);
});

it.each([
  ['waits for its job', 'Get-VM | SaveState-VM', 'Job 1 (Save virtual machine state)'],
  ['sleeps before its first action', 'Start-Sleep 60; Get-VM | SaveState-VM', 'Start-Sleep'],
])('given a script that %s, when Undo is used, then it stops without an error', async (_, script, what) => {
  const { prompt, state, shown, jobs, hearFrames, undo } = await open();
  hearFrames();
  prompt.enter(script);
  prompt.enter("'dropped'");
  await expect.poll(() => state().waiting, { interval: 5 }).toBe(what);
  expect(await undo()).toMatch(/^The script was stopped\. /);
  expect([await shown(), await jobs()]).toEqual([`PS> ${script}\nUndo stopped the command.\n`, []]);
});

it('given a window that has not heard of the Undo, when its script acts again, then it stops, even inside try', async () => {
  const { prompt, state, shown, jobs, undo } = await open();
  prompt.enter(
    "$vms = Get-VM; foreach ($vm in $vms) { try { SaveState-VM $vm -RunAsynchronously; Read-Host 'Next' } catch { 'caught' } }",
  );
  await expect.poll(() => state().question, { interval: 5 }).toBe('Next: ');
  await undo();
  prompt.enter('');
  expect(await shown()).toMatch(/Next: \n+Undo stopped the command\.\n+$/);
  expect(await jobs()).toEqual([]);
});

it('given the past, when the user declines to continue from there, then the input ends after one question', async () => {
  const problem = {
    type: '/problems/read-only',
    title: '',
    status: 409,
    detail: 'Not started.',
    field: null,
    next: '',
  };
  const asked = vi.fn<() => Promise<void>>(() => Promise.reject(new ApiProblem(problem)));
  const { prompt, shown, jobs } = await open(asked);
  prompt.enter('Get-VM | SaveState-VM');
  expect(await shown()).toContain('Not started.');
  expect([asked.mock.calls.length, await jobs()]).toEqual([1, []]);
});

it('given a variable with a virtual machine, when another datacenter is opened, then it cannot act there', async () => {
  const { lab, prompt, shown, jobs } = await open();
  prompt.enter('$vm = @(Get-VM)[0]');
  await shown();
  await lab.send('PUT /datacenter', { body: { scenario: ofR2 } });
  prompt.enter('SaveState-VM -VM $vm -RunAsynchronously');
  expect(await shown()).toContain('WARNING: Another datacenter is open');
  expect(await jobs()).toEqual([]);
});

it('given an endless loop, then its output keeps coming until Ctrl+C, and variables stay', async () => {
  const { prompt, state, shown } = await open();
  prompt.enter("$kept = 7; while ($true) { 'again' }");
  const last = () => state().scrollback.blocks.at(-1);
  await expect.poll(() => last()?.pieces[0].stream, { interval: 5 }).toBe('output');
  const first = last();
  await expect.poll(() => last() === first, { interval: 5 }).toBe(false);
  prompt.cancel();
  prompt.enter('$kept');
  expect((await shown()).slice(-12)).toBe('PS> $kept\n7\n');
});

it('given a worker that ignores Ctrl+C, then it is ended, and the next input gets a new one', () => {
  vi.useFakeTimers();
  const end = vi.fn<() => void>();
  const start = vi.fn<StartShell>(() => ({ post: () => {}, end }));
  const prompt = new Prompt(
    start,
    async () => null,
    () => ({ forward: async () => null, wait: async () => {}, setAsking: () => {}, end: () => {} }),
  );
  prompt.enter('1');
  prompt.cancel();
  vi.runAllTimers();
  expect(textOf(prompt.state.getState().scrollback)).toContain('the session was ended');
  prompt.enter('2');
  expect([end.mock.calls.length, start.mock.calls.length]).toEqual([1, 2]);
});

it.each([
  ['many lines', 'line\n'.repeat(7_000)],
  ['one endless line', 'x'.repeat(1_500_000)],
])('given %s, then the scrollback keeps the end within its limits', (_, text) => {
  const first = appended(EMPTY, [{ stream: 'output', text }]);
  expect([textOf(first) === text, first.isCut]).toEqual([true, false]);
  const second = appended(first, [{ stream: 'output', text: `${text}end` }]);
  const kept = textOf(second);
  expect([`${text}${text}end`.endsWith(kept), kept.length > text.length, second.isCut]).toEqual([
    true,
    true,
    true,
  ]);
  expect([kept.length <= SCROLLBACK.characters, kept.split('\n').length <= SCROLLBACK.lines + 1]).toEqual([
    true,
    true,
  ]);
});

it('given a session on a host, then the prompt shows it, offers its files, and runs View Script on the VMM server', async () => {
  const { prompt, state, shown } = await open();
  prompt.enter("Enter-PSSession (Get-ClusterNode)[0]; 'a' | Out-File C:\\Temp\\a.txt");
  await shown();
  expect(state()).toMatchObject({ computer: 'NODE1', files: [{ path: 'C:\\Temp\\a.txt', text: 'a\r\n' }] });
  prompt.clear();
  prompt.runScript('(Get-VM)[0].Status', { isForServer: true });
  prompt.enter('hostname');
  expect(await shown()).toBe('PS> (Get-VM)[0].Status\nRunning\n[NODE1]: PS> hostname\nNODE1\n');
});

it('given a refused input of several lines, when it is run anyway, then it runs whole, and the offer ends', async () => {
  const { prompt, state, shown } = await open();
  for (const line of ['if ($false) {', 'Send-MailMessage', '} else { 6 * 7 }']) prompt.enter(line);
  expect(await shown()).toContain('Nothing was run.');
  prompt.runAnyway();
  expect(await shown()).toMatch(/6 \* 7 }\n42\n$/);
  expect(state().refused).toBeNull();
});
