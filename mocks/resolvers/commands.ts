/** Resolves the operation of each action: sends its command to the simulation, and converts the reply. */
import { commandOperations } from '../../src/api/contract/command-operations.ts';
import { newKey } from '../../src/api/new-key.ts';
import { ACTION_NAMES } from '../../src/simulation/domain/actions.ts';
import type { Args, CommandName } from '../../src/simulation/protocol/commands.ts';
import { keyInGesture } from '../../src/simulation/protocol/gesture.ts';
import { entitiesOf, publicFieldsOf } from './entities.ts';
import { etagOf, matches } from '../http/etag.ts';
import type { Call } from '../http/resolver.ts';
import { changed, linkProblem, refused } from '../http/problem.ts';
import { checkUnchanged } from './settings.ts';

/**
 * Appends a hash of the action. The worker remembers keys across page reloads, so a key that is reused for another
 * action must count as new.
 */
const keyFor = (key: string | null, name: CommandName, args: object): string | null =>
  key === null ? null : `${key} ${etagOf({ name, args })}`;

/** Returns the arguments of a command. For most, they are the path parameters and the fields of the body. */
export const commandArgs = (name: CommandName, params: object, body: object | null): Args<CommandName> => {
  if (name === 'injectFault') return { fault: body };
  if (name !== 'configureResource') return { ...params, ...body };
  const { possibleOwners, ...policies } = body as Call<'configureResource'>['body'];
  return { ...params, possibleOwners, policies };
};

/** `If-Match` refers to the node of the host in the path. */
const checkNode = async (call: Call<CommandName>) => {
  if (call.ifMatch === null) return;
  const nodes = await entitiesOf(call, 'nodes');
  const { host } = call.params as Call<'pauseNode'>['params'];
  const node = nodes.find((one) => 'host' in one && one.host === host);
  if (node && !matches(call.ifMatch, etagOf(publicFieldsOf('nodes', node)))) throw changed('The node');
};

/** Sends a command, and returns its result. Throws its refusal, or the reason why the simulation cannot take it. */
const sendCommand = (name: CommandName) => async (call: Call<CommandName>) => {
  const { link, idempotencyKey, gesture, view } = call;
  const { present } = commandOperations[name];
  if (present) await checkUnchanged(present, call);
  if (name === 'pauseNode' || name === 'resumeNode') await checkNode(call);
  const args = commandArgs(name, call.params, call.body as object | null);
  const key = keyFor(idempotencyKey, name, args);
  const reply = await link.send(name, args, gesture === null ? key : keyInGesture(key ?? newKey(), gesture));
  if (reply.ok) return reply.value;
  const error = 'error' in reply ? linkProblem(reply, view) : refused(reply);
  // The body is the fault itself, so an error in `fault.host` is reported as `host`.
  if (name === 'injectFault') error.problem.field = error.problem.field?.replace('fault.', '') ?? null;
  throw error;
};

export const commands = Object.fromEntries(ACTION_NAMES.map((name) => [name, sendCommand(name)]));
