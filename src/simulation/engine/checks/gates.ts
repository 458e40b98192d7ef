/** A gate is a check that many actions pass before their own rule runs. */
import { ACTION_NAMES, type ActionName } from '../../domain/actions.ts';
import type { ReadWorld } from '../kernel/context.ts';
import type { CheckResult, CommandRule, CommandRules } from './command-rule.ts';

/** The arguments of any action. */
export type Fields = Readonly<Record<string, unknown>>;

export const among = (...names: ActionName[]): ReadonlySet<ActionName> => new Set(names);

export const withGate = (
  check: (world: ReadWorld, name: ActionName, args: Fields) => CheckResult,
  rules: CommandRules,
): CommandRules =>
  Object.fromEntries(
    ACTION_NAMES.map((name) => {
      const rule = rules[name] as CommandRule<ActionName>;
      const gated: CommandRule<ActionName> = (ctx, args) => check(ctx.world, name, args) ?? rule(ctx, args);
      return [name, gated];
    }),
  ) as CommandRules;
