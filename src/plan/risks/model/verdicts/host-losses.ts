/** The simulated host losses of a cluster, and those whose outcome the imported files do not already explain. */
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import type { ImportEvidence } from '../../../../simulation/domain/import/evidence.ts';
import { playedOf } from '../analysis.ts';
import type { VerdictScope } from '../gaps.ts';
import { lastNodeOf } from '../origins.ts';
import { anyOf } from '../text.ts';
import type { DownReason } from '../../../../simulation/domain/failures/outcome.ts';

/** The evidence that can tie machines to one host, or keep them off some hosts. */
export const PINS = [
  'local-disk',
  'reach',
  'no-switch',
  'local-iso',
  'no-path',
  'no-uplink',
  'node-share',
  'no-port-group',
  'few-processors',
] as const;

export const pinsOf = ({ shown }: VerdictScope): ImportEvidence[] =>
  shown(...PINS).filter(({ host }) => host !== undefined);

export const hostLossText = (hosts: readonly string[], all: number): string =>
  hosts.length === all && all > 1
    ? `any one of its ${formatCount(all)} running hosts`
    : anyOf(hosts, 'hosts');

export const hostCases = ({ analysis, cluster }: VerdictScope) => ({
  played: playedOf(analysis, (one) => one.kind === 'host' && one.cluster === cluster),
  all: analysis.cases.filter((one) => one.kind === 'host' && one.cluster === cluster).length,
});

export const capacityStatementOf = ({ analysis, cluster }: VerdictScope) =>
  analysis.capacities?.find((it) => it.cluster === cluster);

/**
 * Returns the last node in service, if its loss leaves any machine down. No assumption about host sizes or votes can
 * change that result.
 */
export const lastNodeLost = (scope: VerdictScope): string | undefined => {
  const last = lastNodeOf(scope.analysis, scope.cluster);
  return hostCases(scope).played.find(({ subject, cell }) => subject === last && cell.verdict === 'down')
    ?.subject;
};

/**
 * Returns the host losses that leave highly available machines down for a reason that the imported files do not already
 * show.
 */
export const unexplained = (scope: VerdictScope) => {
  const pinned = new Set([...pinsOf(scope), ...scope.shown('volume-down')].flatMap(({ vms = [] }) => vms));
  const last = lastNodeLost(scope);
  const isOwn = ({ isHighlyAvailable, kind, causes, vms }: DownReason) =>
    isHighlyAvailable &&
    (kind === 'votes' ? !causes?.includes('witness-failed') : vms.some((vm) => !pinned.has(vm)));
  return hostCases(scope).played.flatMap(({ subject, cell }) =>
    subject !== last && cell.reasons.some(isOwn) ? { subject, reasons: cell.reasons.filter(isOwn) } : [],
  );
};

export const playedText = (played: number, all: number): string =>
  `The loss of ${formatCount(played)} of ${formatQuantity(all, 'host')} has been played.`;
