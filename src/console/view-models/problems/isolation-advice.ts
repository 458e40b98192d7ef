/** Explains why a failover on Windows Server 2016 or later takes minutes longer, and offers the setting for that. */
import { SECOND } from '../../../simulation/domain/units.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import type { RequestedForm } from '../../store/window/requested-form.ts';

export type IsolationAdvice = { text: string; form: RequestedForm };

/** Returns the advice from the beginning of the wait until the host is back, or null if it returned in time. */
export const isolationAdvice = stableValue(
  ({ events, tables, isRedacted }: DatacenterState): IsolationAdvice | null => {
    const { groups, nodes, resources } = tables;
    const last = isRedacted
      ? undefined
      : events.findLast(({ kind }) => kind === 'isolationEnded' || kind === 'groupUnmonitored');
    const group = last && groups.get(last.ids.group!);
    const began =
      group && events.findLast(({ kind, ids }) => kind === 'groupUnmonitored' && ids.group === group.id);
    if (!began) return null;
    const isWaiting = Boolean(group.unmonitored);
    const isBack = events.some(
      ({ id, kind, ids }) => id > last.id && kind === 'nodeJoined' && ids.node === last.ids.node,
    );
    const host = tables.hosts.get(nodes.get(last.ids.node!)?.host ?? 'host:0');
    if (!host || (!isWaiting && (isBack || last === began))) return null;
    const period = formatDuration(Number(began.data!.seconds) * SECOND);
    // A virtual machine's own period overrides the cluster's, so only changing that one would help.
    const own =
      (group.resiliency?.resiliencyPeriodSeconds ?? null) !== null &&
      group.resources.map((id) => resources.get(id)?.vm).find(Boolean);
    return {
      text: isWaiting
        ? `The cluster gives silent hosts ${period} to return.`
        : `The cluster waited ${period} for ${host.name} to return.`,
      form: own
        ? { command: 'configureGroup', on: own }
        : { command: 'configureHeartbeat', on: group.cluster },
    };
  },
);
