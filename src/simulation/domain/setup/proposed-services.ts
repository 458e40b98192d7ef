/** The services that we propose for a datacenter file that lists none. Every value is marked as assumed. */
import { GUEST_CLUSTERS } from '../clusters/guest-clusters.ts';
import { nameKey } from '../names.ts';
import type { Scenario } from '../scenario.ts';
import { servicesByRole, type MemberCandidate } from '../services/roles.ts';
import type { MemberId } from '../services/service.ts';
import { type ScenarioService, withOwnDependencies } from '../services/settings.ts';

const ALWAYS = { from: 0, to: Infinity };

/** Returns the machines under the ids that their places in the file give them. */
const candidatesOf = ({ vms, guestClusters = [], servers = [] }: Scenario): MemberCandidate[] => {
  const nodes = new Set(guestClusters.flatMap(({ members }) => members));
  const roles = new Map(servers.map((server) => [server.vm, server.roles]));
  return [
    ...guestClusters.map(
      ({ kind }, i) => ({ id: `guestCluster:${i}`, app: GUEST_CLUSTERS[kind].app }) as const,
    ),
    ...vms.flatMap(({ name, app, guest, load, state }, i) =>
      nodes.has(name) || state !== 'running'
        ? []
        : ({ id: `vm:${i}`, app, guest, curve: load?.curve, roles: roles.get(name) } as const),
    ),
    ...servers.flatMap((it, i) =>
      it.vm === null ? ({ id: `server:${i}`, app: 'none', roles: it.roles } as const) : [],
    ),
  ].map((it) => ({ ...it, life: ALWAYS }));
};

const namesAmong = (machines: readonly MemberId[], kind: string, rows: readonly { name: string }[] = []) =>
  machines.flatMap((id) => (id.startsWith(`${kind}:`) ? rows[Number(id.slice(kind.length + 1))].name : []));

/** The settings of a service that are assumed when the user enters only its name. */
export const ASSUMED_SETTINGS = [
  'users',
  'needs',
  'uses',
  'workLostPercent',
  'salesLostPercent',
  'curve',
  'client',
];

/** Returns the services that the engine would derive from the roles of the machines. */
export const roleServicesOf = (scenario: Scenario): ScenarioService[] =>
  servicesByRole(candidatesOf(scenario)).map(({ machines, parts: _parts, ...service }) => ({
    ...withOwnDependencies(service),
    vms: namesAmong(machines, 'vm', scenario.vms),
    guestClusters: namesAmong(machines, 'guestCluster', scenario.guestClusters),
    servers: namesAmong(machines, 'server', scenario.servers),
    assumed: ['name', 'vms', ...ASSUMED_SETTINGS],
  }));

/** The services of applications, whose machines do not replace each other just because they have the same role. */
const OF_APPLICATIONS = ['Order processing', 'Till import'];

/** A datacenter has at most 100 services. With more applications, each machine gets its share of one service's users. */
const MAX_APPLICATIONS = 40;

/** APP01 and APP02 have the same stem. */
const stemOf = (name: string): string => name.replace(/[\s._-]*\d+$/, '') || name;

/**
 * Like `roleServicesOf`, but each business application is a service of its own, under the name of its machines. Only
 * machines whose names differ by a number replace each other. The applications share the users of their role.
 */
export const proposedServicesOf = (scenario: Scenario): ScenarioService[] => {
  const byRole = roleServicesOf(scenario);
  const taken = new Set(byRole.map(({ name }) => nameKey(name)));
  const freeName = (wanted: string): string => {
    let name = wanted;
    for (let number = 2; taken.has(nameKey(name)); number += 1) name = `${wanted} ${number}`;
    taken.add(nameKey(name));
    return name;
  };
  return byRole.flatMap((service) => {
    const groups = [...Map.groupBy(service.vms, (name) => nameKey(stemOf(name))).values()];
    const isSplit = OF_APPLICATIONS.includes(service.name) && service.guestClusters.length === 0;
    if (!isSplit || groups.length < 2) return service;
    if (groups.length > MAX_APPLICATIONS) return { ...service, split: true };
    const users = Math.ceil(service.users / groups.length);
    return groups.map((vms) => ({
      ...service,
      name: freeName(vms.length > 1 ? stemOf(vms[0]) : vms[0]),
      vms,
      users,
    }));
  });
};
