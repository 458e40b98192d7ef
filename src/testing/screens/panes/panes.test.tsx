/**
 * What single panes say in states that few histories reach. Each heading in `transcripts/` is a case (see `drawCase`): to add
 * one, write its heading and run this file with `-u`. Accept a difference only after reading it.
 */
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { MINUTE } from '../../../domain/units.ts';
import { readTranscript } from '../reading.ts';
import { setUpPage } from '../window.tsx';
import { PANES } from './all.ts';
import { drawCase } from './draw.tsx';
import { everyMarkOf } from './marks.ts';
import { nothing } from './pane.ts';
import { holdTimers } from './timers.ts';

setUpPage();

/** An observer that at once tells `entry` of each element that matches. */
const observerOf = (selector: string, entry: object) =>
  function Observer(tell: (entries: object[]) => void) {
    'use no memo';
    const observe = (target: Element) => target.matches(selector) && tell([entry]);
    return { observe, unobserve: nothing, disconnect: nothing };
  };

beforeEach(() => {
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
    // Each line is kept where it first appears.
    const lines = new Set<string>();
    for (const heading of readFileSync(path, 'utf8').match(/(?<=^### ).*/gm)!) {
      lines.add(`\n### ${heading}`);
      const left = await drawCase(PANES[name], heading, timers, () => {
        for (const line of readTranscript(document.body, everyMarkOf)) lines.add(line);
      });
      if (left.length > 0) lines.add(`NOT OFFERED: ${left[0]} (${heading})`);
    }
    await expect(`${[...lines].join('\n').trim()}\n`).toMatchFileSnapshot(path);
  },
  15 * MINUTE,
);
