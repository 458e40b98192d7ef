import { sample } from '../datacenters.ts';
import { tour } from './tour.ts';

tour('files: dialogs', async ({ page, lab, look }) => {
  const visit = async (entry: RegExp, button: RegExp, name: string, file?: object) => {
    if (file) offer(file);
    await lab.choose('File', entry);
    if (file) await page.getByRole('button', { name: 'Open a file…' }).click();
    if (file) await page.getByRole('dialog', { name: 'Open', exact: true }).waitFor({ state: 'hidden' });
    await page.getByRole('dialog').getByRole('button', { name: button }).waitFor();
    await look(`file-${name}`);
    await page.keyboard.press('Escape');
  };
  const offer = (file: object) =>
    page.once(
      'filechooser',
      (chooser) =>
        void chooser.setFiles({
          name: 'lab.json',
          mimeType: 'application/json',
          buffer: Buffer.from(JSON.stringify(file)),
        }),
    );
  await lab.pause();
  await lab.show('Jobs');
  await visit(/^Open…/, /^Open a file/, 'samples');
  await visit(/^Share/, /^Save with/, 'share');
  await visit(/^Start over/, /start over/, 'start-over');
  await visit(/^Open…/, /^Open Dell/, 'open', sample('reference'));
  await visit(/^Open…/, /^Close/, 'refused', { ...sample('two-node'), hosts: [{ name: 'HV 1' }] });
  await lab.killNode('HVNODE02');
  await lab.openDatacenter('Two nodes on a shared SAS array');
  await visit(/^Open…/, /^Rename/, 'kept');
});
