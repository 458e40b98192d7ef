/**
 * A disk has one owner, so virtual machines on the same LUN can only move together, as one group. The builder
 * and the checks of a file use the same function to find these groups.
 */
import { ROLE_FIELDS } from '../roles/settings.ts';

/**
 * Maps the name of each virtual machine to that of the first one in its group (union-find). `unit` names the unit that
 * a LUN moves with; null: no disk moves.
 */
export const groupLeaders = (
  vms: readonly { name: string; luns: readonly string[] }[],
  unit: (lun: string) => string | null,
): Map<string, string> => {
  const leaders = new Map<string, string>();
  const users = new Map<string, string>();
  const leader = (name: string): string => {
    let at = name;
    for (let next = leaders.get(at)!; next !== at; next = leaders.get(at)!) {
      // Path compression: each entry skips one step, so that a long chain gets shorter.
      leaders.set(at, leaders.get(next)!);
      at = next;
    }
    return at;
  };
  const order = new Map(vms.map(({ name }, i) => [name, i]));
  for (const { name, luns } of vms) {
    leaders.set(name, name);
    for (const lun of luns) {
      const disk = unit(lun);
      if (disk === null) continue;
      const other = users.get(disk);
      if (other === undefined) users.set(disk, name);
      else {
        const [a, b] = [leader(other), leader(name)];
        // The machine that comes first in the file gives the group its name.
        if (order.get(a)! < order.get(b)!) leaders.set(b, a);
        else leaders.set(a, b);
      }
    }
  }
  return new Map(vms.map(({ name }) => [name, leader(name)]));
};

/** The settings that a group has once, but that a file repeats for each of its virtual machines. */
export const GROUP_SETTINGS = [
  'highlyAvailable',
  'preferredOwners',
  'antiAffinity',
  'autoStart',
  'persistent',
  'failoverThreshold',
  'failoverPeriod',
  'resiliencyPeriodSeconds',
  'criticalErrorAction',
  'criticalErrorMinutes',
  'autoFailback',
  'failbackWindow',
  ...ROLE_FIELDS,
] as const;

/** Returns the name of the group that moves the coordinator of a Cluster Shared Volume. */
export const volumeName = (lun: string): string => `Volume ${lun}`;

/** Returns the name of the LUN; null for a name that is not that of a shared volume. */
export const lunOfVolume = (name: string): string | null =>
  name.startsWith(volumeName('')) ? name.slice(volumeName('').length) : null;
