/** Services as the console, the stage and reports show them. */
import type { ArrayId, VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import type { MemberId, Service, ServiceState } from './service.ts';

/** `cause` can follow "because", and is empty during a drill. `member` is the machine that caused the problem. */
export type ProblemDescription = {
  cause: string;
  member: MemberId | null;
  planned: boolean;
  notice: string;
  sessionsLost: number;
};

export type AffectedService = ProblemDescription & {
  name: string;
  state: Exclude<ServiceState, 'Available'>;
  /** Only for a current problem: the machines are back, and the service is reconnecting. */
  isRecovering?: true;
  /** Only for a current problem: the service is slow, and its work queues at this array or machine. Null in a drill. */
  slowAt?: ArrayId | VmId | null;
};

/** `troubled`: the services with a problem, the worst first. */
export type ServiceProblems = { total: number; troubled: AffectedService[] };

/**
 * A period in which a service was not Available, clipped to the requested period. `state` is its worst state, and `to`
 * is null while it lasts.
 */
export type ServiceOutage = AffectedService & {
  from: SimMs;
  to: SimMs | null;
  unavailableMs: SimMs;
  degradedMs: SimMs;
  /** The states just before `from`, and at `to` or else now. Both are Available for a whole outage that is over. */
  stateBefore: ServiceState;
  stateAfter: ServiceState;
};

export type ServiceStatus = Omit<Service, 'from' | 'until'> & {
  state: ServiceState;
  /** When the current state began; null: at the start. */
  since: SimMs | null;
  trouble: ProblemDescription | null;
  sessions: number;
  /** Those of its machines that are down. */
  down: MemberId[];
  unavailableMs: SimMs;
  degradedMs: SimMs;
  /** The part of `degradedMs` in which the service was slow, or down for some of its users. */
  partialMs: SimMs;
  /**
   * What its outages have cost, and the exposure: what an hour without it and its dependents would cost at this time of
   * day.
   */
  cost: number;
  stakePerHour: number;
  /** false: earlier outages or slowness are no longer known, so `cost` and `unavailableMs` may be too low. */
  isComplete: boolean;
  /** The same for the incident in progress, or else the last one. */
  inIncident: { cost: number; unavailableMs: SimMs; isComplete: boolean };
  /** If the service has no cost of its own: the services whose cost includes its outages. */
  countedUnder: string[];
};

export const serviceSentence = ({
  name,
  state,
  cause,
}: {
  name: string;
  state: ServiceState;
  cause: string;
}): string => `${name} is ${state.toLowerCase()}${cause && ` because ${cause}`}.`;
