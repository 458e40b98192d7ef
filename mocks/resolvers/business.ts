/** Resolves the queries of services, customers and money. */
import type { Resolvers } from '../http/resolver.ts';
import { orUnknown } from './answers.ts';

export const business = {
  services: ({ ask }) => ask('services', {}),
  serviceTroubles: ({ ask }) => ask('serviceTroubles', {}),
  work: ({ ask }) => ask('work', {}),
  businessImpact: ({ ask }) => ask('businessImpact', {}),
  serviceOutages: ({ ask, query }) => ask('serviceOutages', query),
  growth: async ({ ask, query: { count } }) => ({ outlook: await ask('growth', { count }) }),
  cost: ({ ask, query: { from, to } }) => ask('cost', { from, to }),
  costForecast: async ({ ask, params: { vm }, query: { ms } }) =>
    orUnknown(await ask('costForecast', { vm, ms }), 'vm', vm),
  enteredMoney: ({ ask }) => ask('enteredMoney', {}),
  targets: ({ ask }) => ask('targets', {}),
  costPlan: async ({ link, view, ask, resultOf, planCost }) => {
    const saved = link.ask('saved', { withState: true }, view);
    // The simulation waits while its worker repairs a copy, so only a drill uses this fallback.
    const isHidden = await saved.then((reply) => !reply.ok && reply.error === 'hidden');
    const state = isHidden ? await ask('repairedState', {}) : (await resultOf(saved)).past.state!;
    return planCost(state);
  },
} satisfies Partial<Resolvers>;
