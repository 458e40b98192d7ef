/** Variants of a drill that are meant to look alike draw the same blocks, strips, paths and charts. */
import { expect, it } from 'vitest';
import { openTab } from '../../console/datacenters/testing/browser.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import { newDrillSession } from '../../learn/model/drill-session.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { bundledDrill } from '../../learn/drill/testing/drills.ts';
import { readTranscript } from './reading.ts';
import { openWindow, setUpPage } from './window.tsx';
import { createLab } from '../../simulation/worker/testing/lab.ts';

setUpPage();

const ADDRESSES = [
  'hosts',
  'virtual-machines',
  'storage',
  'hosts?selected=host:1',
  'hosts?selected=host:2',
  'virtual-machines?selected=vm:2',
  'storage?selected=lun:2',
];

const drawnIn = async (drill: Drill, variant: number): Promise<string> => {
  const worker = await createLab();
  const { link, until, advance } = await openTab(worker);
  const { scenario, exercise } = newDrillSession(
    { ...drill, variants: drill.variants.with(0, drill.variants[variant]) },
    'id',
    0,
  );
  await until(link.open(scenario, null, null, { exercise }));
  await until(link.timeline('exercise', { kind: 'start' }));
  await until(link.transport({ kind: 'pause' }));
  await advance(5 * MINUTE);
  const window = await openWindow(worker, '#/library');
  const lines: string[] = [];
  for (const address of ADDRESSES) {
    await window.go(`#/${address}`);
    for (const pane of document.querySelectorAll('.app-tree, main')) lines.push(...readTranscript(pane));
  }
  window.close();
  return lines.join('\n');
};

it.each(['sql-is-unreachable', 'site-a-is-silent', 'the-other-room-is-silent'])(
  'given the first two variants of %s, then the three views are the same, and name no cause',
  async (id) => {
    const drill = bundledDrill(id);
    const first = await drawnIn(drill, 0);
    expect(await drawnIn(drill, 1)).toBe(first);
    expect(first).toMatch(/Memory of machines[^]*Down since[^]*Paths/);
    expect(first).not.toMatch(
      /No power|lost power|was lost|crashed|Hung|Expected downtime|available again in/,
    );
  },
);
