/** The whole console after a failure: each view opens on what broke, and marks what the diagnosis warns of. */
import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { objectOf } from '../../simulation/domain/diagnosis/warnings.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { diagnose } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { sampleSize } from '../sample-size.ts';
import { beginHistory } from './history.ts';
import { openWindow, setUpPage } from './window.tsx';

setUpPage();

const after = async (sample: string, fault: Fault) => {
  const history = await beginHistory(productDatacenter(sample), 'what broke');
  await history.give('injectFault', { fault });
  await history.wait(5 * MINUTE);
  return history;
};

const selectedRow = () => document.querySelector('.ui-view-main [role=row][aria-selected=true]')!;
const rowOf = (name: string) =>
  [...document.querySelectorAll('.ui-view-main [role=row]')].find(
    (row) => row.firstElementChild!.textContent === name,
  );
const inTree = (name: string) =>
  [...document.querySelectorAll('.ui-tree-label')].find((label) => label.textContent === name)?.parentElement;
const isMarked = (line: Element) =>
  line.querySelector('.ui-status:not(.ui-status-ok, .ui-status-running)') !== null;

it('given a failover that is over, then each view opens on what was hit worst, and keeps a selection of the user', async () => {
  const { worker, twin, give, wait } = await after('reference', { kind: 'nodePowerLoss', host: 'host:2' });
  await give('healEverything', {});
  await wait(10 * MINUTE);
  const [longest] = twin.world.outages.past.toSorted((a, b) => b.to - b.from - (a.to - a.from));
  const { name, luns } = twin.world.vms[longest.vm];
  const window = await openWindow(worker, '#/library');
  const opensOn = async (address: string) => (await window.go(address), selectedRow().textContent);
  expect(await opensOn('#/hosts')).toMatch(/^HVNODE02/);
  expect(await opensOn('#/virtual-machines')).toContain(name);
  expect(await opensOn('#/storage')).toContain(twin.world.luns[luns[0]].name);
  expect(await opensOn('#/outages')).toContain(name);
  expect(await opensOn('#/services')).toMatch(/^Order/);
  expect(await opensOn('#/hosts?selected=host:4')).toMatch(/^HVNODE04/);

  expect(await opensOn('#/events')).toMatch(/^Critical.*1135/);
  const events = within(screen.getByRole('grid', { name: 'Events' }));
  expect(events.queryByText('Information')).toBeNull();
  fireEvent.click(screen.getByRole('button', { name: 'Warnings and errors' }));
  await window.settle();
  expect(events.getAllByText('Information')).not.toEqual([]);
  window.close();
});

