/** An incident as the API and the command line give it. `engine/business/incident-period.ts` defines its period. */
import type { GuestClusterId, VmId } from '../ids.ts';
import type { PeriodCost } from '../business-figures/period-cost.ts';
import type { SimMs } from '../units.ts';

/** `waitMs`: how long it has been unavailable, or else its whole downtime in the incident. */
export type InterruptedApplication = { guestCluster: GuestClusterId; isUnavailable: boolean; waitMs: SimMs };

export type ListedIncident = {
  from: SimMs;
  /** null while it lasts. */
  to: SimMs | null;
  planned: boolean;
  /** The machines that had an outage in it, in the order of their ids. Mere slowness has none. */
  vms: VmId[];
  /** The machines that are still in that outage. One that nobody waits for can outlast the incident. */
  unavailable: VmId[];
  /** Absent if it would be empty. */
  applications?: InterruptedApplication[] | undefined;
  cause: string;
  /**
   * The current wait for one virtual machine, or else the longest downtime of one. Without machines, that of an
   * application.
   */
  waitMs: SimMs;
  /** The instants at which its outages began. */
  outagesFrom: SimMs[];
};

/** `services` were unavailable at some time during the incident. */
export type DescribedIncident = ListedIncident & { services: string[]; cost: PeriodCost };
