/** Resolves the queries about what an action would do. */
import { plannedAction } from '../../src/api/contract/action-forecast.ts';
import { plannedDeployment } from '../../src/api/contract/deployment-forecast.ts';
import { offerIn, shownVerdict } from '../../src/api/contract/verdicts.ts';
import { moveOf } from '../../src/simulation/domain/forecasts/forecast.ts';
import type { VmId } from '../../src/simulation/domain/ids.ts';
import { refused } from '../http/problem.ts';
import type { Resolvers } from '../http/resolver.ts';
import { ofKnown, orRefused, orUnknown, wholeList } from './answers.ts';

export const forecasts = {
  migrationTargets: async ({ ask, params: { vm } }) =>
    wholeList(orUnknown(await ask('migrationTargets', { vm }), 'vm', vm)),
  moveForecast: async ({ ask, params: { vm }, query }) => {
    const { to = null, transfer = null, lun = null, newLunMB = null } = query;
    return orRefused(await ask('moveForecast', { vm, to, transfer, lun, newLunMB }));
  },
  migrationForecast: async ({ ask, query: { way, move, price } }) => {
    const args = { way, moves: move.map(moveOf), isPriced: price === 'true' };
    return ask('migrationForecast', args);
  },
  jobForecast: async ({ ask, params: { job } }) => orUnknown(await ask('jobForecast', { job }), 'job', job),
  departures: async ({ ask, params: { host }, query: { machines, price } }) => {
    const found = await ask('departures', { host, machines, isPriced: price === 'true' });
    return orUnknown(found && { ...found, ...wholeList(found.items) }, 'host', host);
  },
  restartForecast: async ({ ask, params: { host }, query }) => {
    const found = await ask('restartForecast', { host, mayBeRough: query.precision === 'rough' });
    return wholeList(orUnknown(found, 'host', host));
  },
  siteFailoverForecast: async ({ ask, params: { site }, query }) => {
    const args = {
      site,
      to: query.to ?? null,
      forced: query.forced === 'true',
      updateDns: query.updateDns === 'true',
    };
    return ofKnown(await ask('siteFailoverForecast', args), 'unknown-site');
  },
  actionForecast: async ({ ask, query: { precision, price, ...query } }) => {
    const args = { ...plannedAction(query), mayBeRough: precision === 'rough', isPriced: price === 'true' };
    return ofKnown(await ask('actionForecast', args), 'unknown-');
  },
  verdicts: async ({ ask, query }) => {
    const found = await ask('verdicts', { offers: query.offer.map((text) => offerIn(text)!) });
    return wholeList(found.map(shownVerdict));
  },
  deletion: ({ ask, query }) => ask('deletion', { vms: query.vms.split(',') as VmId[] }),
  deploymentForecast: ({ ask, query }) => ask('deploymentForecast', plannedDeployment(query)),
  updateForecast: async ({ ask, params: { cluster }, query: { updates, afterward, price } }) => {
    const args = { cluster, updates, afterward, isPriced: price === 'true' };
    return ofKnown(await ask('updateForecast', args), 'unknown-cluster');
  },
  upgradePreparations: async ({ ask, params: { cluster }, query: { host } }) => {
    const found = await ask('upgradePreparations', { cluster, host });
    if (!Array.isArray(found)) throw refused(found);
    return { items: found };
  },
  upgradeForecast: async ({ ask, params: { cluster }, query: { to, installMinutes, price } }) => {
    const args = { cluster, to, installMinutes, isPriced: price === 'true' };
    return ofKnown(await ask('upgradeForecast', args), 'unknown-cluster');
  },
  ratings: async ({ ask, query }) =>
    orRefused(await ask('ratings', { ...query, vms: [...new Set(query.vms.split(','))] as VmId[] })),
  plannedRatings: async ({ ask, query: { goal, highlyAvailable, dynamicMemory, ...sizes } }) => {
    const flags = { highlyAvailable: highlyAvailable === 'true', dynamicMemory: dynamicMemory === 'true' };
    return orRefused(await ask('ratings', { planned: { ...sizes, ...flags }, goal }));
  },
  memoryReserve: async ({ ask, params: { cluster }, query }) =>
    orRefused(await ask('memoryReserve', { cluster, ...query })),
  clusterSlots: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('clusterSlots', { cluster }), 'cluster', cluster),
} satisfies Partial<Resolvers>;
