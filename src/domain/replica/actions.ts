/** The names that the actions of Hyper-V Replica give to their jobs and to what they create. */
import type { ReplicaJob } from '../actions/replicas.ts';
import type { Replica } from './replica.ts';

/** A failover after a preparation is the second step of a planned one, whichever command starts it. */
export const failoverJob = ({ state }: Pick<Replica, 'state'>): ReplicaJob =>
  state === 'PreparedForFailover' ? 'plannedFailover' : 'failOverVm';

/** The name of a computer has at most 15 letters. */
export const brokerName = ({ name, id }: { name: string; id: string }): string =>
  name.length <= 11 ? `${name}-BRK` : `BROKER${id.slice('cluster:'.length)}`;

/** The name of the virtual machine of a test failover, within the 63 letters of a name. */
export const testName = (vm: string): string => `${vm.slice(0, 56)} - Test`;
