/** The figures that views and dialogs draw are those of the engine's answers, at several instants of random histories. */
import { afterAll, expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { closeAll, performClicks } from './clicks.ts';
import { DATACENTER_SCREENS } from './figures/datacenter.ts';
import { HOST_SCREENS } from './figures/hosts.ts';
import { MACHINE_SCREENS } from './figures/machines.ts';
import type { ScreenContext } from './figures/statement.ts';
import { beginHistory, SEED, type History } from './history.ts';
import { readText } from './reading.ts';
import { openWindow, setUpPage } from './window.tsx';
import { IS_THOROUGH } from '../sample-size.ts';

setUpPage();

const SCREENS = Object.entries({ ...DATACENTER_SCREENS, ...HOST_SCREENS, ...MACHINE_SCREENS });
const SAMPLES = ['two-node', 'three-nodes', 'replica', 'two-sites', 'reference'];

/** How often each kind of statement was compared. */
const judged = new Map(SCREENS.map(([screen]) => [screen, 0]));
const count = (kind: string, more: number) => judged.set(kind, (judged.get(kind) ?? 0) + more);

/** True until each kind of statement of a screen has been compared. */
const hasUnjudged = (screen: string): boolean => {
  const kinds = [...judged].filter(([kind]) => kind.startsWith(`${screen}: `));
  return kinds.length === 0 || kinds.some(([, times]) => times === 0);
};

/** Returns all screens, or only those that still lack a kind of statement. */
const screensToRead = (isAll: boolean) =>
  SCREENS.filter(([screen]) => IS_THOROUGH || isAll || hasUnjudged(screen));

const givenBy = ({ twin, dice }: History): ScreenContext => {
  const { world } = twin;
  const vms = Object.values(world.vms);
  const hit = vms.filter(({ pastOutages }) => pastOutages.length > 0);
  const host =
    dice.pick(Object.values(world.hosts).filter(({ cluster, power }) => cluster && power.kind === 'on')) ??
    world.hosts['host:1'];
  return {
    world,
    ask: (name, args) => answer(twin, name, args) as never,
    name: (id) => ({ ...world.hosts, ...world.vms, ...world.luns })[id].name,
    clock: (at) => new Date(Date.parse(`${world.datacenter.startsAt}Z`) + at).toISOString().slice(11, 19),
    host: host.id,
    vm: dice.pick(hit.length > 0 ? hit : vms).id,
    cluster: host.cluster ?? 'cluster:1',
  };
};

/** A figure must not be the beginning or the end of a longer one. */
const patternOf = (said: string): RegExp => {
  const parts = said
    .replaceAll(/\s+/g, ' ')
    .split('*')
    .map((part) => part.replaceAll(/[$()+.?[\\\]^{|}]/g, String.raw`\$&`));
  return new RegExp(
    `${/^\d+ /.test(said) ? String.raw`(?<!\d)` : ''}${parts.join('.*')}${/\d$/.test(said) ? String.raw`(?!,?\d)` : ''}`,
  );
};

const compare = async (history: History, screens: typeof SCREENS) => {
  const given = givenBy(history);
  if (screens.length === 0) return;
  const window = await openWindow(history.worker, '#/library');
  for (const [screen, { address, clicks = [], says }] of screens) {
    await window.go(address(given));
    if (await performClicks(window, clicks)) {
      const text = readText();
      count(screen, 1);
      for (const [kind, said] of Object.entries(says(given))) {
        const all = [said].flat().filter((one): one is string => Boolean(one));
        count(`${screen}: ${kind}`, all.length);
        const missing = all.filter((one) => !patternOf(one).test(text));
        expect
          .soft(missing, `${screen}: ${kind}, after\n${history.steps.join('\n')}\nin ${text}`)
          .toEqual([]);
      }
    }
    await closeAll(window);
  }
  window.close();
};

it.each(SAMPLES)(`given %s and the seed ${SEED}, then each figure is that of the engine`, async (sample) => {
  const history = await beginHistory(productDatacenter(sample), sample);
  const { twin, give, giveAny, wait } = history;
  const compareScreens = () => compare(history, screensToRead(false));
  // The fixed sample reads every screen in the first datacenter, during a failover and after random actions.
  const compareAllScreens = () => compare(history, screensToRead(sample === SAMPLES[0]));
  const isBooting = () =>
    Object.values(twin.world.vms).some(({ outage, phase }) => outage && phase.kind === 'running');
  await give('turnOffVm', { vm: Object.keys(twin.world.vms).at(-1) });
  // A synchronous copy has no backlog to show.
  await history.tryTo('configureReplication', { array: 'array:1', kind: 'scheduled', intervalMinutes: 15 });
  await wait(2 * HOUR + 100 * SECOND);
  await compareScreens();
  await give('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
  for (let turns = 0; turns < 40 && !isBooting(); turns += 1) await wait(10 * SECOND);
  await wait(15 * SECOND);
  await compareAllScreens();
  expect(judged.get('Overview: rate')).toBeGreaterThan(0);
  await wait(10 * MINUTE);
  for (const step of [giveAny, wait, giveAny, wait]) await step();
  await compareAllScreens();
  await history.tryTo('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } });
  await wait(10 * MINUTE);
  await compareScreens();
});

afterAll(() => {
  const never = [...judged].flatMap(([kind, times]) => (times === 0 ? kind : []));
  if (never.length > 0) throw new Error(`Never judged: ${never.join('; ')}`);
});
