/** Explains why a failover on Windows Server 2016 or later took minutes longer, and which setting shortens it. */
import { CLUSTER_SETTINGS, MACHINE_SETTINGS } from '../../domain/clusters/resiliency-settings.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { formatDuration } from '../../lib/format/format.ts';
import type { RequestedForm } from '../../store/window/requested-form.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import type { CurrentOutage } from '../outages/outage.ts';

/**
 * Returns the form that changes the resiliency period. A virtual machine's own period overrides the cluster's, so only
 * changing that one would help.
 */
export const settingOf = (
  { isolation }: CurrentOutage,
  { tables }: DatacenterState,
): { setting?: RequestedForm } => {
  const id = isolation && tables.vms.get(isolation.vm)?.group;
  const group = id && tables.groups.get(id);
  if (!isolation || !group) return {};
  return (group.resiliency?.resiliencyPeriodSeconds ?? null) === null
    ? { setting: { command: 'configureHeartbeat', on: group.cluster } }
    : { setting: { command: 'configureGroup', on: isolation.vm } };
};

/** Returns the cluster's wait and the setting that shortens it, or null if the cluster did not wait. */
const waitOf = (outage: CurrentOutage, state: DatacenterState) => {
  const [{ isolation }, { setting }] = [outage, settingOf(outage, state)];
  if (!isolation || !setting) return null;
  const nameOf = nameOfIn(state.tables);
  const which =
    setting.command === 'configureGroup'
      ? `for ${nameOf(setting.on)} (${MACHINE_SETTINGS.resiliencyPeriodSeconds.property})`
      : `(${CLUSTER_SETTINGS.resiliencyPeriodSeconds.property})`;
  return { ms: isolation.ms, host: nameOf(isolation.host), remedy: `A lower resiliency period ${which}` };
};

/** Returns an empty text if the cluster did not wait. The setting is explained only the first time. */
export const waitedText = (outage: CurrentOutage, state: DatacenterState): string => {
  const wait = waitOf(outage, state);
  if (!wait) return '';
  const isKnown = state.facts.some(({ kind, at }) => kind === 'isolationEnded' && at < outage.since);
  return sentences(
    `During the outage, the cluster waited ${formatDuration(wait.ms)} for ${wait.host} to return.`,
    !isKnown && `${wait.remedy} shortens that wait.`,
  );
};

/** The text for the ending of an incident, whose bar already shows how long the cluster waited. */
export const shorterWaitText = (outage: CurrentOutage, state: DatacenterState): string => {
  const wait = waitOf(outage, state);
  return wait ? `${wait.remedy} shortens the wait for ${wait.host}.` : '';
};
