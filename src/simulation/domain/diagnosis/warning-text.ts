/** The sentences of a warning: its line, from the row of its kind, and its causes. */
import { formatDuration } from '../../../lib/format/format.ts';
import { causeOf, type Cause } from '../outages/causes.ts';
import type { ProblemPredicate } from './predicate.ts';
import { isOutlived } from './warning-kinds/clusters.ts';
import type { Severity } from './warning-kinds/row.ts';
import { objectOf, warningRowOf, type WarningFinding, type Warning } from './warnings.ts';
import { absentText, capitalized, clauses, namesOf, sentences, type TextContext } from './wording.ts';

const RANK: Record<Severity, number> = { serious: 0, warning: 1, note: 2 };

export const bySeverity = (a: { severity: Severity }, b: { severity: Severity }): number =>
  RANK[a.severity] - RANK[b.severity];

/** `name` is spelled as in the middle of a sentence. */
type WarningLine = ProblemPredicate & { severity: Severity; name: string };

export const warningLine = (it: WarningFinding, textContext: TextContext): WarningLine => {
  const [severity, predicate, subject] = warningRowOf(it).phrase(it, textContext);
  return {
    severity,
    name: subject ?? namesOf('luns' in it ? it.luns : 'hosts' in it ? it.hosts : [objectOf(it)], textContext),
    ...(typeof predicate === 'string' ? { text: predicate } : predicate),
  };
};

/** Worded this way because a virtual machine can be a domain controller without serving the hosts. */
const NO_DIRECTORY = 'No domain controller that the hosts are set to use responds.';

/** Returns what keeps a node out of its cluster, unless the warning's line and cause already say so. */
const obstacleText = (warning: Warning, textContext: TextContext): string | null => {
  if (!('obstacle' in warning) || warning.obstacle === null) return null;
  const { kind, host, obstacle: why, causes } = warning;
  if (why === 'cutOff' && causes.length > 0) return null;
  if (kind === 'joining' && why === 'noDirectory') return NO_DIRECTORY;
  if (kind === 'joining' && why === 'noWitnessDisk') return 'The node has no path to the witness disk.';
  return capitalized(`${absentText([{ host, why }], textContext)}.`);
};

const OF_WITNESS: ReadonlySet<Cause['fault']> = new Set([
  'arrayDown',
  'lunLost',
  'secondDiskFailure',
  'witnessDiskFail',
  'witnessShareDown',
]);

const causeText = (warning: Warning, textContext: TextContext): string => {
  if (warning.kind === 'cutOff' && warning.isForced) return '';
  // A full volume blocks other replicas too, but is not the cause of their state.
  if (warning.kind === 'replica' && warning.why !== 'interrupted') return '';
  // A fault that separates a node from its peers is only one of the reasons why a cluster does not start.
  const shownCauses = warning.kind === 'joining' && !warning.isClusterUp ? [] : warning.causes;
  const all = shownCauses.map((event) => causeOf([event], textContext.nameOf)!);
  // A later fault blocks the repair, but did not cause the warning.
  const later = all.filter(({ at }) => warning.kind !== 'noPower' && at > (warning.since ?? Infinity));
  const earlier = all.filter((it) => !later.includes(it));
  // If the witness is gone for all nodes, one node's lost path to it is not the cause.
  const isGone = warning.kind === 'witnessFailed' && earlier.some(({ fault }) => OF_WITNESS.has(fault));
  const causes = earlier.filter(({ fault }) => !isGone || OF_WITNESS.has(fault));
  const clausesOf = (some: readonly Cause[]) => clauses([...new Set(some.map(({ text }) => text))]);
  return sentences(
    obstacleText(warning, textContext),
    'lacksDirectory' in warning && warning.lacksDirectory && NO_DIRECTORY,
    causes.some(({ fault }) => !warningRowOf(warning).obvious?.includes(fault!)) &&
      `Cause: ${clausesOf(causes)}.`,
    later.length > 0 &&
      (warning.kind === 'witnessFailed' && isOutlived(warning)
        ? `Its own fault is over, but ${clausesOf(later)}.`
        : `Later, ${clausesOf(later)}.`),
    (warning.isRepaired ??
      (warning.kind === 'witnessFailed' &&
        warning.repairs.length + warning.causes.length === 0 &&
        warning.action?.name === 'bringWitnessOnline')) &&
      (warning.kind === 'witnessFailed' || warning.kind === 'nameFailed') &&
      `The fault is over, but the ${warning.kind === 'nameFailed' ? 'name' : 'witness'} has not come back online.`,
    'retryAt' in warning &&
      typeof warning.retryAt === 'number' &&
      `The cluster tries the ${'luns' in warning ? 'volume' : 'witness'} again in ${formatDuration(warning.retryAt - textContext.now)}.`,
  );
};

/** Returns sentences on what caused a warning and what keeps it from ending; empty if its line says it all. */
export const warningReason = (warning: Warning, textContext: TextContext): string =>
  sentences(
    causeText(warning, textContext),
    warning.keepsCopiesOf &&
      `This keeps a clean copy of ${namesOf(warning.keepsCopiesOf, textContext)}, so recover the encrypted data first.`,
  );

/** A warning and its reason as whole sentences. */
export const warningText = (warning: Warning, textContext: TextContext): string => {
  const { name, text } = warningLine(warning, textContext);
  return sentences(`${capitalized(name)} ${text}.`, warningReason(warning, textContext));
};
