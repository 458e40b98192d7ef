/** Resolves the operations of the open datacenter and its clock. */
import { etagOf, matches } from '../http/etag.ts';
import { changed, problem } from '../http/problem.ts';
import type { Call, Resolvers } from '../http/resolver.ts';
import { reproductionOf } from '../../src/simulation/protocol/saved.ts';

/** The ETag of the clock. The measured speed is left out, because it changes all the time. */
export const playbackTag = (playback: { mode: string; speed: string | number }): string =>
  etagOf({ mode: playback.mode, speed: playback.speed });

/** Compares `If-Match` with the open datacenter or the clock. */
const checkIfMatch = async (
  { ask, ifMatch }: Pick<Call<'startAgain'>, 'ask' | 'ifMatch'>,
  what: 'datacenter' | 'transport',
): Promise<void> => {
  if (ifMatch === null) return;
  const state = await ask('summary', {});
  const tag = what === 'transport' ? playbackTag(state.transport) : etagOf(state.datacenter);
  if (!matches(ifMatch, tag)) throw changed(what === 'transport' ? 'The clock' : 'The datacenter');
};

export const datacenter = {
  datacenter: async ({ ask }) => (await ask('summary', {})).datacenter,
  reproduction: ({ ask }) => ask('state', {}),
  savedDatacenter: async ({ ask, query, savedFile }) => {
    const saved = await ask('saved', { withState: query.state === 'with' });
    return savedFile(saved.scenario, saved.past);
  },
  setup: async ({ ask, query, savedFile }) => {
    const setup = await ask('setup', { asPlaced: query.hosts === 'present' });
    return (await savedFile(setup, reproductionOf({ commands: [] }, 0))).datacenter as Record<
      string,
      unknown
    >;
  },
  transport: async ({ ask }) => (await ask('summary', {})).transport,
  orderTransport: async (call) => {
    await checkIfMatch(call, 'transport');
    return call.resultOf(call.link.transport(call.body));
  },
  startAgain: async (call) => {
    await checkIfMatch(call, 'datacenter');
    return call.resultOf(call.link.startAgain(call.body.keepSetup));
  },
  openDatacenter: async (call) => {
    await checkIfMatch(call, 'datacenter');
    const read = await call.readScenario(call.body.scenario);
    if (!read.ok) {
      const errors = read.problems.map(({ field, reason }) => ({
        field: field === '' ? 'scenario' : `scenario.${field}`,
        reason,
      }));
      const [first] = errors;
      throw problem('invalid-body', {
        detail: `${first.field}: ${first.reason}`,
        field: first.field,
        next: read.problems[0].next,
        errors,
      });
    }
    return call.resultOf(call.openOther(read.scenario, call.body.seed, read.past));
  },
  openapi: ({ openApi }) => openApi(),
} satisfies Partial<Resolvers>;
