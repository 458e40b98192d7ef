import { afterEach, describe, expect, it } from 'vitest';
import { timeText } from '../../domain/text/clock-text.ts';
import { settled } from '../testing/hand-clock.ts';
import { createLab, createRunningLab } from '../testing/lab.ts';
import type { Journal } from './journal.ts';
import { twoNodes } from '../testing/two-nodes.ts';

const SQL01 = 'vm:1';
const WEB01 = 'vm:2';

describe('storage that fails', () => {
  it('given a full disk, when it fails, then the moment is named that a reload goes back to, and that is true', async () => {
    const { console, clock, disk } = await createRunningLab();
    clock.turn(61_000);
    await settled();
    disk.break(Object.assign(new Error('full'), { name: 'QuotaExceededError' }));
    clock.turn(5_000);
    expect(await console.order('pauseVm', { vm: SQL01 })).toMatchObject({ ok: true });
    disk.fix();
    const { at } = await (await createLab({ disk })).window().hash();
    expect(at).toBeGreaterThan(59_000);
    expect(at).toBeLessThan(62_000);
    expect(console.last('welcome')?.notice).toBe(
      `There is no disk space left for this page. Reloading the page returns the datacenter to ${timeText(twoNodes.startsAt, at)}.`,
    );
  });

  it('given a disk that is full already when a datacenter is opened again, then the moment is named at which it was opened', async () => {
    const { clock, disk } = await createRunningLab();
    clock.turn(61_000);
    await settled();
    disk.break(Object.assign(new Error('full'), { name: 'QuotaExceededError' }));
    const next = await createLab({ disk });
    const console = next.window();
    const { at } = await console.hash();
    next.clock.turn(5_000);
    await settled();
    expect(at).toBeGreaterThan(59_000);
    expect(console.last('welcome')?.notice).toBe(
      `There is no disk space left for this page. Reloading the page returns the datacenter to ${timeText(twoNodes.startsAt, at)}.`,
    );
  });

  it('given a full disk, when another datacenter is opened, then the one is named that a reload goes back to', async () => {
    const { console, disk } = await createRunningLab();
    disk.break(Object.assign(new Error('full'), { name: 'QuotaExceededError' }));
    await console.open({ ...twoNodes, name: 'Later', startsAt: '2008-11-03T14:00:00' });
    await settled();
    expect(console.last('welcome')?.notice).toBe(
      `There is no disk space left for this page. Reloading the page ends this run and returns to "${twoNodes.name}" at 08:00:00.`,
    );
  });

  it('given a disk that has room again, when some time has passed, then everything is stored, what came meanwhile too', async () => {
    const { console, clock, disk } = await createRunningLab();
    await console.order('pauseVm', { vm: SQL01 });
    disk.break();
    await console.order('pauseVm', { vm: WEB01 });
    clock.turn(12_000);
    await settled();
    await console.order('resumeVm', { vm: SQL01 });
    expect(console.last('welcome')?.notice).toMatch(/cannot store data/);
    disk.fix();
    clock.turn(60_000);
    await settled();
    await settled();
    expect(console.last('welcome')?.notice).toBeNull();
    await console.transport({ kind: 'pause' });
    const { hash } = await console.hash();
    const next = (await createLab({ disk })).window();
    expect(disk.stored().entries.map(({ index }) => index)).toEqual([0, 1, 2]);
    expect((await next.hash()).hash).toBe(hash);
  });

  it('given storage that can not be read, when a datacenter is opened, then it works, and nothing is written over what may be there', async () => {
    const written: string[] = [];
    const write = (what: string) => async () => void written.push(what);
    const journal: Journal = {
      contents: async () => null,
      claim: async () => true,
      release: async () => {},
      load: () => Promise.reject(new Error('private window')),
      replace: write('replace'),
      append: write('append'),
      checkpoint: write('checkpoint'),
      tree: async () => {},
      record: async () => {},
      mark: write('mark'),
    };
    const lab = await createLab({ journal });
    const console = lab.window();
    expect(console.got[0]).toMatchObject({
      stored: false,
      notice:
        'This browser cannot store data for this page. If you reload the page, the datacenter restarts from the beginning.',
    });
    await console.open(twoNodes);
    expect(await console.order('pauseVm', { vm: SQL01 })).toMatchObject({ ok: true });
    lab.clock.turn(60_000);
    await settled();
    expect(written).toEqual([]);
  });
});

describe('real names in a local file', () => {
  afterEach(() => void (globalThis.storageConsent = undefined));

  const withRealNamesOpen = async () => {
    const { promise, resolve } = Promise.withResolvers<void>();
    globalThis.storageConsent = promise;
    const lab = await createRunningLab();
    await lab.console.open({ ...twoNodes, name: 'Contoso', realNames: true });
    await lab.console.order('pauseVm', { vm: SQL01 });
    lab.clock.turn(61_000);
    const agree = () => {
      globalThis.storageConsent = undefined;
      resolve();
      return settled();
    };
    await settled();
    return { ...lab, agree, stored: async () => JSON.stringify(await lab.disk.journal().load()) };
  };

  it('given no consent, when the user works, then only the sample before it is stored', async () => {
    const { stored } = await withRealNamesOpen();
    expect(await stored()).toContain(twoNodes.name);
    expect(await stored()).not.toMatch(/Contoso|pauseVm/);
  });

  it('given work in memory, when the user agrees, then that work and all later work are stored', async () => {
    const { console, agree, stored } = await withRealNamesOpen();
    await agree();
    await console.order('pauseVm', { vm: WEB01 });
    expect(await stored()).toContain('Contoso');
    expect((await stored()).match(/"name":"pauseVm"/g)).toHaveLength(2);
  });

  it('given a sample, when the user enters an amount, then it is stored only once the user agrees', async () => {
    const { promise, resolve } = Promise.withResolvers<void>();
    globalThis.storageConsent = promise;
    const { console, clock, disk } = await createRunningLab();
    const stored = async () => JSON.stringify(await disk.journal().load());
    await console.order('pauseVm', { vm: SQL01 });
    await console.order('configureMoney', { salesPerDay: 7_654_321 });
    clock.turn(61_000);
    await settled();
    expect(await stored()).toContain('pauseVm');
    expect(await stored()).not.toContain('7654321');
    globalThis.storageConsent = undefined;
    resolve();
    await settled();
    expect(await stored()).toContain('7654321');
  });

  it('given a full disk, when the user agrees, then the failure is reported', async () => {
    const { console, agree, disk } = await withRealNamesOpen();
    disk.break(Object.assign(new Error('full'), { name: 'QuotaExceededError' }));
    await agree();
    expect(console.last('welcome')?.notice).toMatch(/^There is no disk space left for this page/);
  });
});
