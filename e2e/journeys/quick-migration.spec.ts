/** A planned move: save, change owner, restore. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { quickMigrationSeconds } from '../oracle.ts';

type VmAnswer = {
  items: { id: string; guest: string; ramMB: number; integrationServices: boolean; luns: string[] }[];
};
type MigrationAnswer = {
  items: { drawn: { save: number; owner: number; restore: number } }[];
};

const seconds = (text: string): number => {
  const [, minutes = '0', rest] = /^(?:(\d+)\smin\s)?([\d.]+)\ss$/.exec(text.trim()) ?? [];
  return Number(minutes) * 60 + Number(rest);
};

/** What the details pane tells of the last migration, phase by phase. */
const phases = async (lab: Lab) => {
  const table = lab.details.getByRole('table', { name: /Quick migration/ });
  const actual = async (phase: string) =>
    seconds(
      await table
        .getByRole('row', { name: new RegExp(`^${phase}`) })
        .getByRole('cell')
        .last()
        .innerText(),
    );
  return {
    saving: await actual('Saving'),
    owner: await actual('Changing owner'),
    restoring: await actual('Restoring'),
  };
};

test('given two virtual machines, when each is quick-migrated, then its phases take what the model says and it lands where it was sent @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.pause();
  for (const [vm, to] of [
    ['VM-SQL01', 'HVNODE03'],
    ['VM-LGY01', 'HVNODE04'],
  ] as const) {
    await lab.quickMigrate(vm, to);
    const row = lab.row('Virtual Machines', vm);
    await lab.advance(300_000);
    await expect.poll(() => lab.cell('Virtual Machines', vm, 'Host')).toBe(to);
    await expect.poll(() => lab.cell('Virtual Machines', vm, 'Status')).toBe('Running');

    const { items: vms } = await lab.read<VmAnswer>(`/virtual-machines?filter=name:${vm}`);
    const { items: migrations } = await lab.read<MigrationAnswer>(`/migrations?filter=vm:${vms[0].id}`);
    const expected = quickMigrationSeconds({
      ...vms[0],
      luns: vms[0].luns.length,
      nodes: 4,
      drawn: migrations[0].drawn,
    });
    await lab.openTab('Properties');
    const told = await phases(lab);
    expect(Math.abs(told.saving - expected.saving)).toBeLessThan(1);
    expect(Math.abs(told.owner - expected.owner)).toBeLessThan(1);
    expect(Math.abs(told.restoring - expected.restoring)).toBeLessThan(1);

    // Nothing was booted: it goes on where it left off, and users noticed a gap that somebody asked for.
    await lab.openTab('Why');
    await expect(lab.details.getByText('Planned downtime')).toBeVisible();
    await expect(row).toBeInViewport();
    await lab.show('Jobs');
    await expect(lab.grid('Jobs').getByRole('row').filter({ hasText: vm })).toContainText('Completed');
  }
});
/** Long after both have saved, and before VM-SQL01 has read its memory again. */
const RESTORING_AT_MS = 44_000;

test('given moves that share a link and a node that is paused, when machines are migrated, then rates and refusals are shown @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await test.step('two that save from one host get half of its link each', async () => {
    await lab.pause();
    await lab.quickMigrate('VM-SQL01', 'HVNODE03');
    await lab.quickMigrate('VM-DC02', 'HVNODE03');
    await lab.advance(3_000);
    await lab.showColumn('Activity');
    const rate = async (vm: string) =>
      Number(
        /Saving \d+ %, (\d+) MB\/s/.exec(await lab.row('Virtual Machines', vm).innerText())?.[1] ??
          Number.NaN,
      );
    await expect.poll(() => rate('VM-SQL01')).toBe(85);
    expect(await rate('VM-DC02')).toBe(85);

    // What is told of their jobs stays within the card, on a small screen too.
    await page.setViewportSize({ width: 1280, height: 720 });
    await lab.show('Overview');
    await lab.lookCloser('Events');
    await lab.openTab('Jobs');
    const jobs = page.getByRole('region', { name: 'Jobs', exact: true });
    await expect(jobs.getByText(/Save the state/)).toHaveCount(2);
    expect(await jobs.evaluate((card) => card.scrollWidth - card.clientWidth)).toBe(0);

    await lab.show('Virtual Machines');
    await lab.advance(RESTORING_AT_MS - 3_000);
    await expect(
      lab.row('Virtual Machines', 'VM-SQL01').getByText(/Restoring \d+ %, \d+ MB\/s/),
    ).toBeVisible();
    await lab.advance(300_000);
  });

  await test.step('a machine that is dragged to a paused node is refused with the reason', async () => {
    await lab.show('Hosts');
    await lab.select('Hosts', 'HVNODE04');
    await lab.act('Pause node');
    await page
      .getByRole('dialog', { name: /^Pause/ })
      .getByRole('button', { name: 'Pause HVNODE04' })
      .click();
    await expect.poll(() => lab.cell('Hosts', 'HVNODE04', 'Status')).toContain('Paused');
    await lab.show('Virtual Machines');
    await lab.row('Virtual Machines', 'VM-SQL01').dragTo(page.getByRole('treeitem', { name: /^HVNODE04/ }));
    const button = page
      .getByRole('dialog', { name: 'Migrate VM-SQL01' })
      .getByRole('button', { name: 'Migrate to HVNODE04' });
    await expect(button).toBeDisabled();
    await expect(button).toHaveAccessibleDescription(/^HVNODE04 is Paused, so nothing can be moved to it/);
  });
});
