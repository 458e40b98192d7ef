/** Small inventories, and the way to drop or paste a table. */
import type { Page } from '@playwright/test';
import type { Lab } from './console.ts';
import { analyzed } from './plan.ts';

export const send = (page: Page, type: 'drop' | 'paste', text: string) =>
  page.evaluate(
    ([kind, content]) => {
      const data = new DataTransfer();
      if (kind === 'drop') data.items.add(new File([content], 'dropped.csv'));
      else data.setData('text/plain', content);
      const init = { bubbles: true, cancelable: true, dataTransfer: data, clipboardData: data };
      document.body.dispatchEvent(new (kind === 'drop' ? DragEvent : ClipboardEvent)(kind, init));
    },
    [type, text],
  );

/** vInfo of RVTools: hosts that are addresses, a name that occurs twice, a template, and a machine that is off. */
export const VINFO = [
  'VM,Powerstate,Template,CPUs,Memory,Cluster,Host,OS according to the configuration file',
  'dc01,poweredOn,False,2,4096,Prod,10.0.0.11,Microsoft Windows Server 2022 (64-bit)',
  'sql01,poweredOn,False,8,24576,Prod,10.0.0.12,Microsoft Windows Server 2019 (64-bit)',
  'web,poweredOn,False,2,8192,Prod,10.0.0.12,CentOS 7 (64-bit)',
  'web,poweredOn,False,2,8192,Prod,10.0.0.13,CentOS 7 (64-bit)',
  'old,poweredOff,False,2,131072,Prod,10.0.0.13,Microsoft Windows Server 2012 (64-bit)',
  'gold,poweredOff,True,2,4096,Prod,10.0.0.11,Microsoft Windows Server 2022 (64-bit)',
].join('\n');

/** A plain list that the assessment can read, too. */
export const MEASURED = 'Server\tCPUs\tRAM\tAvg CPU\nA\t2\t400\t5\nB\t2\t400\t7';

/** Four sheets of RVTools: admission control is off, esx2 has one storage path left, and esx3 has none. */
export const WEAK = {
  vInfo: [
    'VM,Powerstate,CPUs,Memory,Path,Cluster,Host',
    'sql01,poweredOn,8,65536,[san1] sql01/sql01.vmx,Prod,esx1',
    'web01,poweredOn,2,65536,[san1] web01/web01.vmx,Prod,esx2',
  ],
  vHost: [
    'Host,Cluster,# Cores,# Memory',
    'esx1,Prod,24,131072',
    'esx2,Prod,24,131072',
    'esx3,Prod,24,131072',
  ],
  vCluster: ['Name,HA enabled,AdmissionControlEnabled', 'Prod,True,False'],
  vMultiPath: [
    'Host,Datastore,Path 1,Path 1 state,Path 2,Path 2 state',
    'esx1,san1,vmhba2,active,vmhba3,active',
    'esx2,san1,vmhba2,active,vmhba3,dead',
    'esx3,san1,vmhba2,dead,vmhba3,dead',
  ],
};

/** Imports `WEAK`, and waits for its verdict. */
export const importWeak = async (lab: Lab): Promise<void> => {
  const { page } = lab;
  await lab.find('Import');
  await page.getByText('No export at hand?').waitFor();
  for (const [name, rows] of Object.entries(WEAK)) {
    await send(page, 'drop', rows.join('\n'));
    await page.getByText(`RVTools ${name}`).waitFor();
  }
  await page.getByRole('button', { name: 'Import and find weak points' }).click();
  await analyzed(page);
};

const NODES = ['North', 'South'].flatMap((cluster) => [1, 2].map((n) => `${cluster}${n},${cluster}`));

/** vInfo and vHost of two pairs of hosts. Each host uses a quarter of its memory and 30 % of its processors. */
export const TWO_CLUSTERS = [
  ['VM,Powerstate,CPUs,Memory,Host,Cluster', ...NODES.map((node, i) => `app${i},poweredOn,8,32768,${node}`)],
  ['Host,Cluster,# Cores,# Memory,CPU usage %', ...NODES.map((node) => `${node},32,131072,30`)],
].map((rows) => rows.join('\n'));
