/** Resolves the operations of the diagnosis and the recovery plan. */
import { withFlagsApart } from '../../src/simulation/domain/outages/plan-flags.ts';
import type { Resolvers } from '../http/resolver.ts';

export const recovery = {
  diagnosis: async ({ ask }) => {
    const found = await ask('diagnosis', {});
    const { problems, warnings, orders, plan, diagnosis } = found;
    const timed = orders.map((action) => ({ ...action, at: `${action.at}ms` }));
    const { clusters, machines } = diagnosis;
    return { problems, warnings, plan: timed, outlook: plan.outlook, clusters, machines };
  },
  recoveryPlan: async ({ ask }) => withFlagsApart(await ask('recoveryPlan', {})),
  film: async ({ ask }) => ({ film: await ask('film', {}) }),
  wayBack: async ({ ask }) => {
    const found = await ask('wayBack', {});
    return { ...withFlagsApart(found), plan: withFlagsApart(found.plan) };
  },
  carryOutPlan: async ({ link, resultOf, body, gesture }) =>
    withFlagsApart(await resultOf(link.timeline('carryOutPlan', { ...body, gesture: gesture ?? undefined }))),
  stopPlan: ({ link, resultOf }) => resultOf(link.timeline('stopPlan', {})),
} satisfies Partial<Resolvers>;
