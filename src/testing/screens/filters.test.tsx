/** The number beside each value of the filters pane is the number of rows that the list has with that value checked. */
import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { SECOND } from '../../simulation/domain/units.ts';
import type { Dice } from '../../simulation/engine/testing/dice.ts';
import { productDatacenter, smallSamples } from '../datacenters/product-datacenters.ts';
import { IS_THOROUGH } from '../sample-size.ts';
import { beginHistory, SEED } from './history.ts';
import { openWindow, setUpPage } from './window.tsx';

setUpPage();

const all = <T extends HTMLElement>(selector: string, root: ParentNode = document) => [
  ...root.querySelectorAll<T>(selector),
];
const list = () => document.querySelector<HTMLElement>('.ui-view-body [role=grid]')!;
const rowCount = () => Number(list().getAttribute('aria-rowcount')) - 1;
const shownRows = () => (list().querySelector('.ui-grid-empty') ? 0 : rowCount());
const boxesIn = (root: ParentNode) => all<HTMLInputElement>('input', root);
const valueOf = (box: HTMLElement) => box.nextElementSibling!.textContent;
const countOf = (box: HTMLElement) => Number(box.parentElement!.querySelector('small')!.textContent);
const statuses = () => all('[role=gridcell]:nth-child(2)', list()).map((cell) => cell.textContent);

const sumOf = (boxes: HTMLElement[]) => boxes.reduce((sum, box) => sum + countOf(box), 0);

/** Checks each value alone, and then leaves a few checked to narrow the next group. Returns what was untrue. */
const mistakesIn = (group: HTMLElement, dice: Dice): string[] => {
  const mistakes: string[] = [];
  const compare = (what: string, promised: number) => {
    if (shownRows() !== promised) mistakes.push(`${what}: ${shownRows()} rows instead of ${promised}`);
  };
  const exclusive = boxesIn(group).filter((box) => valueOf(box) !== 'Not running');
  compare('all values together', sumOf(exclusive));
  for (const box of boxesIn(group)) {
    const promised = countOf(box);
    fireEvent.click(box);
    compare(valueOf(box), promised);
    if (group.getAttribute('aria-label') === 'Status' && exclusive.includes(box))
      mistakes.push(...statuses().filter((text) => !text.startsWith(valueOf(box))));
    fireEvent.click(box);
  }
  const chosen = exclusive.filter(() => dice.roll() < 0.6);
  const promised = sumOf(chosen.length > 0 ? chosen : exclusive);
  for (const box of chosen) fireEvent.click(box);
  compare(chosen.map(valueOf).join(' or '), promised);
  return mistakes;
};

/** The fixed sample is the datacenter with two hypervisors, whose filters have the most values. */
const SAMPLES = IS_THOROUGH ? smallSamples() : [productDatacenter('vmware-beside-hyper-v')];

it.each(SAMPLES.map((sample) => [sample.name, sample] as const))(
  `given %s and the seed ${SEED}, when values are checked, then the list has as many rows as the pane said`,
  async (name, sample) => {
    const { worker, dice, steps, giveAny, tryTo, wait } = await beginHistory(sample, `filters ${name}`);
    for (const step of [giveAny, wait, giveAny]) await step();
    await tryTo('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
    await wait(dice.below(90) * SECOND);
    const window = await openWindow(worker, '#/library');
    for (const view of ['hosts', 'virtual-machines'])
      for (const [scope, text] of [
        ['', ''],
        dice.pick([
          ['?within=cluster:1', '1'],
          ['?within=host:1', ''],
        ]),
      ]) {
        await window.go('#/library');
        await window.go(`#/${view}${scope}`);
        const pane = await screen.findByRole('region', { name: 'Filters' });
        fireEvent.change(screen.getByLabelText('Filter'), { target: { value: text } });
        await window.settle();
        for (const more of all('[role=group] button', pane)) fireEvent.click(more);
        const groups = all('[role=group]', pane);
        expect(groups).toHaveLength(3);
        expect(
          groups.flatMap((group) => mistakesIn(group, dice)),
          `${view}${scope} after\n${steps.join('\n')}`,
        ).toEqual([]);
      }
    window.close();
  },
);

it('given a filter, then hidden rows leave the selection, and a link to one clears the filter', async () => {
  const { worker, give, wait } = await beginHistory(productDatacenter('two-node'), 'filters');
  await give('turnOffVm', { vm: 'vm:2' });
  await wait(10 * SECOND);
  const window = await openWindow(worker, '#/virtual-machines?selected=vm:1');
  const pane = within(await screen.findByRole('region', { name: 'Filters' }));
  const rows = rowCount();
  fireEvent.click(pane.getByRole('checkbox', { name: 'Not running 1' }));
  await window.settle();
  expect([rowCount(), decodeURIComponent(location.hash)]).toEqual([1, '#/virtual-machines?selected=vm:2']);
  await window.go('#/virtual-machines?selected=vm:1');
  expect(rowCount()).toBe(rows);
  window.close();
});
