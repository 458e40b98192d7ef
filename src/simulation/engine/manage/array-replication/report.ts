/** The queries that report an array replication to the console and the API. */
import type { ArrayId } from '../../../domain/ids.ts';
import {
  lagOf,
  LOCAL_WRITE_MS,
  payloadMBs,
  synchronousWriteMs,
} from '../../../domain/array-replication/backlog.ts';
import type {
  ReplicationReport,
  ReplicationSettings,
} from '../../../domain/array-replication/replication.ts';
import { narrowLinkText, replicationSummaryText } from '../../../domain/array-replication/text.ts';
import { DAY, HOUR, MINUTE, type SimMs } from '../../../domain/units.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allEvents } from '../../kernel/history.ts';
import { arrayFlaws } from '../copy-loss.ts';
import { backlogAt, copyStateOf, nextMultiple } from './copy.ts';
import { chartUntil } from './update.ts';
import { checkArrayReplicated } from './actions.ts';
import {
  replicationLinkOf,
  replicatedLuns,
  replicationOf,
  sendsMBs,
  sourceArrayOf,
  whyApart,
} from '../../hardware/array-pair.ts';
import { writesSince } from './writes.ts';

const settingsOf = (world: ReadWorld, source: ArrayId): ReplicationSettings => {
  const { kind, intervalMinutes } = replicationOf(world, source);
  return { kind, intervalMinutes, linkMbits: replicationLinkOf(world, source).mbits };
};

/** A synchronous link must carry the busiest hour; any other can catch up at night and on the weekend. */
const neededMbits = (world: ReadWorld, source: ArrayId, writesAt: (at: SimMs) => number): number => {
  const first = nextMultiple(world, world.now, HOUR) + HOUR / 2;
  const week = Array.from({ length: 7 * 24 }, (_, hour) => writesAt(first + hour * HOUR));
  const average = week.reduce((sum, rate) => sum + rate, 0) / week.length;
  const isWaitedFor = replicationOf(world, source).kind === 'synchronous';
  return Math.ceil((isWaitedFor ? Math.max(...week) : average) / payloadMBs(1));
};

const worstLossMs = (world: ReadWorld, source: ArrayId): SimMs | null => {
  const losses: SimMs[] = [];
  backlogAt(world, source, world.now + DAY, {
    from: world.now,
    everyMs: MINUTE,
    step: (backlog) => losses.push(lagOf(backlog)?.workLostMs ?? -1),
  });
  // An instant without a usable copy is worse than any loss.
  return losses.includes(-1) || replicationOf(world, source).suspended ? null : Math.max(...losses);
};

const chartOf = (world: ReadWorld, source: ArrayId, nowMB: number): ReplicationReport['chart'] => {
  const { pairs } = chartUntil(world, source, world.now + DAY);
  const points = pairs.flatMap((at, i) =>
    i % 2 === 0 && at !== world.now ? { at, backlogMB: pairs[i + 1] } : [],
  );
  return [...points, { at: world.now, backlogMB: Math.round(nowMB) }].sort((a, b) => a.at - b.at);
};

const lastContactOf = ({ history }: ReadWorld, source: ArrayId): SimMs | undefined =>
  allEvents(history).findLast(({ kind, ids }) => kind === 'replicationInterrupted' && ids.array === source)
    ?.at;

const reportOf = (world: ReadWorld, source: ArrayId): ReplicationReport => {
  const { to: target, kind } = replicationOf(world, source);
  const { mbits, km } = replicationLinkOf(world, source);
  const copy = copyStateOf(world, source);
  const writesAt = writesSince(world, source, world.now).whileAsAt(world.now);
  const needed = neededMbits(world, source, writesAt);
  const names = { source: world.arrays[source].name, target: world.arrays[target].name };
  const waits = kind === 'synchronous' && sendsMBs(world, source) > 0;
  return {
    at: world.now,
    source,
    target,
    luns: replicatedLuns(world, source),
    ...settingsOf(world, source),
    ...copy,
    km,
    writesMBs: writesAt(world.now),
    linkMBs: payloadMBs(mbits),
    writeLatencyMs: waits ? synchronousWriteMs(km) : LOCAL_WRITE_MS,
    neededMbits: needed,
    summary: replicationSummaryText(
      { ...copy, ...arrayFlaws(world, source) },
      names,
      whyApart(world, source),
    ),
    warning: needed > mbits ? narrowLinkText(kind, mbits, needed) : null,
    chart: chartOf(world, source, copy.backlogMB),
    worstLossMs: worstLossMs(world, source),
    ...(copy.state === 'interrupted' && { lastContactAt: lastContactOf(world, source) }),
  };
};

const ofEitherEnd =
  <T>(answer: (world: ReadWorld, source: ArrayId) => T) =>
  (world: ReadWorld, { array }: { array: ArrayId }): T | Refusal =>
    checkArrayReplicated(world, array) ?? answer(world, sourceArrayOf(world, array)!);

export const replicationAnswers = {
  replication: ofEitherEnd(reportOf),
  replicationSettings: ofEitherEnd(settingsOf),
};
