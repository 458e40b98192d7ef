/**
 * What single panes say in states that few histories reach. Each heading in `transcripts/` is a case (see `drawCase`): to add
 * one, write its heading and run this file with `-u`. Accept a difference only after reading it.
 */
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { setUpPage } from '../window.tsx';
import { PANES } from './all.ts';
import { changesOf } from './changes.ts';
import { drawCase } from './draw.tsx';
import { readPane } from './marks.ts';
import { noteExports, takeOutgoing } from './outgoing.ts';
import { nothing } from './pane.ts';
import { holdTimers } from './timers.ts';

setUpPage();

/** An observer that at once tells `entry` of each element that matches. */
const observerOf = (selector: string, entry: object) =>
  function Observer(callback: (entries: object[]) => void) {
    'use no memo';
    const observe = (target: Element) => target.matches(selector) && callback([entry]);
    return { observe, unobserve: nothing, disconnect: nothing };
  };

beforeEach(() => {
  noteExports();
  // Lessons shuffle their answers.
  vi.spyOn(Math, 'random').mockReturnValue(0.5);
  vi.stubGlobal('ResizeObserver', observerOf('[role=slider]', { contentRect: { width: 1_000 } }));
  vi.stubGlobal('IntersectionObserver', observerOf('.kill-consequences', { isIntersecting: true }));
});
afterEach(() => void vi.unstubAllGlobals().useRealTimers());

it.each(Object.keys(PANES))(
  'given the cases of the pane %s, then it reads as before',
  async (name) => {
    const path = `${import.meta.dirname}/transcripts/${name}.txt`;
    const timers = holdTimers();
    const lines: string[] = [];
    let before: string[] = [];
    for (const heading of readFileSync(path, 'utf8').match(/(?<=^### ).*/gm)!) {
      const [opening, ...steps] = heading.split(' > ');
      await drawCase(PANES[name], opening, steps, timers, async (title) => {
        const screen = readPane();
        lines.push(title, ...(await takeOutgoing()), ...changesOf(before, screen));
        before = screen;
      });
    }
    await expect(`${lines.join('\n').trim()}\n`).toMatchFileSnapshot(path);
    expect(lines.filter((line) => line.startsWith('> NOT OFFERED'))).toEqual([]);
  },
  15 * MINUTE,
);
