/** Handles the queries of services. */
import type { Handlers } from '../http/handling.ts';
import { linkProblem } from '../http/problem.ts';

export const services = {
  services: async ({ link, view }) => {
    const found = await link.ask('services', {}, view);
    return found.ok ? { body: found.value } : linkProblem(found, view);
  },
  serviceTroubles: async ({ link, view }) => {
    const found = await link.ask('serviceTroubles', {}, view);
    return found.ok ? { body: found.value } : linkProblem(found, view);
  },
  work: async ({ link, view }) => {
    const found = await link.ask('work', {}, view);
    return found.ok ? { body: found.value } : linkProblem(found, view);
  },
  businessImpact: async ({ link, view }) => {
    const found = await link.ask('businessImpact', {}, view);
    return found.ok ? { body: found.value } : linkProblem(found, view);
  },
  serviceOutages: async ({ link, query, view }) => {
    const found = await link.ask('serviceOutages', query, view);
    return found.ok ? { body: found.value } : linkProblem(found, view);
  },
} satisfies Partial<Handlers>;
