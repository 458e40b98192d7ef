import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { longNames, manyMachines, powerLoss, sample, withOrders } from '../datacenters.ts';
import { Stage } from '../stage.ts';
import { PICTURES } from './contact-sheet.ts';
import { tour } from './tour.ts';
import { PHONE, WINDOWS } from './windows.ts';

const fault = (kind: string, on: object) => ({ at: '4s', do: 'injectFault', fault: kind, ...on });

tour('stage: the open datacenter', async ({ page, lab, look }) => {
  await lab.pause();
  await look('stage-button');
  const stage = await Stage.open(page);
  const half = ['01', '02', '03', '04', '05', '06', '07'].map((node) => powerLoss(`HVNODE${node}`));
  const reference = sample('reference') as { hosts: object[] };
  const small = { ...reference, hosts: reference.hosts.map((host) => ({ ...host, ramMB: 15_360 })) };
  const moments: [string, object, number][] = [
    ['calm', sample('reference'), 4_000],
    ['failover', withOrders(sample('reference'), powerLoss('HVNODE02')), 46_000],
    [
      'switch',
      withOrders(
        sample('reference'),
        fault('networkDown', { network: 'LAN' }),
        fault('networkDown', { network: 'Heartbeat' }),
      ),
      30_000,
    ],
    [
      'storage',
      withOrders(
        sample('reference'),
        fault('hostStorageLoss', { host: 'HVNODE01' }),
        fault('controllerFailover', { array: 'MD3000i' }),
        fault('lunLost', { lun: 'LUN-SQL02' }),
        fault('witnessDiskFail', { cluster: 'HVCLUSTER01' }),
      ),
      8_000,
    ],
    ['slow', withOrders(sample('reference'), fault('arraySlow', { array: 'MD3000i', percent: 10 })), 120_000],
    [
      'restore',
      withOrders(
        { ...reference, until: '2h' },
        { at: '1s', do: 'backUpVm', vm: 'VM-WEB01' },
        { at: '1h', do: 'restoreVm', vm: 'VM-WEB01' },
      ),
      3_660_000,
    ],
    ['no-room', withOrders(small, powerLoss('HVNODE01')), 90_000],
    ['long-names', longNames(withOrders(sample('reference'), powerLoss('HVNODE02'))), 9_500],
    ['many-silent', withOrders(manyMachines(), powerLoss('HVNODE02')), 7_500],
    ['many-failover', withOrders(manyMachines(), powerLoss('HVNODE02')), 46_000],
    ['many-stopped', longNames(withOrders(manyMachines(), ...half)), 130_000],
  ];
  for (const [name, file, at] of moments) {
    await lab.runFile(file, at);
    await look(`stage-${name}`);
    expect.soft(await stage.faults(), name).toEqual([]);
  }
});

tour('stage: requests from the audience', async ({ page, lab, look }) => {
  await lab.pause();
  const stage = await Stage.open(page);
  const part = (name: RegExp) => stage.screen.getByRole('button', { name });
  await stage.press('ArrowRight', 'ArrowRight');
  await expect(part(/^HVNODE02/)).toBeFocused();
  await stage.press('ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter');
  await expect(stage.screen.getByRole('toolbar', { name: 'Card of MD3000i' })).toBeVisible();
  await look('stage-card');
  await stage.press('Enter');
  await expect(part(/^Storage MD3000i, .*not responding/)).toBeFocused();
  await stage.choose('Repair everything');
  await expect(part(/^Storage MD3000i, .*not responding/)).toBeHidden();

  await lab.runFile(
    JSON.parse(readFileSync('public/stories/the-second-site/datacenter.json', 'utf8')),
    4_000,
  );
  const second = await stage.secondWindow();
  await second.screen.getByRole('button', { name: /^File share witness/ }).click();
  await second.press('Enter');
  await expect(second.screen.getByRole('button', { name: /^File share witness, Down/ })).toBeFocused();
  await second.page.close();
  await part(/^Site A/).click();
  await part(/^Take down a site/).click();
  await expect(part(/^Site A, Site lost/)).toBeVisible();
  await stage.press('Escape');
  await look('stage-requests');
});

tour('stage: time line, two writers and closing board', async ({ page, look }) => {
  const beats = [
    ['quorum-and-the-witness', 3, 'one disk'],
    ['the-second-site', 3, 'work is lost'],
    ['ten-minutes-for-a-board', 9, 'How long can we wait'],
  ] as const;
  for (const [story, beat, hasText] of beats) {
    await page.goto(`./#/overview?story=${story}&beat=${beat}`);
    await page.locator('.stage h1', { hasText }).waitFor();
    await look(`stage-${story}`);
  }
});

