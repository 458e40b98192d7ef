/** Merges the rows that describe one machine: in several exports, as a clustered role, and as the owner of disks. */
import { nameKey } from '../../../../../simulation/domain/names.ts';
import { formatMB } from '../../../../../lib/format/format.ts';
import type { Facts, MachineFact, RoleFact } from '../facts.ts';
import type { FindingCollector } from '../findings.ts';
import { withoutReplicas } from '../replicas.ts';
import { CUT, isAgent } from '../values.ts';
import type { MergeContext } from './hosts.ts';
import { bareName, fillIn, HostIndex, isSameHost, matcher } from './names.ts';

const byTable = <T extends MachineFact>(facts: readonly T[]): T[][] => [
  ...Map.groupBy(facts, ({ origin }) => origin.table).values(),
];

const agree = (a: string | null | undefined, b: string | null | undefined): boolean =>
  !a || !b || isSameHost(a, b);

const canShareCluster = (a: MachineFact, b: MachineFact): boolean =>
  agree(a.cluster, b.cluster) && agree(a.hostCluster, b.hostCluster);

/**
 * Whether two rows describe one machine, which may have moved between exports. A replica has the same id, but is off
 * while the original runs.
 */
const isSame = (a: MachineFact, b: MachineFact): boolean => {
  if (!canShareCluster(a, b)) return false;
  if (a.replication && b.replication && a.replication.mode !== b.replication.mode) return false;
  // One export can use a vCenter server's name and another its address. Only a common host reveals that.
  if (!agree(a.server, b.server) && !(a.host && b.host && isSameHost(a.host, b.host))) return false;
  if (!a.id || !b.id) return agree(a.host, b.host);
  return nameKey(a.id) === nameKey(b.id) && (agree(a.host, b.host) || a.power === b.power);
};

const absorb = (machine: MachineFact, other: MachineFact, findings: FindingCollector): void => {
  const differs = (a: string, b: string) =>
    findings.add('values-differ', `${machine.name}: ${a} in ${machine.place}; ${b} in ${other.place}`);
  const [own, its] = [machine.memoryMB, other.memoryMB];
  if (own && its && own !== its) differs(formatMB(own), formatMB(its));
  if (!agree(machine.host, other.host)) differs(`on ${machine.host}`, `on ${other.host}`);
  if (machine.clustered === false && other.clustered) differs('not clustered', 'clustered');
  if (machine.power && other.power && machine.power !== other.power && !('isCore' in other))
    differs(machine.power, other.power);
  if (CUT.test(machine.name)) machine.name = other.name;
  if (other.host && CUT.test(machine.host ?? '')) machine.host = other.host;
  fillIn(machine, other);
};

/** Merges machines across tables. Rows of one table are never merged: they are different machines with the same name. */
const mergeTables = (facts: readonly MachineFact[], findings: FindingCollector): MachineFact[] => {
  const [machines, twice] = [[] as MachineFact[], new Set<MachineFact>()];
  // People write a name with its domain in one list, and without it in another. Programs do not.
  const areLists = facts.every(({ origin }) => origin.platform === null);
  const nameOf = ({ name }: MachineFact) => (areLists ? bareName(name) : name);
  for (const rows of byTable(facts)) {
    const take = matcher(machines, nameOf, rows.map(nameOf));
    for (const row of rows) {
      const known = take(nameOf(row), [(it) => isSame(it, row) && agree(it.name, row.name)]);
      if (known === undefined) machines.push(row);
      else {
        absorb(known, row, findings);
        twice.add(known);
      }
    }
  }
  for (const { name } of twice) findings.add('listed-twice', name);
  return machines;
};

/**
 * Intersects possible owners, because a role moves only to a node that may own each of its resources. Never
 * returns an empty list, which would mean all nodes.
 */
const sharedOwners = ({ possibleOwners = [], host }: RoleFact, nodes: string[]): string[] => {
  if (possibleOwners.length === 0) return nodes;
  const [known, listed] = [possibleOwners, nodes].map((all) => all.flatMap((it) => it.split(' ')));
  const shared = known.filter((it) => listed.some((node) => isSameHost(node, it)));
  return shared.length > 0 ? shared : [host ?? known[0]];
};

/**
 * Adds resources, rules and owners to the roles. A machine's resource has its role's name with a prefix, and its owners
 * are the possible owners.
 */
