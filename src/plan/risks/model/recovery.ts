/** How machines come back after a disaster, as the engine's recovery plan plays it, and the sentences that say so. */
import { MISSING_ENTRIES, type MissingEntry } from '../../../simulation/domain/backup/stores.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';

/**
 * `downtimeMs` is null if it does not come back. `lostWorkMs` is that of the worst moment, just before the next copy, and
 * null if no copy survives.
 */
export type RecoveredItem = {
  name: string;
  downtimeMs: SimMs | null;
  lostWorkMs: SimMs | null;
  isSpare?: true;
};

export type DisasterRecovery = {
  /** Those that go down, in the order of the datacenter. */
  machines: RecoveredItem[];
  applications: RecoveredItem[];
  /** All services, also those that stay available. */
  services: RecoveredItem[];
  /** The figures depend on this, which the user has not entered. They are then not judged. */
  unknown: MissingEntry | undefined;
};

/** The machines that have no copy left. */
export const withoutWayBack = ({ machines }: DisasterRecovery): string[] =>
  machines.flatMap(({ name, lostWorkMs }) => (lostWorkMs === null ? name : []));

/** The machines and applications that the plan does not bring back, even if they have a copy. */
const notRecovered = ({ machines, applications }: DisasterRecovery): string[] =>
  [...machines, ...applications].flatMap(({ name, downtimeMs }) => (downtimeMs === null ? name : []));

/** Returns the longest downtime and the largest loss of those that come back. Nobody waits for a spare. */
export const worstOfRecovery = ({ machines, applications }: DisasterRecovery) =>
  [...machines, ...applications].reduce(
    (worst, { downtimeMs, lostWorkMs, isSpare }) => ({
      downtimeMs: Math.max(worst.downtimeMs, isSpare ? 0 : (downtimeMs ?? 0)),
      lostWorkMs: Math.max(worst.lostWorkMs, lostWorkMs ?? 0),
    }),
    { downtimeMs: 0, lostWorkMs: 0 },
  );

/** The time of the others is left out where machines have no way back, so that it cannot pass for the end. */
export const recoveryText = (recovery: DisasterRecovery): string => {
  if (recovery.unknown)
    return `The way back is unknown, because it depends on ${MISSING_ENTRIES[recovery.unknown]}.`;
  const lost = withoutWayBack(recovery);
  if (lost.length > 0)
    return `${lost.length > 2 ? formatQuantity(lost.length, 'virtual machine') : listed(lost)} ${lost.length === 1 ? 'has' : 'have'} no way back, because no copy survives.`;
  const left = notRecovered(recovery);
  if (left.length > 0) return `The recovery plan does not bring back ${listed(left, 3)}.`;
  const { downtimeMs, lostWorkMs } = worstOfRecovery(recovery);
  if (downtimeMs === 0) return 'Nothing goes down.';
  return `Recovery takes about ${roundedTimeText(downtimeMs)}${lostWorkMs > 0 ? `, and loses up to ${roundedTimeText(lostWorkMs)} of work` : ''}.`;
};
