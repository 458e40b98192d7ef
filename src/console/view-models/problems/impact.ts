/**
 * Scores how badly each object is affected. A list opens on the row with the highest impact, because that one has the
 * most to show.
 */
import type { Outage } from '../../../simulation/domain/records/virtual-machines.ts';
import type { ServiceStatus } from '../../../simulation/domain/services/status.ts';
import { alertsIn } from '../../store/selectors/alerts.ts';
import type { DatacenterState, DatacenterStore } from '../../store/datacenter-store.ts';
import { useStore } from '../../store/hooks.tsx';
import { vmCondition, type VmCondition } from '../../store/selectors/vms/vm-condition.ts';
import { failedAt, machineOutagesIn } from '../outages/machine-outages.ts';
import { currentProblems } from './problems.ts';

/** `hit`: affected by the last failure, even if that is over. What an administrator did on purpose has no impact. */
const GRADES = { none: 0, hit: 1, warning: 2, serious: 3, stuck: 4 };
type Grade = keyof typeof GRADES;

/** Returns a score in which `amount` only breaks ties within a grade. */
const impact = (grade: Grade, amount: number): number => GRADES[grade] + amount / (1 + amount);

const OF_CONDITIONS: Partial<Record<VmCondition, Grade>> = {
  failed: 'stuck',
  recovering: 'serious',
  frozen: 'serious',
};

/**
 * Returns the downtime of the last failure by object. A machine's downtime counts for itself, its LUNs, and the host
 * on which it was hit.
 */
const downtimesIn = (state: DatacenterState): Map<string, number> => {
  const { tables, events, at } = state;
  const [all, since] = [new Map<string, number>(), failedAt(state) ?? Infinity];
  const deaths = events.filter((event) => event.kind === 'vmDied' && event.at >= since).toReversed();
  const diedOn = new Map(deaths.map(({ ids }) => [ids.vm, ids.host]));
  for (const { vm, from, to } of machineOutagesIn(state).failure) {
    const { lastHost, luns } = tables.vms.get(vm)!;
    for (const id of [vm, diedOn.get(vm) ?? lastHost, ...luns])
      all.set(id, (all.get(id) ?? 0) + (to ?? at) - from);
  }
  return all;
};

/** Returns the impact scores by id. Unaffected objects have no entry. */
export const impactsIn = (store: DatacenterStore): ReadonlyMap<string, number> => {
  const state = store.getState();
  const downtimes = downtimesIn(state);
  const impacts = new Map<string, number>();
  const raise = (id: string, grade: Grade | undefined) =>
    grade && impacts.set(id, Math.max(impacts.get(id) ?? 0, impact(grade, downtimes.get(id) ?? 0)));
  for (const id of downtimes.keys()) raise(id, 'hit');
  for (const vm of state.tables.vms.values()) raise(vm.id, OF_CONDITIONS[vmCondition(vm, state)]);
  for (const [id, alert] of Object.entries(alertsIn(state)))
    if (alert!.status !== 'info') raise(id, alert!.status === 'error' ? 'serious' : 'warning');
  for (const { on, severity } of currentProblems(store)) if (severity !== 'note') raise(on, severity);
  return impacts;
};

/** Returns the `impactOf` prop for a list whose rows have the ids of records. */
export const useImpacts = (): (() => (row: { id: string }) => number) => {
  const store = useStore();
  return () => {
    const impacts = impactsIn(store);
    return ({ id }) => impacts.get(id) ?? 0;
  };
};

/** Scores a service. Among equally affected services, the one whose outages have cost the most ranks first. */
export const serviceImpact = (
  { state, trouble, since, cost }: ServiceStatus,
  datacenter: DatacenterState,
): number => {
  if (trouble && !trouble.planned) return impact(state === 'Degraded' ? 'warning' : 'serious', cost);
  return since !== null && since >= (failedAt(datacenter) ?? Infinity) ? impact('hit', cost) : GRADES.none;
};

/** Scores an outage. The longest ongoing failure ranks first, or else the longest of the last failure. */
export const outageImpact = (
  { from, to, planned }: Pick<Outage, 'from' | 'to' | 'planned'>,
  state: DatacenterState,
): number => {
  if (planned || (to ?? Infinity) <= (failedAt(state) ?? Infinity)) return GRADES.none;
  return impact(to === null ? 'serious' : 'hit', (to ?? state.at) - from);
};