const OWN_MONEY = { perHour: { 'VM-SQL01': 4_800, 'VM-WEB02': 2_400, 'VM-DC02': 1_200, 'VM-LGY01': 900 } };

for (const [device, viewport] of Object.entries({ desk: WINDOWS.small, phone: PHONE }))
  tour(`stage: the choice of a story, ${device}`, async ({ page, lab, look }) => {
    await lab.find('Present');
    await new Stage(page).menu.waitFor();
    await page.setViewportSize(viewport);
    await look('stage-opening');
  });

tour('stage: menu, amounts, free play and the desk', async ({ page, lab, look }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const stage = await Stage.open(page);
  const openOwn = async (...names: string[]) => {
    const chooser = page.waitForEvent('filechooser');
    await stage.menu.getByRole('button', { name: 'Open your own story' }).click();
    const files = names.map((name) => {
      const file = JSON.parse(readFileSync(`public/stories/a-dead-node/${name}.json`, 'utf8')) as object;
      const text = JSON.stringify(name === 'story' ? { ...file, money: OWN_MONEY } : file);
      return { name: `${name}.json`, mimeType: 'application/json', buffer: Buffer.from(text) };
    });
    await (await chooser).setFiles(files);
  };
  await stage.choose('Half of the servers');
  await stage.press('Escape');
  await openOwn('story');
  await expect(stage.screen.getByRole('alert')).toContainText('two files');
  await look('stage-menu');
  await openOwn('datacenter', 'story');
  await stage.screen.getByRole('button', { name: 'The cost' }).press('Enter');
  await stage.choose('Change the amounts');
  await page.getByLabel('Repair time (minutes)').fill('480');
  await look('stage-amounts');
  await stage.press('Enter');
  await expect(stage.sentence).toContainText('$74,400');
  await expect(stage.screen).toContainText(/a repair takes 8\sh.* \$900 to \$4,800 per machine/);
  await look('stage-cost');

  await stage.press('PageUp');
  await stage.screen.getByRole('button', { name: /^HVNODE04/ }).click();
  await stage.press('k', 'Space');
  await expect(stage.sentence).toContainText('HVNODE04 lost power');
  await page.mouse.move(600, 600);
  await look('stage-free');
  await stage.press('PageDown');
  const second = await stage.secondWindow();
  await look('stage-desk');

  await second.choose('Continue in the console');
  await lab.show('Hosts');
  await lab.select('Hosts', 'HVNODE03');
  await expect(second.screen.getByRole('button', { name: /^HVNODE02, Down/ })).toBeVisible();
  await expect(second.screen.getByRole('button', { name: /^HVNODE03/, pressed: true })).toBeVisible();
  await expect(second.badge).toHaveText('Paused');
  await expect(page.getByRole('region', { name: 'Presenter' })).toContainText('If HVNODE03 fails');
  await look('stage-desk-bar');
  expect.soft(await second.faults()).toEqual([]);
  await second.page.screenshot({ path: `${PICTURES}/stage-second-window.png` });
  await lab.play();
  await expect(second.badge).toHaveText('Film 1×');
  await lab.setSpeed('5');
  await expect(second.badge).toHaveText('5×');
  await second.choose('Return to the story');
  await expect(second.screen.locator('[aria-current]')).toHaveText('Recovery');
});

tour('stage: Film speed and replay', async ({ page, lab }) => {
  await lab.setSpeed('100');
  await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('100');
  const stage = await Stage.open(page);
  await expect(stage.badge).toHaveText('100×');
  await stage.press('d');
  await expect(stage.badge).toHaveText('Film 1×');
  await stage.screen.getByRole('button', { name: /^HVNODE02/ }).press('Enter');
  await stage.press('k');
  for (const text of ['does not know yet', 'is voting', 'Film 18×', 'works again after'])
    await page.waitForFunction(
      (wanted) => document.querySelector('.stage')!.textContent.includes(wanted),
      text,
    );
  await stage.press('PageUp');
  await expect(stage.sentence).toContainText('does not know yet');
  await stage.press('PageDown');
  await expect(stage.sentence).toContainText('works again after');
  await expect(stage.badge).toHaveText('Film 1×');
  await stage.press('q');
  await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('1');
});
