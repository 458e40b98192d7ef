/**
 * Dry-runs an action's rule to see whether it would be accepted. A rule checks before it changes anything (I-26), and
 * makes changes only through its context. So the rule runs with a context that throws at the first change.
 */
import type { Refusal, RefusalCode } from '../../../domain/refusals.ts';
import type { Args, CommandName } from '../../../protocol/commands.ts';
import type { CommandRule } from '../../checks/command-rule.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { invariant } from '../../kernel/invariant.ts';
import { commandRules } from '../../wiring/commands.ts';

/** Shared by all calls, because capturing a stack trace would take longer than the checks. */
const ACCEPTED = new Error('The action would be accepted.');

const accept = (): never => {
  throw ACCEPTED;
};

const CHANGES: Omit<Ctx, 'world' | 'cause'> = {
  edit: accept,
  add: accept,
  remove: accept,
  watchFreezes: accept,
  discard: accept,
  newNumber: accept,
  emit: accept,
  request: accept,
  after: accept,
  draw: accept,
};

/**
 * These rules write to a part of the datacenter that has no table, or build a record, before they use their context. A
 * dry run would execute them.
 */
export const NO_DRY_RUN: readonly CommandName[] = [
  'addHost',
  'addService',
  'changeService',
  'removeService',
  'changeCustomers',
  'configureMoney',
  'configurePlacement',
];

/** Refusals to ignore: the placeholder values may equal the object's current ones, and the user will enter others. */
export const UNCHANGED: readonly RefusalCode[] = ['nothing-to-change', 'same-heartbeat', 'same-quorum'];

export const checkCommand = <N extends CommandName>(
  world: ReadWorld,
  name: N,
  args: Args<N>,
): Refusal | null => {
  invariant(!NO_DRY_RUN.includes(name), 'asking whether an action is accepted changes nothing');
  try {
    const reply = (commandRules[name] as CommandRule<N>)({ world, cause: 0, ...CHANGES }, args);
    return reply.ok ? null : reply;
  } catch (thrown) {
    if (thrown === ACCEPTED) return null;
    throw thrown;
  }
};

export const accepts = <N extends CommandName>(world: ReadWorld, name: N, args: Args<N>): boolean =>
  checkCommand(world, name, args) === null;
