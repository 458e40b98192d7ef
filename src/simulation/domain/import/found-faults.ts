/** The faults that a datacenter already had when it was imported. */
import type { Scenario, TimedAction } from '../scenario.ts';
import type { ImportEvidence } from './evidence.ts';

export const WITNESS_FAULTS: readonly string[] = ['witnessDiskFail', 'witnessShareDown', 'cloudKeyChanged'];

/** Whether a timed action gives the datacenter the fault that this evidence is about. */
export const isFaultOf = ({ topic, cluster, hosts = [] }: ImportEvidence, action: TimedAction): boolean => {
  if (action.do !== 'injectFault' || action.at !== 0) return false;
  if (topic === 'witness-failed') return WITNESS_FAULTS.includes(action.fault) && action.cluster === cluster;
  return topic === 'dead-path' && action.fault === 'storagePathLoss' && hosts.includes(String(action.host));
};

export const foundFaults = ({ orders, evidence = [] }: Scenario): TimedAction[] =>
  orders.filter((action) => evidence.some((it) => isFaultOf(it, action)));