it('given an array that cannot replicate, then the tree, the list and the details say so', async () => {
  const history = await after('two-sites', { kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  const window = await openWindow(history.worker, '#/storage');
  const text = /^SAN-A .*SAN-B/;
  expect(inTree('SAN-A')!.getAttribute('aria-label')).toBe('SAN-A, SAN-A cannot replicate to SAN-B');
  expect(within(selectedRow() as HTMLElement).getByRole('img', { name: text })).toBeTruthy();
  expect(document.querySelector('.summary-abnormal')!.textContent).toMatch(text);
  window.close();
});

it('given former primaries that run again, then Hosts draws them on their hosts', async () => {
  const { worker, twin, give, wait } = await after('replica', { kind: 'siteLoss', site: 'site:1' });
  for (const { id } of Object.values(twin.world.vms))
    await give('failOverVm', { vm: id, point: 0, start: true });
  await wait(10 * MINUTE);
  await give('healEverything', {});
  await wait(10 * MINUTE);
  const window = await openWindow(worker, '#/hosts');
  expect(document.querySelectorAll('.block-former')).toHaveLength(Object.keys(twin.world.vms).length);
  expect(selectedRow().querySelector('.block-former')).not.toBeNull();
  window.close();
});

it('given a replica without its network, when the failover of the plan is chosen, then its dialog asks first, and connects it', async () => {
  const { worker, give, wait, idOf } = await beginHistory(productDatacenter('replica'), 'connects');
  await give('configureVmReplication', { vm: idOf('FS01'), connected: false });
  await give('injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
  await wait(5 * MINUTE);
  const window = await openWindow(worker, '#/overview');
  const press = async (name: RegExp) => (
    fireEvent.click(screen.getByRole('button', { name })),
    window.settle()
  );
  await press(/^Fail over to the replicas…/);
  const forecast = screen.getByRole('region', { name: 'Forecast' }).textContent;
  expect(forecast).toMatch(
    /^Everyone works again about 2\smin\s30\ss after the failover begins[^]*connected for FS01/,
  );
  await press(/^Fail over 5/);
  await wait(10 * MINUTE);
  await window.go('#/hosts');
  expect(document.querySelector('.app-bottom')!.textContent).toMatch(/5\sof\s5/);
  window.close();
});

it('given the first failover, when Return to normal is pressed once, then the host gets its machines back', async () => {
  const { worker, wait } = await after('reference', { kind: 'nodePowerLoss', host: 'host:2' });
  const window = await openWindow(worker, '#/overview');
  const blue = () => [...document.querySelectorAll('.ui-primary')];
  expect(blue().map(({ textContent }) => textContent)).toEqual(['Return to normal']);
  fireEvent.click(blue()[0]);
  await window.settle();
  await wait(15 * MINUTE);
  await window.settle();
  expect(screen.queryByRole('button', { name: /^Return to normal/ })).toBeNull();
  await window.go('#/hosts?selected=host:2');
  expect(document.querySelector('main')!.textContent).toContain('VM-SQL01');
  window.close();
});

it('given machines that are back while their users still reconnect, then nothing is blue, and nothing else is suggested', async () => {
  const { worker, give, wait } = await beginHistory(productDatacenter('reference'), 'what broke');
  await give('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
  await wait(2 * MINUTE);
  const window = await openWindow(worker, '#/overview');
  expect(screen.getByRole('button', { name: 'Return to normal' }).className).not.toContain('primary');
  expect(screen.queryByRole('region', { name: 'Try next' })).toBeNull();
  window.close();
});

it('given a lost site with replicas, then the failover is the blue button, and the way back is not', async () => {
  const { worker } = await after('replica', { kind: 'siteLoss', site: 'site:1' });
  const window = await openWindow(worker, '#/overview');
  expect(Array.from(document.querySelectorAll('.ui-primary'), (it) => it.textContent)).toEqual([
    'Fail over to the replicas…',
  ]);
  expect(screen.getByRole('button', { name: 'Return to normal' })).toBeTruthy();
  window.close();
});

it('given the first failover, when the visitor tries a quick migration, then its ending compares three ways, and leads to the machine', async () => {
  const { worker, wait } = await after('reference', { kind: 'nodePowerLoss', host: 'host:2' });
  const window = await openWindow(worker, '#/overview');
  fireEvent.click(await screen.findByRole('button', { name: /^Quick migrate VM-SQL01/ }));
  await window.settle();
  await wait(3 * MINUTE);
  const ways = await screen.findByRole('region', { name: 'Downtime of VM-SQL01' });
  await expect
    .poll(() => ways.textContent.replaceAll(/\s/g, ' '))
    .toMatch(/Live migration1 s.*Needs 2008 R2.*This quick migration5\d s.*Failover\d min \d+ s/);
  fireEvent.click(screen.getByRole('button', { name: /^Connect to VM-SQL01/ }));
  await window.settle();
  expect((await screen.findByRole('region', { name: /^Connect/ })).textContent).toContain('VM-SQL01');
  window.close();
});

const VIEWS = { host: 'hosts', lun: 'storage', vm: 'virtual-machines' };
const SAMPLES = ['two-node', 'two-sites', 'hyperconverged', 'replica', 'r2-shared-volumes'];

it.each(Array.from({ length: sampleSize(2, 100) }, (_, n) => [n, SAMPLES[n % SAMPLES.length]] as const))(
  'given random history %d of %s, then the object of each warning is marked, and a machine with a problem is selected',
  async (n, sample) => {
    const { worker, twin, steps, giveAny, wait } = await beginHistory(
      productDatacenter(sample),
      `marks ${n}`,
    );
    while (diagnose(twin.world).warnings.length < 2) await giveAny().then(() => wait());
    const { warnings, machines } = diagnose(twin.world);
    const window = await openWindow(worker, '#/virtual-machines');
    const isStuck = machines.some(
      ({ blocker }) => blocker.kind === 'obstacle' || blocker.kind === 'clusterStopped',
    );
    const chosen = Object.values(twin.world.vms).find(({ name }) => rowOf(name) === selectedRow())!;
    expect([steps, isStuck && isServing(chosen)]).toEqual([steps, false]);
    for (const id of new Set(warnings.map(objectOf))) {
      const [kind, name] = [id.split(':')[0], nameIn(twin.world)(id)];
      if (kind in VIEWS) await window.go(`#/${VIEWS[kind as keyof typeof VIEWS]}?selected=${id}`);
      const lines = [kind in VIEWS && rowOf(name), kind !== 'lun' && kind !== 'vm' && inTree(name)];
      expect([steps, name, lines.filter((line) => line && !isMarked(line))]).toEqual([steps, name, []]);
    }
    window.close();
  },
);
