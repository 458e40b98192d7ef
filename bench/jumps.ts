/**
 * Clicks 100 times on the strip after 30 minutes with 40 faults and actions, in all views in turn. Each state is compared
 * with a headless run, and each view with that of a browser that ran straight there: node bench/jumps.ts [FILE]
 */
import type { Lab, ViewTitle } from '../e2e/console.ts';
import { MINUTE } from '../src/simulation/domain/units.ts';
import { createEngine } from '../src/simulation/engine/engine.ts';
import { stateHash } from '../src/simulation/engine/kernel/hash.ts';
import { keyedRandom } from '../src/simulation/engine/kernel/random.ts';
import type { Answer } from '../src/simulation/protocol/queries.ts';
import { parseScenario } from '../src/simulation/scenario/parse.ts';
import { withPage } from './chromium.ts';
import { datacenterFile, labOn, put, timesText, withBuiltApp, type File } from './history.ts';

const JUMPS = 100;
const VIEWS: ViewTitle[] = [
  'Overview',
  'Hosts',
  'Virtual Machines',
  'Storage',
  'Jobs',
  'Validation',
  'Events',
  'Outages',
];

/** Every three minutes, a virtual machine is reset, another one crashes, and a host loses power for a minute. */
const ordersFor = ({ hosts, vms }: File) =>
  Array.from({ length: 10 }, (_, round) => {
    const power = { fault: 'nodePowerLoss', host: hosts[round % hosts.length].name };
    return [
      { do: 'resetVm', vm: vms.at(-1 - round)!.name },
      { do: 'injectFault', fault: 'vmWorkerCrash', vm: vms[round + 3].name },
      { do: 'injectFault', ...power },
      { do: 'healFault', ...power },
    ].map((order, place) => ({ ...order, at: `${round * 180 + [10, 15, 20, 80][place]}s` }));
  }).flat();

const plain = datacenterFile(process.argv[2]);
const file = { ...plain, orders: ordersFor(plain), until: '30m' };

const freshHash = (commands: Answer<'state'>['commands'], until: number): string => {
  const read = parseScenario(file);
  if (!read.ok) throw new Error(read.problems[0].reason);
  const engine = createEngine(read.scenario);
  for (const { at, name, args } of commands.filter((one) => one.at <= until)) {
    engine.runUntil(at);
    engine.order(name, args);
  }
  engine.runUntil(until);
  return stateHash(engine.world);
};

/** Runs in the page. Measures from the next press to the painted new instant, and notes the rows of that first picture. */
const watchJump = () => {
  const clock = () => document.querySelector('[role=slider]')!.ariaValueText;
  const before = clock();
  const done = new Promise<{ ms: number; rows: string[] }>((resolve) => {
    const look = (began: number) => {
      if (clock() === before) return void requestAnimationFrame(() => look(began));
      const rows = [...document.querySelectorAll('.ui-view-main [role=row]')]
        .slice(1)
        .map((row) => row.textContent);
      setTimeout(() => resolve({ ms: performance.now() - began, rows }));
    };
    addEventListener('pointerdown', ({ timeStamp }) => look(timeStamp), { once: true, capture: true });
  });
  return { done };
};

/** The text of the view once it stays the same. Details are left out, because they depend on what was selected. */
const viewText = async ({ page }: Lab): Promise<string> => {
  for (let last = ''; ; await page.waitForTimeout(150)) {
    await page.locator('.performance[aria-busy=true]').waitFor({ state: 'hidden' });
    const text = (await page.locator('.ui-view-main').textContent())!;
    if (text === last && !/Loading|Validating/.test(text)) return text;
    last = text;
  }
};

type Jump = { view: ViewTitle; at: number; ms: number; text: string; hash: string; isMixed: boolean };

const jumpAbout = async (lab: Lab): Promise<Jump[]> => {
  const { page } = lab;
  const jumps: Jump[] = [];
  await put(page, '/view', { asOf: 0 });
  for (let draw = 0, last = 0; jumps.length < JUMPS; draw += 1) {
    const fraction = 0.01 + 0.98 * keyedRandom('jumps', 'randomFault', 'strip', draw);
    // So close that both could snap to one mark, which would be no jump.
    if (Math.abs(fraction - last) < 0.02) continue;
    last = fraction;
    const view = VIEWS[Math.floor((jumps.length * VIEWS.length) / JUMPS)];
    if (view !== jumps.at(-1)?.view) await lab.show(view).then(() => viewText(lab));
    const { x, y, width } = (await lab.strip.boundingBox())!;
    const watch = await page.evaluateHandle(watchJump);
    await page.mouse.click(x + fraction * width, y + 50);
    const { ms, rows } = await watch.evaluate(({ done }) => done);
    await page.keyboard.press('0');
    const { at, hash } = await lab.read<Answer<'state'>>('/datacenter/reproduction?asOf=shown');
    const text = await viewText(lab);
    jumps.push({
      view,
      at,
      ms,
      hash,
      text,
      isMixed: rows.some((row) => /\d/.test(row) && !text.includes(row)),
    });
  }
  return jumps;
};

const otherViews = async (lab: Lab, jumps: readonly Jump[]): Promise<string[]> => {
  const wrong: string[] = [];
  let now = 9_000;
  await lab.runFile(file, now);
  // The view gets the height that it has above the open strip.
  await lab.statusBar.evaluate(({ style }) => void (style.height = 'var(--bar-time-open)'));
  for (const { view, at, text } of jumps.toSorted((a, b) => a.at - b.at)) {
    await lab.show(view === 'Jobs' ? 'Hosts' : 'Jobs');
    if (at > now) await put(lab.page, '/transport', { kind: 'advance', ms: at - now });
    now = at;
    await lab.show(view);
    const fresh = await viewText(lab);
    const from = Math.max(0, text.split('').findIndex((letter, place) => letter !== fresh[place]) - 40);
    if (fresh !== text)
      wrong.push(
        `${view} at ${at} ms: "${text.slice(from, from + 100)}", not "${fresh.slice(from, from + 100)}"`,
      );
  }
  return wrong;
};

await withBuiltApp(async (browser, url) => {
  const { commands, jumps } = await withPage(browser, async (page) => {
    const lab = await labOn(page, url);
    const end = (await lab.runFile(file, 30 * MINUTE)) as Answer<'state'>;
    return { ...end, jumps: await jumpAbout(lab) };
  });
  const wrongHashes = jumps.filter(({ at, hash }) => hash !== freshHash(commands, at)).length;
  const mixed = jumps.filter(({ isMixed }) => isMixed).length;
  for (const [view, its] of Map.groupBy(jumps, (jump) => jump.view))
    console.log(view.padEnd(18), timesText(its.map(({ ms }) => ms)));
  console.log(
    `${JUMPS} jumps after ${commands.length} faults and actions: ${timesText(jumps.map(({ ms }) => ms))}`,
  );
  console.log(`${wrongHashes} wrong hashes, ${mixed} pictures with rows of another instant`);
  const wrong = await withPage(browser, async (page) => otherViews(await labOn(page, url), jumps));
  console.log([`${wrong.length} views differ from a straight run`, ...wrong].join('\n'));
  if (wrongHashes + mixed + wrong.length > 0) process.exitCode = 1;
});
