/** Describes a screen's expected text, computed from the engine's answers without that screen's code. */
import type { DurationEstimate } from '../../../simulation/domain/forecasts/forecast.ts';
import type { ClusterId, HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { Refusal } from '../../../simulation/domain/refusals.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { Answer, QueryArgs, WorldQueryName } from '../../../simulation/protocol/queries.ts';
import type { Clicks } from '../clicks.ts';

export type ScreenContext = {
  world: World;
  /** Runs a query. If the screen could be opened, its queries are not refused. */
  ask: <N extends WorldQueryName>(name: N, args: QueryArgs<N>) => Exclude<Answer<N>, Refusal>;
  name: (id: string) => string;
  /** Formats a time of day. */
  clock: (at: number) => string;
  /** The host, virtual machine and cluster are picked at random. */
  host: HostId;
  vm: VmId;
  cluster: ClusterId;
};

/** Part of the screen's text: `|` ends a cell, and `*` matches anything within a row. Falsy values expect nothing. */
type ExpectedText = string | false | 0 | null | undefined;

export type Screen = {
  address: (given: ScreenContext) => string;
  clicks?: Clicks;
  /** Returns the expected texts by kind of statement. Each kind must be checked in at least one history. */
  says: (given: ScreenContext) => Record<string, ExpectedText | ExpectedText[]>;
};

export const range = (
  { ms, leastMs, mostMs }: DurationEstimate,
  text: (ms: number) => string = formatDuration,
): string =>
  text(leastMs) === text(mostMs) ? text(ms) : `${text(ms)} (${text(leastMs)} to ${text(mostMs)})`;

/** Returns the first item with the longest downtime. */
export const slowest = <T extends { downtime: DurationEstimate | null }>(all: readonly T[]) =>
  all
    .flatMap((one) => (one.downtime ? { ...one, downtime: one.downtime } : []))
    .toSorted((a, b) => b.downtime.ms - a.downtime.ms)
    .at(0);
