/** The names that the actions of Hyper-V Replica give to their jobs and to what they create. */
import type { ReplicaJob } from './action-rows.ts';
import type { Replica } from './replica.ts';

/**
 * Returns the job kind of a failover. After a preparation, it is the second step of a planned failover, whichever
 * command starts it.
 */
export const failoverJob = ({ state }: Pick<Replica, 'state'>): ReplicaJob =>
  state === 'PreparedForFailover' ? 'plannedFailover' : 'failOverVm';

/** Returns the name of a cluster's Replica Broker, within the 15 characters of a computer name. */
export const brokerName = ({ name, id }: { name: string; id: string }): string =>
  name.length <= 11 ? `${name}-BRK` : `BROKER${id.slice('cluster:'.length)}`;

/** Returns the name of the virtual machine of a test failover, within the limit of 63 characters. */
export const testName = (vm: string): string => `${vm.slice(0, 56)} - Test`;
