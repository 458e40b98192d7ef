/** The actions on an array replication (R-1105, R-1106). Each accepts the array at either end. */
import { formatDuration } from '../../../../lib/format/format.ts';
import type { ArrayId } from '../../../domain/ids.ts';
import { INTERVAL_MINUTES, LINK_MBITS } from '../../../domain/array-replication/replication.ts';
import { MINUTE } from '../../../domain/units.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkRange, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { updateReplicationStates, resumeArrayReplication, updateReplicationState } from './update.ts';
import { replicationLinkOf, replicationOf, sourceArrayOf, whyApart } from '../../hardware/array-pair.ts';
import { sendNow } from './take-over.ts';

export const checkArrayReplicated = (world: ReadWorld, id: ArrayId): CheckResult => {
  if (!Object.hasOwn(world.arrays, id)) return refuse('unknown-array', 'array', { id });
  return sourceArrayOf(world, id)
    ? null
    : refuse('not-replicated', 'array', { array: world.arrays[id].name });
};

/** This event also updates the backlog, before anything changes. */
const emitRequested = (ctx: Ctx, array: ArrayId, command: string) =>
  ctx.emit('ordered', { array }, { data: { command, subject: ctx.world.arrays[array].name } });

const checkWithin = (
  field: string,
  what: string,
  value: number | undefined,
  range: typeof LINK_MBITS,
): CheckResult => (value === undefined ? null : checkRange(field, what, value, [range.min, range.max]));

const configureReplication: CommandRule<'configureReplication'> = (ctx, { array, ...input }) => {
  const { world } = ctx;
  const refusal =
    checkArrayReplicated(world, array) ??
    checkWithin('intervalMinutes', 'The interval in minutes', input.intervalMinutes, INTERVAL_MINUTES) ??
    checkWithin('linkMbits', 'The speed of the link in Mbit/s', input.linkMbits, LINK_MBITS);
  if (refusal) return refusal;
  const source = sourceArrayOf(world, array)!;
  const [before, link] = [replicationOf(world, source), replicationLinkOf(world, source)];
  const {
    kind = before.kind,
    intervalMinutes = before.intervalMinutes,
    linkMbits: mbits = link.mbits,
  } = input;
  const isOtherWay = kind !== before.kind || intervalMinutes !== before.intervalMinutes;
  if (!isOtherWay && mbits === link.mbits)
    return refuse('nothing-to-change', 'kind', { what: `The replication of ${world.arrays[source].name}` });
  const cause = emitRequested(ctx, source, 'Change replication');
  // Writes must not wait for a snapshot of the old schedule.
  if (isOtherWay) sendNow(ctx, source);
  updateReplicationState(ctx, source, { kind, intervalMinutes });
  ctx.edit('siteLinks', link.id).mbits = mbits;
  const how = kind === 'scheduled' ? `scheduled every ${formatDuration(intervalMinutes * MINUTE)}` : kind;
  const data = { target: world.arrays[before.to].name, how, mbits };
  updateReplicationStates(ctx, ctx.emit('replicationConfigured', { array: source }, { data, cause }));
  return { ok: true, value: { at: world.now } };
};

const checkCanResync = (world: ReadWorld, source: ArrayId): CheckResult => {
  const { to, suspended } = replicationOf(world, source);
  const details = { array: world.arrays[source].name, target: world.arrays[to].name };
  if (!suspended) return refuse('replication-not-suspended', 'array', details);
  const why = whyApart(world, source);
  return why === null ? null : refuse('replication-cannot-send', 'array', { ...details, why });
};

const resyncReplication: CommandRule<'resyncReplication'> = (ctx, { array }) => {
  const { world } = ctx;
  const refusal = checkArrayReplicated(world, array) ?? checkCanResync(world, sourceArrayOf(world, array)!);
  if (refusal) return refusal;
  const source = sourceArrayOf(world, array)!;
  resumeArrayReplication(ctx, source, emitRequested(ctx, source, 'Resynchronize replication'));
  return { ok: true, value: { at: world.now } };
};

export const replicationActions = { configureReplication, resyncReplication };
