/** A tab as a person handles it, with a real mouse and keyboard. Each method waits until what it needs is there. */
import { expect, test } from '@playwright/test';
import { writeFileSync } from 'node:fs';
import type { Browser } from './browser.ts';

/** The codes that WebDriver has for keys without a character. */
export const KEYS = { enter: '\uE006', escape: '\uE00C' };

const POLL = { intervals: [100] };

/**
 * Runs in the page. Returns the center of the first element with this text, once it is enabled, stands still and is not
 * covered; otherwise the reason.
 */
const centerOf = async (selector: string, start: string) => {
  const element = [...document.querySelectorAll<HTMLElement>(selector)].find((one) =>
    (one.ariaLabel ?? one.textContent).replaceAll(/\s+/g, ' ').trim().startsWith(start),
  );
  if (!element) return 'not found';
  if (element.matches(':disabled, [aria-disabled=true]')) return 'disabled';
  element.scrollIntoView({ block: 'nearest' });
  const center = async () => {
    await new Promise(requestAnimationFrame);
    const { left, top, width, height } = element.getBoundingClientRect();
    return { x: Math.round(left + width / 2), y: Math.round(top + height / 2) };
  };
  const [before, { x, y }] = [await center(), await center()];
  if (before.x !== x || before.y !== y) return 'moving';
  return element.contains(document.elementFromPoint(x, y)) ? { x, y } : 'covered';
};

export class Tab {
  readonly #browser: Browser;

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  /** Calls a function in the page. Its arguments and its result travel as JSON. */
  async run<A extends unknown[], R>(inPage: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
    const call = `(${inPage.toString()})(...${JSON.stringify(args)})`;
    return JSON.parse(
      await this.#browser.evaluate(`(async () => JSON.stringify((await ${call}) ?? null))()`),
    );
  }

  go(address: string): Promise<void> {
    return this.#browser.go(address);
  }

  /** Leaves the page, and waits until another one has been loaded. A page from the back-forward cache does not count. */
  async leave(how: 'reload' | 'back'): Promise<void> {
    const left = await this.run((way) => {
      document.documentElement.dataset.leaving = way;
      setTimeout(() => (way === 'back' ? history.back() : location.reload()));
      return Date.now();
    }, how);
    // Between two pages, there is none to ask.
    const loadedAt = () =>
      this.run(() => performance.timeOrigin + performance.getEntriesByType('navigation')[0].duration).catch(
        () => 0,
      );
    await expect.poll(loadedAt, { ...POLL, message: `a new page after ${how}` }).toBeGreaterThan(left);
  }

  /** The text of all elements that match, for an assertion that waits. */
  expectText(selector: string) {
    const read = (all: string) =>
      [...document.querySelectorAll<HTMLElement>(all)]
        .map((one) => one.innerText)
        .join(' ')
        .replaceAll(/\s+/g, ' ');
    return expect.poll(() => this.run(read, selector), { ...POLL, message: selector });
  }

  /** Clicks the element whose label or text begins with `start`. */
  async click(selector: string, start = ''): Promise<void> {
    let center: Awaited<ReturnType<typeof centerOf>> = 'not found';
    const find = async () => (center = await this.run(centerOf, selector, start));
    await expect.poll(find, { ...POLL, message: `${selector} ${start}` }).toEqual(expect.any(Object));
    const actions = [
      Object.assign({ type: 'pointerMove', duration: 0 }, center),
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ];
    await this.#browser.perform({ type: 'pointer', id: 'mouse', actions });
  }

  type(keys: string): Promise<void> {
    const actions = keys.split('').flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
    return this.#browser.perform({ type: 'key', id: 'keyboard', actions });
  }

  /** Calls the management API as a script in the page would, once the service worker answers for it. */
  async api<T>(path: string, body?: object): Promise<T> {
    const isServed = async () => (await fetch('./api/v1/transport')).headers.has('X-Failover-Lab');
    await expect.poll(() => this.run(isServed), { ...POLL, message: 'the service worker' }).toBe(true);
    const put = {
      method: 'PUT',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    };
    const request = async (address: string, init: RequestInit) => {
      const response = await fetch(address, init);
      return { status: response.status, text: await response.text() };
    };
    const { status, text } = await this.run(request, `./api/v1${path}`, body ? put : {});
    expect(`${status} ${text}`, path).toMatch(/^200 \{.*\}$/s);
    return JSON.parse(text) as T;
  }

  /** What the probe has noted in all pages of this tab, one error in each line. */
  errors(): Promise<string> {
    return this.run(() => sessionStorage.getItem('errors') ?? '');
  }

  /** Writes a picture into the results of the test, for a person to look at. */
  async photograph(name: string): Promise<void> {
    // The display is a few frames behind the page.
    for (let frame = 0; frame < 4; frame += 1) await this.run(() => new Promise(requestAnimationFrame));
    writeFileSync(test.info().outputPath(`${name}.png`), await this.#browser.screenshot());
  }
}
