/** The predictions of a diagnosis, as data. Every kind has a sentence here and a check in the sweep. */
import type { BlockedApplication } from '../diagnosis.ts';
import type { ClusterId, HostId, SiteId, VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import {
  approximateTimeText,
  timeLeftText,
  namesOf,
  sentences,
  verbsFor,
  type Explanation,
  type TextContext,
} from './wording.ts';

export type PromisedOutcome =
  | { kind: 'clusterStarts'; cluster: ClusterId; at: SimMs; isAfterQuarantine: boolean }
  | ({ vms: readonly VmId[] } & (
      | { kind: 'failover'; at: SimMs; isPaused: boolean }
      | { kind: 'rejoin'; at: SimMs; hosts: readonly HostId[] }
      | { kind: 'turnedOff'; at: SimMs }
      | { kind: 'waitEnds' | 'continues' | 'guestRestarts'; by: SimMs }
      | { kind: 'startsWithHost'; host: HostId }
      | { kind: 'siteFailover'; to: SiteId }
    ));

export const promiseText = (promise: PromisedOutcome, textContext: TextContext): string => {
  const { now, nameOf } = textContext;
  if (promise.kind === 'clusterStarts')
    return promise.isAfterQuarantine
      ? `The cluster will start automatically after the quarantine, in about ${approximateTimeText(promise.at - now)}.`
      : `The cluster will start automatically in about ${timeLeftText(promise.at - now)}.`;
  const isOne = promise.vms.length === 1;
  const { it } = verbsFor(promise.vms.length, textContext);
  switch (promise.kind) {
    case 'failover':
      return `${promise.isPaused ? 'Unless contact returns, the' : 'The'} failover begins in ${timeLeftText(promise.at - now)}.`;
    case 'rejoin':
      return `${namesOf(promise.hosts, textContext)} will rejoin in ${timeLeftText(promise.at - now)}.`;
    case 'turnedOff':
      return `Unless contact returns, ${it} will be turned off in ${timeLeftText(promise.at - now)}.`;
    case 'waitEnds':
      return `The wait ends within ${timeLeftText(promise.by - now)}.`;
    case 'continues':
      return `If storage is online again within ${timeLeftText(promise.by - now)}, ${it} will continue without a restart.`;
    case 'guestRestarts':
      return `The ${isOne ? 'guest' : 'guests'} will be restarted ${isOne ? 'in' : 'within'} ${timeLeftText(promise.by - now)}.`;
    case 'startsWithHost':
      return `${isOne ? 'It' : 'They'} will start automatically when ${nameOf(promise.host)} is back.`;
    case 'siteFailover':
      return `The cluster will fail over to the copies in ${nameOf(promise.to)} automatically.`;
  }
};

/** Returns the part of an explanation that makes a promise, followed by a `step` that the user can take. */
export const explainPromise = (
  promise: PromisedOutcome,
  textContext: TextContext,
  step = '',
): Pick<Explanation, 'next' | 'promise'> => ({
  promise,
  next: sentences(promiseText(promise, textContext), step),
});

/** Says what helps the application of a guest cluster, and when it is back without that. */
export const applicationNextText = ({ step, backAt }: BlockedApplication, now: SimMs): string =>
  sentences(
    step,
    backAt !== null && `${step ? 'Otherwise it' : 'It'} will be back in ${timeLeftText(backAt - now)}.`,
  );
