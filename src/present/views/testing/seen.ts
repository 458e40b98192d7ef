/** Queries for what an audience can see on the rendered stage, or in part of it. */
import type { PartState } from '../../../console/view-models/picture/part-state.ts';

const stateSelector = (state?: PartState): string => (state ? `[data-state=${state}]` : '');

const lengthOf = (one: Element, side: string): number =>
  Number(new RegExp(`${side}: ?calc\\(([\\d.]+)`).exec(one.getAttribute('style')!)![1]);

/** The machines that serve their users, and those for which users wait. A passive partner does neither. */
export const WORKING =
  ':is([data-state=fine], [title$=Copying], [title$=Preparing], [data-state=atRisk][title$=Unmonitored], [title$=Slow]):not([title$="Standing by"])';
const WAITING = ':not([data-state=fine]):not([data-state=planned])';

/** The ways of memory that the Map draws, by the step of its wire. */
const STEPS: Partial<Record<string, string>> = {
  quick: '[data-step=down], [data-step=handover], [data-step=up]',
  'quick down': '[data-step=down]',
  'quick handover': '.map-disk-trail',
  'quick up': '[data-step=up]',
  live: '[data-step=across]',
  'live across': '[data-step=across]',
};

export class Seen {
  readonly #root: Element | undefined;

  constructor(root: Element | undefined) {
    this.#root = root;
  }

  all(selector: string): Element[] {
    return [...(this.#root?.querySelectorAll(selector) ?? [])];
  }

  has(selector: string): boolean {
    return this.all(selector).length > 0;
  }

  says(text: string): boolean {
    return this.#root?.textContent.includes(text) ?? false;
  }

  /** Counts the parts of a kind. One part may consist of several elements. */
  count(kind: string, state?: PartState): number {
    return new Set(
      this.all(`[data-kind=${kind}]${stateSelector(state)}`).map((one) => one.getAttribute('data-part')),
    ).size;
  }

  /** The machines whose label has this name or application. */
  machines(name: string, selector = ''): Element[] {
    return this.all(`[data-kind=vm]${selector}`).filter((one) =>
      one.getAttribute('title')!.toLowerCase().includes(name.toLowerCase()),
    );
  }

  hosts(selector = ''): Seen[] {
    return this.all(`[data-kind=host]${selector}`).map((one) => new Seen(one));
  }

  /** The hosts that show this word, such as Destroyed. */
  hostsThatSay(word: string): Seen[] {
    return this.hosts().filter((host) => host.says(word));
  }

  /** The number of working machines on each host that has any. */
  get loads(): number[] {
    return this.hosts()
      .map((host) => host.working)
      .filter((count) => count > 0);
  }

  get working(): number {
    return this.machines('', WORKING).length;
  }

  get waiting(): number {
    return this.machines('', WAITING).filter((one) => !one.matches(WORKING)).length;
  }

  /** Machines that are available again, and marked so. */
  get back(): number {
    return this.all('[data-kind=vm].map-good').length;
  }

  /** The left and the right edge of an element. */
  extentOf(selector: string): { from: number; to: number } {
    const [one] = this.all(selector);
    return { from: lengthOf(one, 'left'), to: lengthOf(one, 'left') + lengthOf(one, 'width') };
  }

  get panels(): Seen[] {
    return this.all('.stage-panel').map((one) => new Seen(one));
  }

  /** Finds a panel by its side, or by part of its heading. */
  panel(name: string): Seen {
    const all = this.all(this.panels.length > 1 ? '.stage-panel' : '.map-site');
    const side = ['left', 'right'].indexOf(name.toLowerCase());
    const isNamed = (one: Element) =>
      one.querySelector('h2, .map-title')?.textContent.toLowerCase().includes(name.toLowerCase());
    return new Seen((side < 0 ? all.find(isNamed) : all[side]) ?? this.all('.stage-panel').find(isNamed));
  }

  /** Whether an arrow of this kind is shown, such as `quick down` or just `live`. */
  goes(way: string): boolean {
    return this.has(`[data-way^="${way}"]`) || this.has(STEPS[way] ?? 'no-step');
  }

  /** Whether all users above the picture are working, or any are waiting. */
  users(are: 'working' | 'waiting'): boolean {
    return this.has(`.flow-row [data-users=${are}]`) && (are === 'waiting' || !this.users('waiting'));
  }
}
