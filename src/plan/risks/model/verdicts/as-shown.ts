/**
 * What the imported files show about the loss of a host regardless of assumptions, and the faults that a verdict warns
 * of.
 */
import type { ImportEvidence } from '../../../../simulation/domain/import/evidence.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { evidenceText, someText } from '../evidence-text.ts';
import type { VerdictScope } from '../gaps.ts';
import type { VerdictStatement } from './statements.ts';
import { PINS, hostCases, lastNodeLost, hostLossText, pinsOf, unexplained } from './host-losses.ts';

export const stopsCluster = ({ count }: ImportEvidence): boolean => count === 0 || count === 2;

/** Returns the statements that hold regardless of assumptions. */
export const asShown = (scope: VerdictScope): VerdictStatement[] => {
  const pins = pinsOf(scope);
  const loss = hostLossText([...new Set(pins.map(({ host }) => host!))], hostCases(scope).all);
  const witness = scope.shown('witness-failed').filter(stopsCluster);
  const [last, volumes] = [lastNodeLost(scope), scope.shown('volume-down', 'no-redundancy')];
  const pinned = {
    survives: false,
    text: `Does not survive the loss of ${loss}. ${someText(pins)}`,
    again: `Does not survive the loss of ${loss} either.`,
  };
  return [
    ...(last ? [`Does not survive the loss of ${last}, the only node that can take machines.`] : []),
    ...(volumes.length > 0 ? [`Does not survive the loss of a host. ${someText(volumes)}`] : []),
    ...witness.map((it) => `Does not survive the loss of ${it.host ?? 'a host'}. ${evidenceText(it)}`),
  ]
    .map((text): VerdictStatement => ({ survives: false, text }))
    .concat(pins.length > 0 ? [pinned] : []);
};

const WARNINGS = [
  'dead-path',
  'one-path',
  'one-uplink',
  'network-down',
  'drive-unhealthy',
  'volume-unhealthy',
  'local-only',
  'witness-inside',
] as const;

const idleText = ({ analysis, cluster }: VerdictScope): string[] =>
  [true, false].map((isOn) => {
    const hosts = analysis.imported!.idle.filter((it) => it.cluster === cluster && it.isOn === isOn);
    const state = `${hosts.length === 1 ? 'is' : 'are'} ${isOn ? 'in maintenance' : 'down'}`;
    return hosts.length > 0 ? `${listed(hosts.map(({ host }) => host))} ${state}.` : '';
  });

/**
 * Returns the warnings of a verdict. Evidence that keeps machines off some hosts, but not all, is included if it is a
 * fault, or if it causes a failure in a played case.
 */
export const verdictWarningsOf = (
  scope: VerdictScope,
  first: readonly ImportEvidence[],
  last: readonly ImportEvidence[] = [],
): string[] => {
  const causes = new Set(
    unexplained(scope).flatMap(({ reasons }) => reasons.flatMap((it) => it.causes ?? [])),
  );
  const bars = scope
    .shown(...PINS)
    .filter(
      ({ host, topic }) => !host && (causes.has(topic) || topic === 'no-path' || topic === 'no-uplink'),
    );
  const all = new Set([...first, ...bars, ...scope.shown(...WARNINGS), ...last]);
  return [...idleText(scope), ...Array.from(Map.groupBy(all, ({ topic }) => topic).values(), someText)];
};
