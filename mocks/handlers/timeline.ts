/** Handles the operations for going back in time and for branches. */
import { LIVE_VIEW } from '../../src/api/contract/query.ts';
import type { Handlers } from '../http/handling.ts';
import { reversedPeriod } from '../http/problem.ts';
import { wholeList } from './answers.ts';

export const timeline = {
  time: async ({ ask }) => {
    const found = await ask('summary', {});
    const { at, datacenter } = found;
    return { body: { startsAt: datacenter.startsAt, run: datacenter.run, at } };
  },
  outline: async ({ ask, query }) =>
    reversedPeriod(query.from ?? 0, query.to ?? Infinity) ?? {
      body: await ask('outline', query, LIVE_VIEW),
    },
  jobAction: async ({ ask, params }) => {
    const found = await ask('jobAction', params);
    if (found === null) return { body: { action: null } };
    // Omits the forecast, which was valid only at that time, and flattens a resource's policies as in a request body.
    const { forecast: _, policies, ...fields } = found.args as { forecast?: object; policies?: object };
    return { body: { action: { name: found.name, fields: { ...fields, ...policies } } } };
  },
  branches: async ({ ask }) => wholeList(await ask('branches', {}, LIVE_VIEW)),
  look: async ({ link, resultOf, body }) => ({ body: await resultOf(link.timeline('look', body)) }),
  replay: async ({ link, resultOf, body }) => ({ body: await resultOf(link.timeline('replay', body)) }),
  createBranch: async ({ link, resultOf, body }) => ({ body: await resultOf(link.timeline('fork', body)) }),
  switchBranch: async ({ link, resultOf, params }) => ({
    body: await resultOf(link.timeline('switch', params)),
  }),
  renameBranch: async ({ link, resultOf, params, body }) => ({
    body: await resultOf(link.timeline('rename', { ...params, ...body })),
  }),
  deleteBranch: async ({ link, resultOf, params }) => ({
    body: await resultOf(link.timeline('delete', params)),
  }),
  undo: async ({ link, resultOf }) => ({ body: await resultOf(link.timeline('undo', {})) }),
  markGesture: async ({ link, resultOf, params, body }) => ({
    body: await resultOf(link.timeline('gesture', { ...params, ...body })),
  }),
  waitInGesture: async ({ link, resultOf, params, body }) => ({
    body: await resultOf(link.timeline('wait', { ...params, ...body })),
  }),
} satisfies Partial<Handlers>;
