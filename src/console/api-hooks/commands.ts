/** Mutation hooks for requests that change something. */
import {
  useMutation,
  useQueryClient,
  type QueryClient,
  type UseMutationOptions,
} from '@tanstack/react-query';
import type { CommandArgs, CommandName } from '../../api/contract/commands.ts';
import type { AnswerOf, BodyInput, OperationName, ParamsOf } from '../../api/contract/operations.ts';
import type { PlaybackCommand } from '../../api/contract/time.ts';
import { same } from '../../lib/same.ts';
import { useStore } from '../store/hooks.tsx';
import { startFilm } from '../store/window/film.ts';
import { newKey } from '../../api/new-key.ts';
import { call } from '../../api/client/call.ts';
import { useClient, type Client } from './client.tsx';
import type { ApiProblem } from '../../api/client/problem.ts';
import { isSendingMany } from '../store/window/long-work.ts';

type Paired = { [N in CommandName]: { name: N; args: CommandArgs[N] } }[CommandName];

/** Returns the arguments of a command as the API takes them. */
const fieldsOf = ({ name, args }: Paired): Record<string, unknown> => {
  if (name === 'injectFault') return args.fault;
  return name === 'configureResource' ? flat(args) : args;
};

const flat = ({ policies, ...rest }: CommandArgs['configureResource']) => ({ ...rest, ...policies });

export { newKey };

/** The name of a command and its arguments. Commands with the same `gesture` are undone together. */
type CommandRequest = { name: CommandName; args: CommandArgs[CommandName]; gesture?: string };

/**
 * Returns an `onSettled` handler that invalidates all queries. A dialog waits for its mutation, which waits for this
 * handler. Forecasts can take seconds, so only settings that were changed elsewhere (status 412) are awaited.
 */
export const refetchAll = (queries: QueryClient) => (_: unknown, problem: ApiProblem | null) => {
  // Renewing every answer after each of many actions would keep the worker from the next one.
  if (!isSendingMany()) void queries.invalidateQueries();
  if (problem?.status !== 412) return undefined;
  return queries.refetchQueries(
    { predicate: ({ queryKey }) => queryKey[1] === 'present' },
    { cancelRefetch: false },
  );
};

/** Returns a function that sends an action of this window's controls, and starts its film if it is accepted. */
export const useFilmed = () => {
  const store = useStore();
  return async <T>(send: () => Promise<T>, isPlan?: boolean): Promise<T> => {
    const before = store.getState();
    const answer = await send();
    startFilm(before, isPlan);
    return answer;
  };
};

/**
 * Returns a mutation whose `mutate` drops a repetition of the request that is under way. `isPending` comes too late
 * for that on a busy page, which handles a second click or Enter before it renders the first.
 */
export const useActionMutation = <Answer, Request>(
  options: UseMutationOptions<Answer, ApiProblem, Request>,
) => {
  const mutation = useMutation(options);
  const cache = useQueryClient().getMutationCache();
  const mutate: typeof mutation.mutate = (...args) => {
    const last = cache.findAll({ status: 'pending' }).at(-1);
    if (!same(last?.state.variables, args[0])) mutation.mutate(...args);
  };
  return { ...mutation, mutate };
};

/** Sends a command with its own idempotency key, so that it runs only once, even if it is sent again. */
export const useCommand = () => {
  const { apiFetch, beforeAction } = useClient();
  const filmed = useFilmed();
  const queries = useQueryClient();
  return useActionMutation<AnswerOf<CommandName>, CommandRequest>({
    mutationFn: async ({ name, args, gesture }) => {
      // The compiler cannot see that `args` belongs to `name`.
      const fields = fieldsOf({ name, args } as Paired);
      await beforeAction?.({ name, fields });
      const send = () => call(apiFetch, name, { fields, gesture, idempotencyKey: newKey() });
      // A note changes nothing that could be watched, and must not end the film that is playing.
      return name === 'saveNote' ? send() : filmed(send);
    },
    onSettled: refetchAll(queries),
  });
};

const useLabMutation = <N extends OperationName, V>(
  name: N,
  parts: (value: V) => { body?: BodyInput<N>; params?: ParamsOf<N> },
) => {
  const { apiFetch, report } = useClient();
  const queries = useQueryClient();
  return useMutation<AnswerOf<N>, ApiProblem, V>({
    mutationFn: (value) => call(apiFetch, name, parts(value)),
    // Only a drill refuses playback commands.
    onError: (problem) => problem.status === 409 && report?.(problem),
    onSettled: refetchAll(queries),
  });
};

/** Returns the operation that controls playback: `orderTransport` in the present, `replay` in the past. */
export const clockOperationOf = ({ asOf }: Client['view']) => (asOf === 'live' ? 'orderTransport' : 'replay');

/** Returns the mutation that pauses, plays, steps or sets the speed. */
export const usePlaybackControl = () =>
  useLabMutation(clockOperationOf(useClient().view), (body: PlaybackCommand) => ({ body }));

export const useStartAgain = () =>
  useLabMutation('startAgain', (body: { keepSetup?: boolean }) => ({ body }));

/** Wraps a function that opens another datacenter without the API in a mutation, so that `isOwnRun` sees it. */
export const useReplacement = <Input, Answer>(open: (input: Input) => Promise<Answer>) =>
  useMutation({ mutationFn: open });

/** The answer of the API, or of the worker, to opening a datacenter or starting it over. */
type Replacement = { run?: number; value?: { run?: number } } | null | undefined;

/**
 * Whether an action of this window began a run. The answer to that action and the first frame of the run can arrive in
 * either order, so the action may be in progress or over.
 */
export const isOwnRun = (queries: QueryClient, run: number | undefined): boolean =>
  queries
    .getMutationCache()
    .getAll()
    .some(({ state }) => {
      const answer = state.data as Replacement;
      return state.status === 'pending' || (run !== undefined && (answer?.value ?? answer)?.run === run);
    });
