/** After an update the console opens what a released version stored in the browser: nothing of it is lost. */
import { expect, test } from '@playwright/test';
import { isProblem, type Diagnosis } from '../../src/simulation/domain/diagnosis.ts';
import { FAULT_CATALOGUE, type Fault } from '../../src/simulation/domain/faults.ts';
import type { Group } from '../../src/simulation/domain/records/groups.ts';
import type { Job } from '../../src/simulation/domain/records/management.ts';
import type { Vm } from '../../src/simulation/domain/records/virtual-machines.ts';
import { vmStatus } from '../../src/simulation/domain/machines/vm-status.ts';
import { readReleased } from '../../src/testing/released.ts';
import type { Released } from '../../src/simulation/worker/testing/stored-database.ts';
import { Lab } from '../console.ts';
import { restoreStored } from '../stored.ts';
import { weeklyCases } from '../weekly.ts';

// The grids draw only the rows that are in sight, and only the columns that have room.
test.use({ viewport: { width: 2560, height: 1400 } });

const named = (things: unknown[]) =>
  new Map((things as { id: string; name: string }[]).map(({ id, name }) => [id, name]));

const capital = (word: string) => word[0].toUpperCase() + word.slice(1);

const FILE_WORK: Partial<Record<string, string>> = {
  create: 'Adding disk',
  convert: 'Converting',
  checkpoint: 'Checkpoint',
};

/** What takes the place of Running or Stopped in the list. */
const activityOf = ({ phase, fileWork, connected }: Vm): string | undefined => {
  if (phase.kind === 'running' && phase.guest.kind === 'applicationFailed') return 'App down';
  return phase.kind === 'running' && !connected ? 'No link' : FILE_WORK[fileWork?.kind ?? ''];
};

/** What the released version showed, in the words of the console. A machine that cannot start shows no progress. */
const expectedOf = ({ shown: { lists } }: Released, { machines }: Diagnosis) => {
  const stuck = machines.filter(isProblem).flatMap(({ vms }) => vms);
  const nodes = named(lists['/nodes']);
  const owners = new Map((lists['/groups'] as Group[]).map(({ id, owner }) => [id, owner]));
  const ownerOf = ({ group }: Vm) => nodes.get((group && owners.get(group)) ?? '') ?? '';
  const changingOwner = (lists['/groups'] as Group[]).filter(({ work }) => work?.kind === 'changingOwner');
  return {
    machines: (lists['/virtual-machines'] as Vm[])
      .map((vm) => {
        const isOnItsWay = changingOwner.some(({ id }) => id === vm.group) && !stuck.includes(vm.id);
        const own = isOnItsWay ? 'Moving disk' : (activityOf(vm) ?? vmStatus(vm.phase));
        const status = vm.migration === null ? own : 'Migrating';
        return `${vm.name}, ${status}, ${ownerOf(vm)}`;
      })
      .toSorted(),
    jobs: (lists['/jobs'] as Job[])
      .map(({ id, state }) => `${id.replace('job:', '')}, ${capital(state)}`)
      .toSorted(),
    faults: (lists['/faults'] as { fault: Fault }[]).map(({ fault }) => FAULT_CATALOGUE[fault.kind].label),
  };
};

/** Some columns of a grid, row by row. */
const read = async (lab: Lab, view: 'Virtual Machines' | 'Jobs', columns: readonly string[]) => {
  const titles = (await lab.grid(view).getByRole('columnheader').allInnerTexts()).map((it) => it.trim());
  const rows = lab
    .grid(view)
    .getByRole('row')
    .filter({ has: lab.page.getByRole('gridcell') });
  const cells = await rows.evaluateAll((all) =>
    all.map((row) => [...row.querySelectorAll<HTMLElement>('[role=gridcell]')].map((it) => it.innerText)),
  );
  // How far a running job is stands below its status.
  const textOf = (row: string[], title: string) => (row[titles.indexOf(title)] ?? '').split('\n')[0].trim();
  return cells.map((row) => columns.map((title) => textOf(row, title)).join(', ')).toSorted();
};

const expectShown = async (lab: Lab, { faults, machines, jobs }: ReturnType<typeof expectedOf>) => {
  await lab.find('active faults');
  const dialog = lab.page.getByRole('dialog', { name: 'Faults' });
  await dialog.waitFor();
  const labels = async () =>
    (await dialog.getByRole('listitem').allInnerTexts()).map((text) => text.split(': ')[0]);
  await expect.poll(labels).toEqual(faults);
  await dialog.getByRole('button', { name: 'Close', exact: true }).click();
  await lab.show('Virtual Machines');
  await lab.showColumn('Owner Node');
  await expect.poll(() => read(lab, 'Virtual Machines', ['Name', 'Status', 'Owner Node'])).toEqual(machines);
  await lab.show('Jobs');
  await expect.poll(() => read(lab, 'Jobs', ['Number', 'Status'])).toEqual(jobs);
};

for (const name of ['many-faults-at-once', ...weeklyCases(['a-node-is-evacuated'])])
  test(`given ${name} as the released version stored it, when the console is opened, then all of it is there and continues`, async ({
    page,
  }) => {
    const released = readReleased(`world-11/${name}.json.gz`);
    await restoreStored(page, released.database);
    const lab = await Lab.open(page);
    await expectShown(lab, expectedOf(released, await lab.read<Diagnosis>('/diagnosis')));
    await expect(lab.statusBar.getByText(/stored|reload/i)).toBeHidden();

    const before = await lab.seconds();
    await lab.play();
    await expect.poll(() => lab.seconds()).toBeGreaterThan(before);
    await lab.pause();
    const [hash, at] = [await lab.hash(), await lab.seconds()];
    await page.reload();
    expect([await lab.hash(), await lab.seconds()]).toEqual([hash, at]);
    await expect(lab.statusBar.getByText(/stored|reload/i)).toBeHidden();
  });
