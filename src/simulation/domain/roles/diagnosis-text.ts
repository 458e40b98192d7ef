/** Why priorities, sets and affinity keep a virtual machine from running, as data and in words. */
import { timeLeftText, type Explanation, type verbsFor } from '../diagnosis/wording.ts';
import type { SimMs } from '../units.ts';
import type { Parked } from './records.ts';

/** What a virtual machine waits for before it starts. `by` names a priority, a set or a node; `until` is the latest end. */
export type StartWait = {
  why: 'priority' | 'set' | 'preferredOwner' | 'preemption';
  by: string;
  until: SimMs | null;
};

export type RoleBlocker = ({ kind: 'startOrder' } & StartWait) | ({ kind: 'parked' } & Parked);

/** Completes "SQL01 is waiting …". */
export const waitText = ({ why, by }: StartWait): string =>
  ({
    priority: `for the roles with priority ${by} to start`,
    set: `for the set ${by}, which must start first`,
    preferredOwner: `for the preferred owner ${by} to join the cluster`,
    preemption: `for roles of lower priority on ${by} to be saved`,
  })[why];

type RoleTextContext = { subject: string; v: ReturnType<typeof verbsFor>; now: SimMs; isPast?: boolean };

export const explainRole = (
  blocker: RoleBlocker,
  { subject, v, now, isPast }: RoleTextContext,
): Explanation => {
  if (blocker.kind === 'startOrder')
    return {
      reason: `${subject} ${v.is} waiting ${waitText(blocker)}.`,
      next: blocker.until === null ? '' : `The wait will end within ${timeLeftText(blocker.until - now)}.`,
    };
  const { why, by } = blocker;
  if (why === 'preempted')
    return {
      reason: `${subject} ${v.is} saved because ${by}, which has a higher priority, needed the memory.`,
      next: `Bring a node back or free up memory, and the cluster will resume ${v.them}.`,
    };
  const forbids = isPast ? 'forbade' : 'forbids';
  return why === 'antiAffinity'
    ? {
        reason: `${subject} ${v.is} Offline because enforced anti-affinity ${forbids} running on the node of ${by}.`,
        next: 'Bring another node back, or stop enforcing anti-affinity.',
      }
    : {
        reason: `${subject} ${v.is} Offline because a hard affinity rule with ${by} ${forbids} every available node.`,
        next: 'Bring another node back, or make the rule soft.',
      };
};
