/**
 * A seat is where the learner of a drill sits when the rest of the datacenter is out of reach. A node cannot tell a
 * dead peer from a cut line, so the console then shows everything else as stopped, instead of playing the variant. That
 * view is the same in all variants, so it cannot reveal the cause.
 */
import type { Scenario, TimedAction } from '../scenario.ts';
import type { Drill } from './drill.ts';

/** `name` and `other` are worded to fit into a sentence, such as "room B" and "room A". */
export type Seat = { name: string; other: string; hosts: string[] };

/** Returns the scenario that the console shows while the learner is cut off. Contact is lost at the first hidden action. */
export const seenScenario = ({ scenario, variants }: Drill, seat: Seat): Scenario => {
  const at = Math.min(...variants.flatMap(({ hidden }) => hidden.map((action) => action.at)));
  const isHere = ({ name }: { name: string }) => seat.hosts.includes(name);
  const sitesHere = new Set(scenario.hosts.filter(isHere).map(({ site }) => site));
  const away = scenario.hosts.filter((host) => !isHere(host));
  const sites = new Set(away.flatMap(({ site }) => (site === undefined || sitesHere.has(site) ? [] : site)));
  const losses = [
    ...[...sites].map((site) => ({ fault: 'siteLoss', site })),
    ...away.flatMap(({ name, site = '' }) => (sites.has(site) ? [] : { fault: 'nodePowerLoss', host: name })),
  ].map((loss) => ({ at, do: 'injectFault', ...loss }) as TimedAction);
  return { ...scenario, orders: [...scenario.orders, ...losses] };
};
