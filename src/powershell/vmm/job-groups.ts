/** Job groups: device changes that wait for the cmdlet that creates or changes their virtual machine, and share its job. */
import type { CreateVm } from '../../simulation/domain/machines/deployment.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import type { Connection } from '../connection/connection.ts';
import { NotSimulated } from '../language/errors.ts';
import type { SettingsEdit } from './settings.ts';

type BlankDisk = Partial<Pick<CreateVm, 'diskMB' | 'diskType' | 'passThrough'>>;

/** `vm` is null for a new device, which goes to the virtual machine of the cmdlet that runs the group. */
type Queued = { vm: VmId | null; edit: SettingsEdit } | { disk: BlankDisk };

const groups = new WeakMap<Connection, Map<string, Queued[]>>();

export function addToJobGroup(c: Connection, group: string, queued: Queued): void {
  const own = groups.get(c) ?? new Map<string, Queued[]>();
  groups.set(c, own);
  own.set(group.toLowerCase(), [...(own.get(group.toLowerCase()) ?? []), queued]);
}

/** Returns the queued changes of a job group, and empties it. */
export function dequeue(c: Connection, group: string | undefined): Queued[] {
  const key = group?.toLowerCase() ?? '';
  const queued = groups.get(c)?.get(key) ?? [];
  groups.get(c)?.delete(key);
  return queued;
}

export const cannotJoin = (cmdlet: string, takes: string): NotSimulated =>
  new NotSimulated(`The job group of ${cmdlet} can hold ${takes}. Make the other changes without -JobGroup.`);
