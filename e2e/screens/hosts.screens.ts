import { longNames, manyMachines, powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';

tour('hosts: list and details', async ({ page, lab, look }) => {
  await lab.runFile(sample('reference'), 20_000);
  await lab.show('Hosts');
  await look('hosts');
  const evacuation = { at: '1s', do: 'evacuateNode', host: 'HVNODE02' };
  await lab.runFile(longNames(withOrders(sample('reference'), evacuation)), 85_000);
  await lab.select('Hosts', 'HVNODE-DUBLIN02');
  await lab.openTab('Virtual Machines');
  await look('hosts-evacuating');
  await lab.openTab('Storage');
  await look('hosts-storage');
  await lab.actIn(/CLUSTER/, 'Show cluster details');
  await look('cluster');
  await lab.openTab('Networks');
  await look('cluster-networks');
  await lab.runFile(withOrders(manyMachines(), powerLoss('HVNODE02')), 46_000);
  await lab.select('Hosts', 'HVNODE03');
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Power', exact: true }).press('ArrowRight');
  await look('hosts-menu');
});

tour('hosts: dialogs', async ({ page, lab, look }) => {
  const lookAtDialog = async (action: string, name: string) => {
    await (action === 'Kill a node' ? lab.actIn('All Hosts', action) : lab.act(action));
    await page.getByRole('dialog').locator('.ui-outlook').first().waitFor();
    await look(name);
    await page.getByRole('button', { name: /^(Cancel|Close)$/ }).click();
  };
  await lab.runFile(longNames(), 20_000);
  await lab.show('Hosts');
  await lab.select('Hosts', 'HVNODE-DUBLIN02');
  await lookAtDialog('Pause node…', 'pause-node');
  await lookAtDialog('Evacuate node…', 'evacuate-node');
  await lookAtDialog('Start maintenance mode…', 'maintenance-save');
  await lookAtDialog('Kill (power loss)…', 'kill-node');
  await lookAtDialog('Kill a node', 'kill-any-node');
  await lab.runFile(sample('r2-shared-volumes'), 20_000);
  await lab.select('Hosts', 'R2NODE01');
  await lookAtDialog('Start maintenance mode…', 'maintenance-live');
});

tour('hosts: setting up', async ({ page, lab, look }) => {
  const orders = [
    { at: '1s', do: 'createHostGroup', name: 'Branch' },
    ...['BRANCH01', 'BRANCH02'].map((name) => ({
      at: '1s',
      do: 'addHost',
      name,
      like: 'HVNODE04',
      hostGroup: 'Branch',
    })),
    { at: '2s', do: 'injectFault', fault: 'nicFailure', host: 'BRANCH02', network: 'Heartbeat' },
  ];
  await lab.runFile(withOrders(sample('reference'), ...orders), 20_000);
  await lab.show('Hosts');
  await page.getByRole('treeitem', { name: /^HVCLUSTER01/ }).click();
  await lab.openTab('Services and Applications');
  await look('cluster-services');
  await page.getByRole('treeitem', { name: 'Branch', exact: true }).click();
  await look('host-group');
  await lab.create('Add host…');
  await page.getByRole('textbox', { name: 'Name' }).waitFor();
  await look('add-host');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await lab.create('Create cluster…');
  await page.getByRole('checkbox', { name: /despite failed tests/ }).waitFor();
  await look('create-cluster');
});

tour('hosts: bare', async ({ page, lab, look }) => {
  await lab.runFile(sample('bare-hosts'), 1_000);
  await lab.show('Overview');
  const dialog = page.getByRole('dialog');
  const steps = page.getByRole('region', { name: 'Build the cluster' });
  const take = async (step: string, screen: string, decision?: RegExp) => {
    await steps.getByRole('button', { name: step }).click();
    const confirm = dialog.getByRole('button', { name: /^(Set up|Create|Format) / });
    await (decision ? dialog.getByRole('radio', { name: decision }).check() : confirm.waitFor());
    await look(screen);
    await confirm.click();
    await dialog.waitFor({ state: 'hidden' });
  };
  await steps.waitFor();
  await look('bare-hosts');
  await take('Set up the hosts', 'build-hosts', /^One path/);
  await take('Create the LUNs', 'build-luns');
  await take('Format the disks', 'build-format');
  await take('Create the cluster', 'build-cluster', /^Witness disk/);
  await lab.advance(120_000);
  await take('Add a virtual machine', 'build-machine', /Cluster Shared Volume/);
  await lab.advance(1_800_000);
  await page.getByRole('region', { name: 'Now break it' }).waitFor();
  await look('build-break-it');
});
