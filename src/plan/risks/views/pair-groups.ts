/** Groups the failures of two hosts by result, for print. Hosts that fail with the same other hosts share a line. */
import { listed } from '../../../simulation/domain/text/listed.ts';
import { caseLossOf, type Analysis, type CaseVerdict } from '../model/analysis.ts';
import { caseTitle, cellLabel, VERDICT_LABELS } from '../model/text.ts';
import { formatCount } from '../../../lib/format/format.ts';
import type { HostPairMatrix } from './squares.ts';
import { NOT_YET } from './verdict.tsx';

/** `pairs` is empty if everything recovers, or if all cases have this result. */
export type PairGroup = { heading: string; worst: string; pairs: string[] };

const ORDER = ['down', 'unprotected', 'unknown', undefined, 'recovers', 'unaffected'] as const;

const all = (names: readonly string[]): string => listed(names, names.length);

/** Names the other hosts, by listing either them or the exceptions, whichever is shorter. */
const othersText = (host: string, others: readonly string[], hosts: readonly string[]): string => {
  const rest = hosts.filter((one) => one !== host && !others.includes(one));
  if (rest.length === 0) return 'any other host';
  return rest.length < others.length ? `any other host except ${all(rest)}` : `one of ${all(others)}`;
};

const pairsText = (
  { hosts, places }: HostPairMatrix,
  own: ReadonlySet<number | null>,
  isPair: boolean,
): string[] => {
  const lines = hosts.flatMap((host, row) => {
    const others = hosts.filter((_, column) => own.has(places[row][column]));
    if (others.length === 0) return [];
    return { host, others: others.length === 1 ? others[0] : othersText(host, others, hosts) };
  });
  return Array.from(
    Map.groupBy(lines, ({ others }) => others),
    ([others, alike]) =>
      `${all(alike.map(({ host }) => host))}: ${isPair ? 'lost together with' : 'in maintenance, and the loss of'} ${others}.`,
  );
};

export const pairGroupsOf = (
  square: HostPairMatrix,
  { cases, cells }: Pick<Analysis, 'cases' | 'cells'>,
): PairGroup[] => {
  const places = [...new Set(square.places.flat())].filter((place) => place !== null);
  const worstOf = (own: readonly number[]): string => {
    const [{ place }] = own
      .map((one) => ({ place: one, ...caseLossOf(cells[one]!) }))
      .toSorted((a, b) => b.down - a.down || b.longestMs - a.longestMs);
    const lead = own.some((one) => cells[one]!.isCalculated) ? 'Worst played case' : 'Worst case';
    return `${lead}: ${caseTitle(cases[place])} (${cellLabel(cells[place]!)}).`;
  };
  return ORDER.flatMap((verdict: CaseVerdict | undefined) => {
    const own = places.filter((place) => cells[place]?.verdict === verdict);
    if (own.length === 0) return [];
    const isAll = own.length === places.length;
    const isNamed = !isAll && verdict !== 'recovers' && verdict !== 'unaffected';
    const count = `${isAll ? 'all' : `${formatCount(own.length)} of`} ${formatCount(places.length)}`;
    return {
      heading: `${verdict ? VERDICT_LABELS[verdict] : NOT_YET}: ${count} cases.`,
      worst: verdict === 'down' || verdict === 'unprotected' || verdict === 'recovers' ? worstOf(own) : '',
      pairs: isNamed ? pairsText(square, new Set(own), cases[own[0]].kind === 'pair') : [],
    };
  });
};
