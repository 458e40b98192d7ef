/** Handles the queries of money. */
import type { Handlers } from './handling.ts';
import { linkProblem } from './problem.ts';

export const moneySettings: Handlers['money'] = async ({ link, view }) => {
  const found = await link.ask('money', {}, view);
  return found.ok ? { body: found.value } : linkProblem(found, view);
};

export const money = {
  cost: async ({ link, query: { from, to }, view }) => {
    const found = await link.ask('cost', { from, to }, view);
    return found.ok ? { body: found.value } : linkProblem(found, view);
  },
  costPlan: async ({ link, view }) => {
    const found = await link.ask('costPlan', {}, view);
    return found.ok ? { body: found.value } : linkProblem(found, view);
  },
} satisfies Partial<Handlers>;
