/** Words an action for use in a sentence. Its event has only the command's label, which reads like an instruction. */
import { jobLabel } from '../actions/job-labels.ts';
import type { SimEvent } from '../events.ts';
import { eventText, type NameOf } from './event-text.ts';

const NOUNS = [
  ['restartHost', 'restart'],
  ['shutDownHost', 'shutdown'],
  ['evictNode', 'eviction'],
  ['evacuateNode', 'evacuation'],
  ['startMaintenanceMode', 'maintenance'],
  ['updateCluster', 'update'],
  ['upgradeCluster', 'upgrade'],
  ['upgradeHost', 'upgrade'],
  ['quickMigrate', 'quick migration'],
  ['liveMigrate', 'live migration'],
  ['vmotion', 'VMotion'],
  ['shutDownVm', 'shutdown'],
  ['backUpVm', 'backup'],
  ['failOverSite', 'failover'],
  ['forceQuorum', 'forced start'],
  ['stopMaintenanceMode', 'return from maintenance'],
] as const;

const actionNoun = ({ data }: SimEvent): string | undefined => {
  const noun = NOUNS.find(([kind]) => jobLabel(kind) === data!.command)?.[1];
  return noun && `the ${noun} of ${data!.subject}`;
};

/** Returns a noun phrase for the event of an action (`ordered`). */
export const actionName = (actionEvent: SimEvent, nameOf: NameOf): string =>
  actionNoun(actionEvent) ?? `the action "${eventText(actionEvent, nameOf)}"`;

/** Returns a clause for the event of an action. It says only that the action began, because the job can fail. */
export const actionEventText = (actionEvent: SimEvent, nameOf: NameOf): string =>
  `${actionName(actionEvent, nameOf)} ${actionNoun(actionEvent) ? 'began' : 'was requested'}`;
