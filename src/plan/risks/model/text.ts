/** Cases, cells and progress in words, for the page, the CSV file and the command line. */
import { formatCount, formatDuration, formatMB, formatQuantity } from '../../../lib/format/format.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { disksText, copyLossText } from '../../../simulation/domain/array-replication/loss.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import {
  longestMs,
  caseLossOf,
  staysDown,
  type Analysis,
  type FailureCase,
  type CaseKind,
} from './analysis.ts';
import type { CaseCell, DownedItem, ManualFailover, CaseVerdict } from './analysis.ts';
import { recoveryText } from './recovery.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';

export const KIND_LABELS: Record<CaseKind, string> = {
  host: 'Host',
  array: 'Storage array',
  site: 'Site',
  siteLink: 'Link between sites',
  switch: 'Switch',
  controller: 'Array controller',
  witness: 'Witness',
  directory: 'Domain controller',
  adapter: 'Network adapter',
  path: 'Storage path',
  drive: 'Drive',
  pair: 'Two hosts',
  maintenance: 'Host during maintenance',
};

export const VERDICT_LABELS: Record<CaseVerdict, string> = {
  unaffected: 'No outage',
  recovers: 'Recovers',
  losesDisks: 'Disk lost',
  unprotected: 'Not highly available',
  down: 'Stays down',
  unknown: 'Not played',
};

/** Returns the label of a verdict. Machines that an administrator brings back do not count as recovered. */
export const verdictLabel = ({ verdict, failover }: CaseCell): string =>
  verdict === 'recovers' && failover ? 'Manual failover' : VERDICT_LABELS[verdict];

export const machinesCount = (count: number): string => formatQuantity(count, 'virtual machine');

/** Formats a memory size, never in TB, so that two sizes in one sentence can be compared. */
export const memorySize = (mb: number): string =>
  mb < 1_000 * 1_024 ? formatMB(mb) : `${formatCount(Math.round(mb / 1_024))} GB`;

const MAX_NAMED = 5;

