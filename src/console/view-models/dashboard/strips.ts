/** The outage spans that a strip draws, and their text. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { recentOutagesOf } from '../../../simulation/domain/outages/freezes.ts';
import {
  axisAt,
  downSpanOf,
  isOnAxis,
  joinedSpans,
  type DownSpan,
} from '../../../simulation/domain/outages/recent.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { formatDuration, formatElapsed } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { ClockText } from '../../store/clock.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';

/** For each virtual machine, the outages that may have been trimmed from its record. */
export type OlderOutages = ReadonlyMap<string, readonly DownSpan[]>;

export type VmSpan = DownSpan & { vm: VmId };

type State = Pick<DatacenterState, 'tables' | 'at'>;

/** Returns the outages of a virtual machine since the start, oldest first. Its downtime is their sum in every view. */
export const vmSpans = (id: VmId, { tables }: State, older: OlderOutages): VmSpan[] => {
  const vm = tables.vms.get(id);
  if (!vm) return [];
  const [{ outage }, pastOutages] = [vm, recentOutagesOf(vm)];
  if (!outage && pastOutages.length === 0) return [];
  const own = [...pastOutages.toReversed(), ...(outage ? [outage] : [])].map(downSpanOf);
  const before = older.get(id)?.filter(({ from, to }) => to !== null && from < own[0].from) ?? [];
  return [...before, ...own].filter((span) => span.to !== span.from).map((span) => ({ ...span, vm: id }));
};

/**
 * Returns the spans on the time axis in which at least one of these virtual machines was down. Each span names the machine that went
 * down first.
 */
export const stripSpans = (vms: readonly VmId[], state: State, older: OlderOutages): VmSpan[] => {
  const axis = axisAt(state.at);
  const all = vms.flatMap((id) => vmSpans(id, state, older)).filter((span) => isOnAxis(span, axis));
  if (vms.length === 1) return all;
  return joinedSpans(all).map((span) => ({
    ...span,
    vm: all.find(({ from, kind }) => from === span.from && kind === span.kind)!.vm,
  }));
};

/** Returns the total downtime. */
export const downMs = (spans: readonly DownSpan[], now: SimMs): number =>
  sumOf(spans, ({ from, to }) => (to ?? now) - from);

export const downText = (spans: readonly DownSpan[], now: SimMs): string => {
  if (spans.length === 0) return '';
  return (spans.some(({ to }) => to === null) ? formatElapsed : formatDuration)(downMs(spans, now));
};

const LABELS: Record<DownSpan['kind'], string> = {
  failure: 'Down',
  planned: 'Planned downtime',
  degraded: 'Degraded',
};

export const downSpanText = ({ from, to, kind }: DownSpan, clock: ClockText): string =>
  `${LABELS[kind]} ${to === null ? `since ${clock(from)}` : `from ${clock(from)} for ${formatDuration(to - from)}`}`;
