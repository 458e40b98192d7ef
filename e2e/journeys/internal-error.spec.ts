/** A rule of the engine throws. The bug is planted in a copy of the build, which has a server of its own. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { serve } from '../../scripts/serve.mjs';
import { HOUR } from '../../src/simulation/domain/units.ts';
import { Lab } from '../console.ts';

/** Makes the check that time never goes back fail from the first hour on. */
const plantBug = (dir: string): void => {
  const name = readdirSync(join(dir, 'assets')).find((one) => one.startsWith('simulation-'))!;
  const file = join(dir, 'assets', name);
  const code = readFileSync(file, 'utf8');
  const check = /\(([\w$]+)>=[\w$]+\.now(?=,`simulated time never goes back)/;
  expect(check.test(code)).toBe(true);
  writeFileSync(file, code.replace(check, `$&&&$1<${HOUR}`));
};

let server: Server;
test.afterEach(() => {
  server.close();
  server.closeAllConnections();
});

test('given an internal error, then the console stays, and no way out loses the work', async ({ page }) => {
  const dir = test.info().outputPath('dist');
  cpSync(process.env.E2E_DIST ?? 'dist', dir, { recursive: true });
  plantBug(dir);
  const started = (await serve({ host: '127.0.0.1', port: 0, base: '/', dir })) as {
    server: Server;
    port: number;
  };
  ({ server } = started);
  await Lab.saveData(page);
  await page.goto(`http://127.0.0.1:${started.port}/`);
  const lab = new Lab(page);
  const banner = page.getByRole('region', { name: 'Internal error' });
  const status = () => lab.cell('Virtual Machines', 'VM-WEB01', 'Status');
  const playIntoError = async () => {
    await lab.setSpeed('max');
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect(banner).toContainText('The simulation stopped');
  };
  await lab.pause();

  await test.step('it is read-only, and Ctrl+Z goes back to before the last action', async () => {
    await lab.pauseVm('VM-WEB01');
    await playIntoError();
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeDisabled();
    expect(await status()).toBe('Paused');
    await page.keyboard.press('Control+z');
    await expect(banner).toBeHidden();
    await expect.poll(status).toBe('Running');
  });

  await test.step('the steps to reproduce are a file with all actions', async () => {
    await lab.pauseVm('VM-WEB01');
    await playIntoError();
    await banner.getByText('Details and steps to reproduce').click();
    const download = page.waitForEvent('download');
    await banner.getByRole('button', { name: 'Save steps to reproduce' }).click();
    const steps: unknown = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
    expect(steps).toMatchObject({ actions: [{ name: 'pauseVm' }] });
  });

  await test.step('Start over keeps the stopped history, which opens paused', async () => {
    await banner.getByRole('button', { name: 'Start over…' }).click();
    await page.getByRole('button', { name: 'Keep history and start over' }).click();
    await expect(banner).toBeHidden();
    await expect.poll(status).toBe('Running');
    await lab.choose('File', /^Open/);
    await lab.kept.getByRole('button', { name: /^Open/ }).click();
    await expect.poll(status).toBe('Paused');
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeEnabled();
  });
});
