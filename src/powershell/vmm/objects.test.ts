/** Every property of every object can be read in any state of a datacenter, and during a drill. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { randomHistory } from '../../simulation/engine/testing/random-history.ts';
import { readDrill } from '../../learn/drill/read.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import { openDrillShell, openShell } from '../testing/shell-lab.ts';

const EVERYTHING = `$all = @(Get-VM; Get-VMHost; Get-VMHostCluster; Get-VMHostGroup; Get-VMMServer; Get-VMHostVolume; Get-VMHostDisk
  Get-VirtualDiskDrive; Get-VirtualNetworkAdapter; Get-VirtualDVDDrive; Get-VMCheckpoint; Get-Job; Get-Job | Get-Step; Get-PROTip
  Get-Template; Get-HardwareProfile; Get-GuestOSProfile; Get-VirtualHardDisk; Get-ISO
  Hyper-V\\Get-VM; Hyper-V\\Get-VMHost; Get-VMMemory *; Get-VMProcessor *; Get-VMNetworkAdapter *; Get-VMIntegrationService *)
$all | Format-List *`;

const HOLES = /: .*(undefined|NaN|\[object|\b(vm|host|lun|job):\d)/;

it.each(Array.from({ length: sampleSize(3, 200) }, (_, i) => `objects ${i}`))(
  'given the history "%s", then every property has a value',
  async (seed) => {
    const { outcome, text } = await openShell(randomHistory(seed).engine).result(EVERYTHING);
    expect([outcome, HOLES.exec(text)?.[0], /.*\n.*\n.*\n.*\n.*CategoryInfo/.exec(text)?.[0]]).toEqual([
      'succeeded',
      undefined,
      undefined,
    ]);
  },
);

it('given a drill, then no property needs what the drill hides', async () => {
  const read = readDrill(
    JSON.parse(
      readFileSync(new URL('../../../public/drills/sql-is-unreachable.json', import.meta.url), 'utf8'),
    ),
  );
  if (!read.ok) throw new Error('The drill cannot be read.');
  const { outcome, text } = await (await openDrillShell(read.drill)).result(EVERYTHING);
  expect([outcome, text.includes('CategoryInfo'), text.includes('Heartbeat')]).toEqual([
    'succeeded',
    false,
    true,
  ]);
});