const describeRoles = ({ roles, resources, owners, rules }: Facts, hosts: MergeContext['hosts']): void => {
  const byName = Map.groupBy(roles, ({ role }) => nameKey(role));
  const rolesOf = (name: string) => byName.get(nameKey(name)) ?? [];
  for (const [name, parts] of Map.groupBy(resources, ({ role }) => role))
    for (const role of rolesOf(name)) role.isMachine ??= parts.some(({ isMachine }) => isMachine);
  for (const rule of rules) {
    const field = rule.isApart ? 'antiAffinity' : 'affinity';
    for (const role of rule.roles.flatMap(rolesOf)) {
      role[field] = [...(role[field] ?? []), rule.name];
      if (rule.isApart && !rule.isSoft) role.hardRules = [...(role.hardRules ?? []), rule.name];
    }
  }
  for (const { of, nodes, isShortened } of owners.filter((it) => it.nodes.length > 0)) {
    // Two clusters can have a role of the same name.
    const cluster = hosts.find(nodes[0].split(' ')[0])?.cluster;
    const ownOf = (role: string) => rolesOf(role).filter((it) => agree(it.hostCluster, cluster));
    const [, before, name, after] =
      /^(?:Virtual Machine|SCVMM) (Configuration )?(.+?)( Configuration)?$/.exec(of) ?? [];
    const isConfiguration = Boolean(before ?? after);
    for (const role of ownOf(of)) role.preferredOwners = nodes;
    if (name === undefined || rolesOf(of).length > 0) continue;
    for (const role of [...ownOf(name), ...ownOf(`SCVMM ${name} Resources`)]) {
      if (isShortened) role.firstOwners = nodes;
      else role.possibleOwners = sharedOwners(role, nodes);
      if (isConfiguration) role.areResourcesListed = true;
    }
  }
};

/** Merges roles into their machines, and returns the roles that match none. */
const matchRoles = (
  machines: readonly MachineFact[],
  roles: readonly RoleFact[],
  findings: FindingCollector,
): RoleFact[] => {
  const names = roles.flatMap(({ name, role }) => [name, role]);
  const take = matcher(machines, ({ role, name }) => role ?? name, names);
  return roles.filter((role) => {
    const isNear = (it: MachineFact) => it.origin.platform !== 'vmware' && canShareCluster(it, role);
    const tests = [
      (it: MachineFact) => isNear(it) && agree(it.host, role.host),
      (it: MachineFact) => isNear(it) && it.clustered !== false,
    ];
    const machine = take(role.role, tests) ?? take(role.name, tests);
    if (machine) absorb(machine, role, findings);
    return machine === undefined;
  });
};

/**
 * Get-VM lists only one host. An unmatched role on another host is a machine of unknown size. On a listed host, it was
 * renamed or is not a machine.
 */
const addRoles = (machines: MachineFact[], facts: Facts, findings: FindingCollector): void => {
  const sized = [...machines];
  let areAllMatched = facts.roles.some(({ isCore }) => isCore);
  for (const rows of byTable(facts.roles.filter(({ isCore }) => !isCore))) {
    for (const { role } of rows.filter(({ isMachine }) => isMachine === false))
      findings.add('other-role', role);
    const rest = matchRoles(
      machines,
      rows.filter(({ isMachine }) => isMachine !== false),
      findings,
    );
    const listed = new HostIndex<{ name: string }>();
    for (const name of new Set(sized.map(({ host }) => host)))
      if (name && !listed.find(name)) listed.add({ name });
    for (const role of rest) {
      const isListed = Boolean(role.host && listed.find(role.host));
      findings.add(
        isListed ? 'group-unmatched' : 'only-role',
        `${role.role} on ${role.host ?? 'no node'}`,
        1,
        role.origin.file,
      );
      if (isListed) areAllMatched = false;
      else machines.push({ ...role, isOnlyRole: true });
    }
  }
  // A list with the core groups is complete, so a machine that it lacks is not clustered.
  if (areAllMatched)
    for (const machine of sized) if (machine.origin.platform === 'hyper-v') machine.clustered ??= false;
};

const addDevices = (
  machines: readonly MachineFact[],
  { devices }: Facts,
  findings: FindingCollector,
): void => {
  const byMachine = Map.groupBy(devices, ({ machine }) => nameKey(machine));
  const names = new Set(machines.map(({ name }) => nameKey(name)));
  for (const [key, [{ machine }]] of byMachine)
    if (!names.has(key) && !isAgent(machine)) findings.add('device-unmatched', machine);
  const hasDvds = devices.some(({ isosOn }) => isosOn);
  for (const machine of devices.length > 0 ? machines : []) {
    const own = byMachine.get(nameKey(machine.name))?.filter(({ host }) => agree(host, machine.host)) ?? [];
    machine.areIsosListed ||= hasDvds;
    if (own.some(({ isRaw }) => isRaw)) machine.hasRawDisk = true;
    fillIn(machine, {
      disksOn: own.flatMap(({ disksOn = [] }) => disksOn),
      isosOn: own.flatMap(({ isosOn = [] }) => isosOn),
      switches: own.flatMap(({ switches = [] }) => switches),
      portGroups: own.flatMap(({ portGroups = [] }) => portGroups),
    });
  }
};

export const mergeMachines = (facts: Facts, { hosts, findings }: MergeContext): MachineFact[] => {
  for (const fact of [...facts.machines, ...facts.roles])
    if (fact.host) fact.hostCluster = hosts.find(fact.host)?.cluster;
  const machines = mergeTables(facts.machines, findings);
  describeRoles(facts, hosts);
  addRoles(machines, facts, findings);
  addDevices(machines, facts, findings);
  // Replicas are removed last, so that their roles and disks go with them.
  return withoutReplicas(machines, findings);
};
