/**
 * Random virtual machines that cannot live migrate or have an older configuration version, and actions that hit those
 * limits.
 */
import { vmVersionsOn } from '../../domain/machines/vm-versions.ts';
import { MOVE_TYPES } from '../../domain/roles/settings.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { can } from '../../domain/versions/versions.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

/** Adds limits to some datacenters. The others draw nothing more, so their seeds keep their runs. */
export const addMoveLimits = ({ clusters: [cluster], vms }: Scenario, dice: Dice): void => {
  if (!cluster || !can(cluster.os, 'liveMigration') || dice.roll() >= 0.3) return;
  const versions = vmVersionsOn(cluster.os!);
  // Virtual machines that share a LUN may be one group, with one move type.
  const moveTypes = new Map(vms.map(({ luns }) => [luns[0], dice.pick(MOVE_TYPES)]));
  for (const vm of vms.filter(({ on }) => cluster.nodes.includes(on))) {
    if (dice.roll() < 0.4) vm.liveMigration = false;
    if (can(cluster.os, 'drain')) vm.moveType = moveTypes.get(vm.luns[0])!;
    if (versions.length > 1 && dice.roll() < 0.5)
      vm.configurationVersion = dice.pick([versions[0]!, dice.pick(versions)]);
  }
};

/** Occasionally returns an action on a virtual machine with such a limit, or on its host. */
export const likelyAtLimits = ({ world }: Engine, dice: Dice): Omit<JournalEntry, 'at'> | null => {
  const limited = Object.values(world.vms).filter(
    (vm) => vm.liveMigration === false || vm.configurationVersion,
  );
  if (limited.length === 0 || dice.roll() >= 0.25) return null;
  const { id: vm, group, phase, lastHost: host, configurationVersion } = dice.pick(limited);
  if (configurationVersion && dice.roll() < 0.5)
    return { name: phase.kind === 'off' ? 'updateVmVersion' : 'turnOffVm', args: { vm } };
  const to = dice.pick(Object.values(world.hosts)).id;
  return dice.pick<Omit<JournalEntry, 'at'> | null>([
    { name: 'evacuateNode', args: { host } },
    { name: 'evacuateNode', args: { host } },
    { name: 'resumeNode', args: { host: to, failback: true } },
    { name: 'liveMigrate', args: { vm, to } },
    { name: 'updateVmVersion', args: { vm } },
    {
      name: 'configureVm',
      args: { vm: dice.pick(Object.values(world.vms)).id, liveMigration: dice.roll() < 0.5 },
    },
    group && { name: 'configureGroup', args: { group, moveType: dice.pick(MOVE_TYPES) } },
  ]);
};
