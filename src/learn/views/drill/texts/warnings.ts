/**
 * The rules that a learner is reminded of before an action. They depend only on what the console shows, and not on
 * what the solution does, so that they reveal nothing.
 */
import type { ActionName } from '../../../../simulation/domain/actions.ts';
import { GUESS_PRICE, LONGEST_INTERRUPTION } from '../../../../simulation/domain/exercise/drill.ts';
import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import { exceededBy } from '../../../../simulation/domain/exercise/drill-forecast.ts';
import { isActive, isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import type { DatacenterState, Tables } from '../../../../console/store/datacenter-store.ts';
import { shownState } from '../../../../console/store/selectors/clusters/node-state.ts';
import {
  evidenceRequest,
  drillOffersIn,
  runningDrillIn,
  type DrillOffers,
  type DrillRequest,
} from './requests.ts';

/** `evidence` has the requests that would make the action more than a guess. */
export type DrillWarning = { text: string; rule: string; evidence?: DrillRequest[] };

type Intent = {
  name: string;
  fields: Record<string, unknown>;
  vm: Vm | undefined;
  host: Host | undefined;
  drill: ShownDrill;
  offers: DrillOffers;
  tables: Tables;
};

const FAILS = 'Unless the task needs it, this fails the drill.';
const GUESS = 'Unless the task needs it, acting without evidence fails the drill, even if you guess right.';

const cutsPower = (name: string): boolean => name === 'resetVm' || name === 'turnOffVm';

/** An unplanned failover of a replica also ends a planned one that is prepared, which is no takeover. */
const takesOver = ({ name, fields, vm }: Intent): boolean =>
  name === 'forceQuorum' ||
  (name === 'failOverSite' && fields.forced === true) ||
  (name === 'failOverVm' && vm?.replica?.state !== 'PreparedForFailover');

const isDown = ({ power, node }: Host, tables: Tables): boolean =>
  power.kind === 'off' ||
  (node !== null && !['Up', 'Paused'].includes(shownState(tables.nodes.get(node)!, tables)));

const guess = (intent: Intent): DrillWarning | undefined => {
  const { name, vm, drill, offers, tables } = intent;
  if (drill.evidenceKinds.length === 0) return undefined;
  const obtained = drill.evidence.filter(({ answer }) => answer !== null);
  if (cutsPower(name) && vm && !isServing(vm) && !obtained.some(({ of }) => of === vm.name))
    return {
      text: `No ping has shown whether the guest of ${vm.name} is still running.`,
      rule: GUESS,
      evidence: [evidenceRequest(offers, 'ping', vm.name)],
    };
  if (!takesOver(intent) || obtained.some(({ evidence }) => evidence !== 'ping')) return undefined;
  const hosts = [...tables.hosts.values()];
  const silent = hosts.find((host) => isDown(host, tables)) ?? hosts.find(({ id }) => id === vm?.lastHost);
  return {
    text: 'Nothing has shown whether the other hosts are still running. A ping cannot show that.',
    rule: GUESS,
    evidence: [
      ...(drill.evidenceKinds.includes('call') ? [evidenceRequest(offers, 'call')] : []),
      ...(silent ? [evidenceRequest(offers, 'controller', silent.name)] : []),
    ],
  };
};

/** What an action does to its object, whatever the state of that. */
const LOSSES: Partial<Record<ActionName, string>> = {
  deleteVm: 'is removed',
  storeVm: 'is removed from its host',
  createTemplate: 'is used up by the template',
  removeDisk: 'loses a disk',
  discardSavedState: 'loses its saved memory',
  restoreCheckpoint: 'goes back to an earlier state',
  restoreVm: 'goes back to an earlier state',
  removeHighAvailability: 'can no longer fail over',
  removeVmReplication: 'is no longer replicated',
  evictNode: 'leaves its cluster',
  removeHost: 'is removed',
};

const STOPS: readonly string[] = ['shutDownVm', 'saveVm', 'pauseVm', 'offlineGroup'] satisfies ActionName[];

/** Where live migration is impossible, the interruption is the price of any move, and no harm. */
const movesLive = ({ liveMigration, lastHost }: Vm, { hosts, clusters }: Tables): boolean => {
  const cluster = hosts.get(lastHost)?.cluster;
  return liveMigration !== false && (!cluster || can(clusters.get(cluster)?.os, 'liveMigration'));
};

/** Whether a machine is running, but did not reply to its last ping. Cutting its power is then the usual remedy. */
const seemsHung = (vm: Vm, { evidence }: ShownDrill): boolean =>
  vm.phase.kind === 'running' &&
  !isServing(vm) &&
  evidence.findLast(({ of, answer }) => of === vm.name && answer)?.answer?.responds === false;

const harm = ({ name, vm, host, drill, tables }: Intent): DrillWarning | undefined => {
  // After a disaster, a machine that is down is harmed only by its removal.
  if (drill.disaster && name !== 'deleteVm' && !(vm && isServing(vm))) return undefined;
  const loss = LOSSES[name as ActionName];
  if (loss && (vm ?? host)) return { text: `${(vm ?? host)!.name} ${loss}.`, rule: FAILS };
  if (!vm) return undefined;
  if (cutsPower(name) && isActive(vm.phase) && !seemsHung(vm, drill))
    return { text: `${vm.name} would lose its memory, and all unsaved work.`, rule: FAILS };
  if (!isServing(vm)) return undefined;
  const interrupts = name === 'quickMigrate' && movesLive(vm, tables);
  if (!interrupts && !STOPS.includes(name)) return undefined;
  return {
    text: `${vm.name} is available. Stopping it for more than ${formatDuration(LONGEST_INTERRUPTION)} counts as harm.`,
    rule: FAILS,
  };
};

const restart = ({ name, vm, host, tables }: Intent): DrillWarning | undefined => {
  const rule = `Unless the task needs it, a restart costs ${GUESS_PRICE} points.`;
  if (name === 'resetVm' && vm && isServing(vm)) return { text: `${vm.name} is available.`, rule };
  if ((name !== 'restartHost' && name !== 'shutDownHost') || !host || isDown(host, tables)) return undefined;
  // A node that was paused for its restart is not charged.
  if (host.node !== null && shownState(tables.nodes.get(host.node)!, tables) !== 'Up') return undefined;
  return { text: `The console shows no problem with ${host.name}.`, rule };
};

const count = ({ name, fields, drill, offers }: Intent): DrillWarning | undefined => {
  const nameOf = (value: unknown) => offers.objects.find(({ id }) => id === value)?.name ?? value;
  const values = Object.entries(fields).map(([key, value]) => [key, [value].flat().map(nameOf)]);
  const spent = exceededBy(drill.outlook, name, Object.fromEntries(values));
  return (
    spent && {
      text: `This exceeds the limit "${spent.text.replaceAll('*', '')}".`,
      rule: 'This fails the drill.',
    }
  );
};

/** Returns the gravest warning about an action. Its `fields` have ids or names. */
export const drillWarningOf = (
  state: DatacenterState,
  name: string,
  given: object,
): DrillWarning | undefined => {
  const [drill, offers] = [runningDrillIn(state), drillOffersIn(state)];
  // An attempt that is lost has nothing left to protect.
  if (!drill || !offers || drill.outlook.lost !== null) return undefined;
  const { tables } = state;
  const fields: Intent['fields'] = { ...given };
  const vm = [...tables.vms.values()].find(
    (it) =>
      [it.id, it.name].includes(fields.vm as string) || (it.group !== null && it.group === fields.group),
  );
  const host = [...tables.hosts.values()].find((it) => [it.id, it.name].includes(fields.host as string));
  const intent = { name, fields, vm, host, drill, offers, tables };
  return count(intent) ?? guess(intent) ?? harm(intent) ?? restart(intent);
};
