/** Finds what the button of a sample does next. It reads only the state, so it holds after a reload and after Undo. */
import { sameFault } from '../../../../simulation/domain/faults.ts';
import { isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import { nextVersion } from '../../../../simulation/domain/versions/rolling-upgrade.ts';
import type { DatacenterState, Tables } from '../../../store/datacenter-store.ts';
import type { RequestedForm } from '../../../store/window/requested-form.ts';
import { isUntouched } from '../../../view-models/untouched.ts';
import { SAMPLES, type IdNamed, type Sample, type SampleStep, type StepAction } from './sample-steps.ts';

/** With `eventAt`, the press starts nothing itself, but takes the clock to an action of the datacenter file. */
export type Press = Pick<SampleStep, 'label' | 'icon'> & {
  actions: StepAction[];
  eventAt?: SimMs;
  form?: RequestedForm | undefined;
};

/** What the console appends to a name for another version, for applied changes, and for a second copy. */
const APPENDED = /( on 20\d\d( R2)?| \((changed|\d+)\))+$/;

const idIn = (tables: Tables) =>
  ((kind, name) => [...tables[kind].values()].find((it) => it.name === name)?.id ?? '') as IdNamed;

/** Whether the datacenter has the customers or the later version that an action is about. */
const applies = ({ tables, customers }: DatacenterState, it: StepAction): boolean =>
  it.name === 'upgradeCluster'
    ? nextVersion(tables.clusters.get(it.args.cluster)!.os) !== undefined
    : it.name !== 'changeCustomers' || Boolean(customers);

/** Returns the actions of a step, or undefined if the datacenter lacks something that they name. */
const actionsIn = (state: DatacenterState, step: SampleStep): StepAction[] | undefined => {
  let isComplete = true;
  const id = (kind: Parameters<IdNamed>[0], name: string) => {
    const found: string = idIn(state.tables)(kind, name);
    isComplete &&= found !== '';
    return found;
  };
  const actions = step.actions(id as IdNamed);
  return isComplete && actions.every((it) => applies(state, it)) ? actions : undefined;
};

/** Returns the sample that is open. A datacenter that has its name, but not what its button needs, is no sample. */
export const sampleIn = (state: DatacenterState): Sample | undefined => {
  const name = state.datacenter?.name.replace(APPENDED, '') ?? '';
  if (!Object.hasOwn(SAMPLES, name) || state.exercise) return undefined;
  const { steps } = SAMPLES[name];
  const fits = steps === 'events' ? state.datacenter?.eventsAt : steps.every((it) => actionsIn(state, it));
  return fits ? SAMPLES[name] : undefined;
};

/** Whether the faults of these actions are active, and no others. */
const areOnlyFaults = ({ faults }: Tables, actions: readonly StepAction[]): boolean =>
  faults.size === actions.length &&
  actions.every(
    (it) =>
      it.name === 'injectFault' && [...faults.values()].some(({ fault }) => sameFault(fault, it.args.fault)),
  );

/** A later step follows once all machines are back from the earlier ones, unless the user has done something else. */
const follows = (state: DatacenterState, earlier: readonly SampleStep[]): boolean =>
  state.tables.jobs.size === 0 &&
  [...state.tables.vms.values()].every(isServing) &&
  state.impact?.business.incident?.to !== null &&
  areOnlyFaults(
    state.tables,
    earlier.flatMap((step) => actionsIn(state, step)!),
  );

export const nextPressIn = (state: DatacenterState): Press | undefined => {
  const steps = sampleIn(state)?.steps;
  if (steps === 'events') {
    const eventAt = state.datacenter!.eventsAt!.find((at) => at > state.at);
    return eventAt ? { label: 'Play the next event', icon: 'step', actions: [], eventAt } : undefined;
  }
  const step = steps?.find((_, i) => (i === 0 ? isUntouched(state) : follows(state, steps.slice(0, i))));
  return step && { ...step, actions: actionsIn(state, step)!, form: step.form?.(idIn(state.tables)) };
};
