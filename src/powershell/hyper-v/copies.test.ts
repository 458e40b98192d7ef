/** What the prompt shows of a virtual machine's copies: the files of checkpoints, and a warning before one is destroyed. */
import { expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { accepted, vmNamed } from '../../simulation/engine/testing/run.ts';
import { openShell } from '../testing/shell-lab.ts';

const withCheckpoints = (...names: string[]) => {
  const shell = openShell('three-nodes');
  const vm = vmNamed(shell.engine, 'VM-SQL01');
  for (const checkpoint of names) {
    accepted(shell.engine, 'createCheckpoint', { vm, checkpoint, description: '' });
    shell.engine.runUntil(shell.engine.world.now + 10 * MINUTE);
  }
  return { ...shell, vm };
};

it('given two checkpoints, then the drive has an .avhdx, whose parents lead to the .vhdx', async () => {
  const { run } = withCheckpoints('First', 'Second');
  const chain = await run(`
    $path = (Get-VMHardDiskDrive VM-SQL01)[0].Path
    while ($path) { $file = Get-VHD $path; "$($path.Split('.')[-1]) $($file.VhdFormat) $($file.VhdType)"; $path = $file.ParentPath }`);
  expect(chain.split('\n')).toEqual([
    'avhdx VHDX Differencing',
    'avhdx VHDX Differencing',
    expect.stringMatching(/^vhdx VHDX (Fixed|Dynamic)$/),
  ]);
});

it('given encrypted data, then only the removal of its newest clean checkpoint is warned of, also with -WhatIf', async () => {
  const { run, engine, vm } = withCheckpoints('First', 'Second');
  accepted(engine, 'injectFault', { fault: { kind: 'dataEncrypted', vm } });
  const remove = (name: string) => run(`Remove-VMSnapshot -VMName VM-SQL01 -Name ${name} -WhatIf`);
  expect(await remove('First')).not.toContain('WARNING');
  expect(await remove('Second')).toMatch(
    /^WARNING: This destroys the newest clean copy of VM-SQL01: the checkpoint "Second".*leaves.*"First"/s,
  );
});

it('given encrypted data, then its newest clean checkpoint is removed only after a confirmation', async () => {
  const { run, engine, vm } = withCheckpoints('First', 'Second');
  accepted(engine, 'injectFault', { fault: { kind: 'dataEncrypted', vm } });
  const left = () => run('(Get-VMSnapshot VM-SQL01).Name');
  await run('Remove-VMSnapshot -VMName VM-SQL01 -Name First; Start-Sleep 600');
  expect(await run('Remove-VMSnapshot -VMName VM-SQL01 -Name Second')).toContain('Are you sure');
  expect(await left()).toBe('Second');
  await run('Remove-VMSnapshot -VMName VM-SQL01 -Name Second -Confirm:$false');
  expect(await left()).toBe('');
});
