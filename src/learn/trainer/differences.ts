/** Says in words and as conditions how one run ends differently from another. */
import { actionOf } from '../../simulation/domain/actions.ts';
import { hasJob, jobLabel } from '../../simulation/domain/actions/job-labels.ts';
import type { Condition } from '../../simulation/domain/replay/condition.ts';
import type { MistakeSign } from '../model/draft.ts';
import { counted, listed } from '../../simulation/domain/text/listed.ts';
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import { isServing, statusOfVm, vmHost } from '../../simulation/domain/machines/vm-status.ts';
import { clusterReadings, ofHost } from '../../simulation/replay/conditions/readings.ts';
import type { DrillRun } from '../drill/run.ts';
import { evaluateConditions } from '../drill/criterion-status.ts';

/** The limit of conditions in one check. */
export const MAX_CONDITIONS = 50;
const MAX_SINGLE = 3;

const sign = (text: string, ...conditions: Condition[]): MistakeSign => ({ text, conditions });

export const holdsIn = ({ world, tally }: DrillRun, conditions: readonly Condition[]): boolean =>
  evaluateConditions(world, tally, conditions).share === 1;

const lacking = (other: DrillRun, signs: MistakeSign[]): MistakeSign[] =>
  signs.filter(({ conditions }) => !holdsIn(other, conditions));

/** Merges many signs of one kind into one, so that the list stays short. */
const joined = (signs: MistakeSign[], predicate: string): MistakeSign[] => {
  if (signs.length <= MAX_SINGLE) return signs;
  const conditions = signs.flatMap((one) => one.conditions);
  const names = listed(conditions.flatMap((one) => ('vm' in one ? one.vm : [])));
  return [sign(`${names} ${predicate}`, ...conditions.slice(0, MAX_CONDITIONS))];
};

const ofMachines = ({ world }: DrillRun, other: DrillRun): MistakeSign[] => {
  const vms = Object.values(world.vms);
  const names = new Set(vms.map(({ name }) => name));
  const up = vms
    .filter(isServing)
    .map(({ name }) => sign(`${name} is available`, { vm: name, available: true }));
  const down = vms
    .filter((vm) => !isServing(vm))
    .map((vm) =>
      statusOfVm(vm) === 'Running'
        ? sign(`${vm.name} is unavailable`, { vm: vm.name, available: false })
        : sign(`${vm.name} is ${statusOfVm(vm)}`, { vm: vm.name, state: statusOfVm(vm) }),
    );
  const gone = Object.values(other.world.vms)
    .filter(({ name }) => !names.has(name))
    .map(({ name }) => sign(`${name} no longer exists`, { vm: name, exists: false }));
  return [
    ...joined(lacking(other, up), 'are available'),
    ...joined(lacking(other, down), 'are not running'),
    ...joined(gone, 'no longer exist'),
  ];
};

const ofOneHost = ({ world, tally }: DrillRun, other: DrillRun, host: string): MistakeSign[] => {
  const { power, node, machines, restarted } = ofHost(world, tally, host);
  if (power() === 'off') return [sign(`${host} is off`, { host, power: 'off' })];
  const state = String(node());
  const ofState =
    state === 'none'
      ? sign(`${host} is on and belongs to no cluster`, { host, power: 'on', node: state })
      : sign(`The node ${host} is ${state}`, { host, node: state });
  // A host that was down needs no second goal for its start.
  const isRestart = restarted() !== 0 && holdsIn(other, ofState.conditions);
  return [
    ofState,
    ...(machines() === 0 ? [sign(`No virtual machine runs on ${host}`, { host, machines: 0 })] : []),
    ...(isRestart ? [sign(`${host} was restarted`, { host, restarted: '>=1' })] : []),
  ];
};

const ofOneCluster = ({ world }: DrillRun, cluster: string): MistakeSign[] => {
  const readings = clusterReadings(world, { cluster });
  if (!readings.up()) return [sign(`${cluster} is down`, { cluster, up: false })];
  const [nodes, spare] = [Number(readings.nodes()), Number(readings.spareVotes())];
  const canLose = `${cluster} can lose ${counted(spare, 'vote')} and stay up`;
  return [
    sign(`${cluster} is up`, { cluster, up: true }),
    sign(`${cluster} has ${counted(nodes, 'node')}`, { cluster, nodes }),
    ...(spare > 0 ? [sign(canLose, { cluster, spareVotes: `>=${spare}` })] : []),
  ];
};

/** The states of virtual machines, hosts and clusters. */
export const statesOf = (run: DrillRun, other: DrillRun): MistakeSign[] => [
  ...ofMachines(run, other),
  ...lacking(other, [
    ...Object.values(run.world.hosts).flatMap(({ name }) => ofOneHost(run, other, name)),
    ...Object.values(run.world.clusters).flatMap(({ name }) => ofOneCluster(run, name)),
  ]),
];

export const locationsOf = ({ world }: DrillRun, other: DrillRun): MistakeSign[] => {
  const places = Object.values(world.vms).flatMap(({ name, phase }) => {
    const host = vmHost(phase);
    const on = host && world.hosts[host].name;
    return on ? sign(`${name} runs on ${on}`, { vm: name, on }) : [];
  });
  return joined(lacking(other, places), 'run on the same hosts as in the solution');
};

/** "pauseNode" reads "Pause node". */
const labelOf = (name: TimedAction['do']): string =>
  hasJob(name)
    ? jobLabel(name)
    : name[0].toUpperCase() + name.slice(1).replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

const usedSigns = (action: TimedAction, other: DrillRun): MistakeSign[] => {
  const { on } = actionOf(action.do);
  const object: unknown = on && Reflect.get(action, on);
  const used = `"${labelOf(action.do)}" was used`;
  const signs = [sign(used, { used: action.do })];
  if (on && typeof object === 'string')
    signs.push(sign(`${used} on ${object}`, { used: action.do, with: { [on]: object } }));
  return lacking(other, signs).slice(0, 1);
};

/** The actions that were accepted, each in the most general form that the other run lacks. */
export const extraActionsOf = ({ tally }: DrillRun, other: DrillRun): MistakeSign[] => {
  const signs = [...tally.orders.values()]
    .filter(({ order, refused }) => refused === null && order.do !== 'healFault')
    .flatMap(({ order }) => usedSigns(order, other));
  return [...new Map(signs.map((one) => [one.text, one])).values()];
};

/** Returns the repairs that only this run requested. */
export const extraRepairsOf = ({ tally }: DrillRun, other: DrillRun, text: string): MistakeSign[] => {
  const conditions = [...tally.orders.values()].flatMap(({ order }): Condition[] => {
    if (order.do !== 'healFault') return [];
    const { at: _, do: used, ...fields } = order;
    const named = Object.entries(fields).flatMap(([field, value]) => {
      const [first] = [value].flat();
      return typeof first === 'string' ? [[field, first] as const] : [];
    });
    return [{ used, with: Object.fromEntries(named) }];
  });
  const own = conditions.filter((one) => !holdsIn(other, [one]));
  return own.length === 0 ? [] : [sign(text, ...own.slice(0, MAX_CONDITIONS))];
};
