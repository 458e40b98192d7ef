import { readFileSync } from 'node:fs';
import { tour } from './tour.ts';

const VIEW = 'Virtual Machines';

const scenario = (name: string) =>
  JSON.parse(readFileSync(new URL(`../../scenarios/${name}/case.json`, import.meta.url), 'utf8')) as object;

tour('roles: the queue and its settings', async ({ page, lab, look }) => {
  await lab.runFile(scenario('ten-live-migrations-are-queued'), 10_000);
  await lab.show(VIEW);
  await page.getByText('Queued', { exact: true }).first().waitFor();
  await look('migrations-queued');
  await lab.show('Hosts');
  await lab.select('Hosts', 'NODE1');
  await lab.actIn(/CLUSTER/, 'More cluster settings');
  await page.getByRole('menuitem', { name: 'Migration and balancing…' }).click();
  await page.getByLabel('Simultaneous live migrations').waitFor();
  await look('migration-settings');
});

tour('roles: preemption', async ({ page, lab, look }) => {
  await lab.runFile(scenario('a-low-priority-is-preempted'), 540_000);
  await page
    .getByText(/which has a higher priority/)
    .first()
    .waitFor();
  await look('role-preempted');
});
