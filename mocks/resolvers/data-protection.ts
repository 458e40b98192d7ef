/** Resolves the queries about the data of virtual machines: in their guests, replicas and backups. */
import type { Resolvers } from '../http/resolver.ts';
import { problem } from '../http/problem.ts';
import type { VmId } from '../../src/simulation/domain/ids.ts';
import { idsIn } from '../../src/simulation/domain/forecasts/offers.ts';
import { ACTION_NAMES, actionOf } from '../../src/simulation/domain/actions.ts';
import { commandOperations } from '../../src/api/contract/command-operations.ts';
import type { Operation } from '../../src/api/contract/operation.ts';
import type { Args, CommandName } from '../../src/simulation/protocol/commands.ts';
import { commandArgs } from './commands.ts';
import { orRefused } from './answers.ts';

const objectIn = (text: string): Record<string, unknown> => {
  try {
    return { ...(JSON.parse(text) as object) };
  } catch {
    return {};
  }
};

/** Returns the arguments of an action from its path parameter and its body in one JSON object; null if they are invalid. */
const argsOf = (name: CommandName, fields: string): Args<CommandName> | null => {
  const operation: Operation = commandOperations[name];
  const { on } = actionOf(name);
  const { [on ?? '']: id, ...rest } = objectIn(fields);
  const [params, body] = [
    operation.params.safeParse(on ? { [on]: id } : {}),
    operation.body?.safeParse(rest),
  ];
  return params.success && body?.success !== false
    ? commandArgs(name, params.data, (body?.data as object | undefined) ?? null)
    : null;
};

export const dataProtection = {
  replication: async ({ ask, params: { array } }) => orRefused(await ask('replication', { array })),
  backupOutlook: async ({ ask, params: { vm }, query }) =>
    orRefused(await ask('backupOutlook', { vm, ...query })),
  copies: async ({ ask, params: { vm } }) => orRefused(await ask('copies', { vm })),
  copyThreats: async ({ ask, query }) => {
    const name = ACTION_NAMES.find((it) => it === query.action);
    if (!name) throw problem('invalid-query', { detail: 'There is no such action.', field: 'action' });
    const args = argsOf(name, query.fields);
    if (!args)
      throw problem('invalid-query', { detail: `These are not the fields of ${name}.`, field: 'fields' });
    return { items: await ask('copyThreats', { name, args }) };
  },
  guest: async ({ ask, params: { vm } }) => orRefused(await ask('guest', { vm })),
  replica: async ({ ask, params: { vm } }) => orRefused(await ask('replica', { vm })),
  replicaForecast: async ({ ask, params: { vm }, query: { connect, with: others, ...choice } }) => {
    const vms = [vm, ...(idsIn(others) as VmId[])];
    return orRefused(await ask('replicaForecast', { vms, ...choice, ...(connect && { connects: true }) }));
  },
  replicaSetup: async ({ ask, params: { vm }, query: { to, with: others } }) =>
    orRefused(await ask('replicaSetup', { vms: [vm, ...(idsIn(others) as VmId[])], to })),
} satisfies Partial<Resolvers>;