/** Lists alternatives: "a, b or c", "a, b, c, d or any of 3 other hosts". */
export const anyOf = (all: readonly string[], plural: string): string => {
  const rest = `any of ${formatCount(all.length - MAX_NAMED + 1)} other ${plural}`;
  const parts = all.length > MAX_NAMED ? [...all.slice(0, MAX_NAMED - 1), rest] : all;
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} or ${parts.at(-1)}`;
};

export const caseTitle = ({ subject }: FailureCase): string => `Loss of ${subject}`;

/** Formats a downtime in whole seconds, because another seed would give other fractions. */
export const caseDowntimeText = (ms: number): string =>
  formatDuration(Math.max(1, Math.round(ms / SECOND)) * SECOND);

/** "SQL01 stays down", "4 virtual machines stay down". */
export const stayDownText = (names: readonly string[]): string =>
  `${names.length > 2 ? machinesCount(names.length) : listed(names)} ${names.length === 1 ? 'stays' : 'stay'} down`;

export const downedApplicationText = ({ name, downtimeMs }: DownedItem): string =>
  `The application of ${name} ${downtimeMs === null ? 'stays down' : `is down for ${caseDowntimeText(downtimeMs)}`}.`;

const backText = (back: readonly DownedItem[]): string =>
  back.length === 1
    ? `${back[0].name} is down for ${caseDowntimeText(longestMs(back))}.`
    : `${machinesCount(back.length)} are down for up to ${caseDowntimeText(longestMs(back))}.`;

const frozenText = (frozen: readonly DownedItem[], isMore: boolean): string => {
  const time = caseDowntimeText(longestMs(frozen));
  if (frozen.length === 1) return `${frozen[0].name} is frozen for ${time}.`;
  return `${isMore ? `${formatCount(frozen.length)} more` : machinesCount(frozen.length)} are frozen for up to ${time}.`;
};

/** Returns the clause that qualifies a statement that nothing stops: ", but machines are frozen for up to 5 s". */
export const freezeClause = (cells: readonly CaseCell[]): string => {
  const ms = longestMs(cells.flatMap(({ frozen = [] }) => frozen));
  return ms > 0 ? `, but machines are frozen for up to ${caseDowntimeText(ms)}` : '';
};

/** "up to 5 min of work". */
const lostWorkText = (failover: ManualFailover): string => copyLossText(failover, Infinity);

export const failoverText = (failover: ManualFailover): string =>
  `An administrator fails over after ${formatDuration(failover.afterMs)}, which loses ${lostWorkText(failover)}.`;

/** Names the disks that the failovers of these cases leave behind; empty if there are none. */
export const lostDisksText = (cells: readonly (CaseCell | null)[]): string => {
  const disks = new Set(cells.flatMap((cell) => cell?.failover?.missingDisks ?? []));
  return disks.size === 0 ? '' : `A failover loses ${disksText([...disks])}.`;
};

/** What goes down and for how long, in whole sentences. */
export const caseCellText = ({
  verdict,
  machines,
  applications,
  failover,
  frozen,
  recovery,
  remark,
}: CaseCell): string => {
  const down = (isProtected: boolean) =>
    machines.filter((it) => staysDown(it) && it.isHighlyAvailable === isProtected).map(({ name }) => name);
  const [lost, apart, back] = [down(true), down(false), machines.filter((it) => !staysDown(it))];
  return sentences(
    verdict === 'unaffected' && 'Nothing goes down.',
    failover?.missingDisks && failoverText(failover),
    lost.length > 0 && `${stayDownText(lost)}.`,
    back.length > 0 && backText(back),
    apart.length > 0 && `Not highly available: ${stayDownText(apart)}.`,
    frozen && frozenText(frozen, machines.length > 0),
    ...applications.map(downedApplicationText),
    failover && !failover.missingDisks && failoverText(failover),
    recovery && [...machines, ...applications].some(staysDown) && recoveryText(recovery),
    remark,
  );
};

/** A short form of `caseCellText`, for a matrix: "3 down", "2 min 10 s". */
export const cellLabel = (cell: CaseCell): string => {
  const loss = caseLossOf(cell);
  if (cell.isCalculated) return 'Calculated';
  if (cell.verdict === 'recovers') return caseDowntimeText(loss.longestMs);
  return loss.down > 0 ? `${formatCount(loss.down)} down` : VERDICT_LABELS[cell.verdict];
};

const alikeText = (alike: readonly DownReason[]): string => {
  const [{ text }] = alike;
  const { length } = alike.flatMap((it) => (it.text === text ? [] : it.vms));
  const others = formatQuantity(length, 'more virtual machine stays', 'more virtual machines stay');
  return sentences(text, length > 0 && `${others} down for a similar reason.`);
};

/**
 * Gives one reason of each kind and counts the rest, because machines of different sizes that lack memory each have
 * their own reason.
 */
export const downReasonsText = (reasons: readonly DownReason[]): string =>
  sentences(...new Set([...Map.groupBy(reasons, ({ kind }) => kind).values()].map(alikeText)));

export const analysisProgressOf = ({
  cells,
  weakPoints,
}: Analysis): { done: number; of: number; text: string } => {
  const played = cells.filter((cell) => cell !== null).length;
  const calculated = cells.filter((cell) => cell?.isCalculated).length;
  const tried = weakPoints.filter(({ remedy }) => remedy !== null).length;
  const text =
    played < cells.length || tried === weakPoints.length
      ? `${formatCount(played - calculated)} of ${formatQuantity(cells.length, 'failure')} played${calculated > 0 ? `, ${formatCount(calculated)} calculated` : ''}`
      : `Changes tested for ${formatCount(tried)} of ${formatQuantity(weakPoints.length, 'weak point')}`;
  return { done: played + tried, of: cells.length + weakPoints.length, text };
};
