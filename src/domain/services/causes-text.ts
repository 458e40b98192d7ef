/** All causes of one outage of a service, each in its own tense. */
import type { NameOf } from '../outages/fact-text.ts';
import { SECOND, type SimMs } from '../units.ts';
import type { FirstCause, MemberDown, Stretch } from './service.ts';
import { isUnavailable, type Down } from './stretches.ts';
import { causeText, downText, subjectsText } from './words.ts';

/** `downs`: those of the machines of the service itself. A stretch may name only what the service needs. */
type Outage = { stretches: readonly Stretch[]; downs: readonly Down[] };

export const causesOf = ({ cause, together }: Stretch): FirstCause[] => together ?? [cause];

const keyOf = (cause: FirstCause): string => `${cause.kind} ${'member' in cause ? cause.member : ''}`;
const isDown = (cause: FirstCause): cause is MemberDown => cause.kind === 'down';
const byKey = <C extends FirstCause>(causes: readonly C[]) => new Map(causes.map((it) => [keyOf(it), it]));

const without = <C extends FirstCause>(causes: readonly C[], named: readonly FirstCause[]): C[] => {
  const keys = byKey(named);
  return causes.filter((it) => !keys.has(keyOf(it)));
};

/** The length of an outage leaves out less than a second of slowness, too. */
const isTold = ({ cause, from, to }: Stretch): boolean => cause.kind !== 'slow' || to - from >= SECOND;

/** What began the outage, then what made it worse, and after a semicolon all that had a part in it besides. */
export const causesText = (
  { stretches, downs }: Outage,
  worst: Stretch,
  now: SimMs,
  nameOf: NameOf,
): string => {
  const [first, last] = [stretches.find(isTold) ?? worst, stretches.at(-1)!];
  const all = [...downs.map(({ cause }) => cause), ...stretches.flatMap(causesOf).filter(isDown)].sort(
    (a, b) => a.since - b.since,
  );
  const failures = byKey(all.filter(({ planned }) => !planned));
  const isOpen = last.to > now;
  const lasting = byKey(
    isOpen
      ? [
          ...downs.flatMap(({ cause, to }) => (to > now ? cause : [])),
          ...(last.recovering ? [] : causesOf(last)),
        ]
      : [],
  );
  const lasts = (cause: FirstCause) => lasting.has(keyOf(cause));
  const downClause = (causes: readonly MemberDown[], ending = ''): string => {
    // A machine that also failed was not only down as planned.
    const told = causes.map((it) => failures.get(keyOf(it)) ?? it);
    const still = told.filter(lasts);
    const isMixed = still.length > 0 && still.length < told.length;
    const mixed = isMixed ? ` (${subjectsText(still, nameOf)} still ${still.length > 1 ? 'are' : 'is'})` : '';
    return downText(told, nameOf, still.length < told.length) + ending + mixed;
  };
  const clause = (stretch: Stretch, causes: readonly FirstCause[]): string =>
    causes.every(isDown) ? downClause(causes) : causeText(stretch, nameOf, !causes.every(lasts));

  // While only redundancy is lost, each further machine that is down makes it worse.
  const noticed =
    worst.lost > 0 ? worst : stretches.reduce((a, b) => (causesOf(b).length > causesOf(a).length ? b : a));
  const before = causesOf(first);
  const others = without(causesOf(noticed), before);
  const isPresent = isOpen && without([...before, ...others], causesOf(last)).length === 0;
  const named = isPresent ? causesOf(last) : [...before, ...others];
  const joint = (): string => {
    if (!others.every(({ since }) => before.every((old) => old.since < since))) return 'and';
    if (others.every(lasts)) return 'and now';
    if (before.every(lasts)) return 'and for a time';
    return without(before, causesOf(noticed)).length === 0 ? 'and later also' : 'and then';
  };
  const main = isPresent
    ? causeText(last, nameOf)
    : clause(first, before) + (others.length > 0 ? `, ${joint()} ${clause(noticed, others)}` : '');

  const more = without([...byKey(all).values()], named);
  const slow = stretches.findLast((it) => it.cause.kind === 'slow' && isTold(it));
  const awaited = stretches.findLast((it) => isUnavailable(it) && it.recovering);
  const rest = [
    more.length > 0 &&
      downClause(more, without(more, [...failures.values()]).length < more.length ? ' too' : ''),
    awaited &&
      !(isPresent && awaited === last) &&
      `the service ${isOpen && awaited === last ? 'has' : 'had'} to reconnect to ${awaited.through[0]}`,
    slow && named.every(({ kind }) => kind !== 'slow') && clause(slow, [slow.cause]),
  ].filter(Boolean);
  return rest.length > 0 ? `${main}; ${rest.join(', and ')}` : main;
};
