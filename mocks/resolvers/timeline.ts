/** Resolves the operations for going back in time, for branches, and of the open lesson or drill. */
import { LIVE_VIEW } from '../../src/api/contract/query.ts';
import type { Resolvers } from '../http/resolver.ts';
import { checkPeriod } from '../http/problem.ts';
import { wholeList } from './answers.ts';

export const timeline = {
  time: async ({ ask }) => {
    const found = await ask('summary', {});
    const { at, datacenter } = found;
    return { startsAt: datacenter.startsAt, run: datacenter.run, at };
  },
  outline: async ({ ask, query }) => {
    checkPeriod(query.from ?? 0, query.to ?? Infinity);
    return ask('outline', query, LIVE_VIEW);
  },
  jobAction: async ({ ask, params }) => {
    const found = await ask('jobAction', params);
    if (found === null) return { action: null };
    // Omits the forecast, which was valid only at that time, and flattens a resource's policies as in a request body.
    const { forecast: _, policies, ...fields } = found.args as { forecast?: object; policies?: object };
    return { action: { name: found.name, fields: { ...fields, ...policies } } };
  },
  branches: async ({ ask }) => wholeList(await ask('branches', {}, LIVE_VIEW)),
  look: ({ link, resultOf, body }) => resultOf(link.timeline('look', body)),
  replay: ({ link, resultOf, body }) => resultOf(link.timeline('replay', body)),
  createBranch: ({ link, resultOf, body }) => resultOf(link.timeline('fork', body)),
  switchBranch: ({ link, resultOf, params }) => resultOf(link.timeline('switch', params)),
  renameBranch: ({ link, resultOf, params, body }) =>
    resultOf(link.timeline('rename', { ...params, ...body })),
  deleteBranch: ({ link, resultOf, params }) => resultOf(link.timeline('delete', params)),
  undo: ({ link, resultOf }) => resultOf(link.timeline('undo', {})),
  markGesture: ({ link, resultOf, params, body }) =>
    resultOf(link.timeline('gesture', { ...params, ...body })),
  waitInGesture: ({ link, resultOf, params, body }) =>
    resultOf(link.timeline('wait', { ...params, ...body })),
  exercise: ({ link, resultOf }) => resultOf(link.timeline('exercise', { kind: 'show' })),
  orderExercise: ({ link, resultOf, body }) => resultOf(link.timeline('exercise', body)),
} satisfies Partial<Resolvers>;
