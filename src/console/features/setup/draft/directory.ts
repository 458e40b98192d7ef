/** Keeps the servers of the directory in step with the machines whose role is Domain controller. */
import type { ScenarioServer } from '../../../../simulation/domain/scenario.ts';
import { serviceRowsOf, withServiceRows } from '../../../../simulation/domain/setup/service-rows.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import { isAssumed } from '../../../../simulation/domain/setup/assumed.ts';
import { removeNamed, takeName } from './names.ts';
import { isStretched, type Workspace } from './workspace.ts';

export const addServer = (workspace: Workspace, name: string, vm: string | null): ScenarioServer => {
  const site = workspace.scenario.sites?.at(0)?.name;
  const server: ScenarioServer = {
    name: takeName(workspace, 'server', name),
    roles: ['directory', 'dns'],
    vm,
    reachableAtMs: 0,
    ...(vm === null && site !== undefined && { site }),
  };
  (workspace.scenario.servers ??= []).push(server);
  return server;
};

/** Before 2012 R2 a cluster needs one to start, and in two sites each half needs one for its witness (R-1144). */
const needsSeparateController = (workspace: Workspace): boolean =>
  workspace.scenario.clusters.some(
    (it) => !can(it.os, 'startsWithoutDirectory') || isStretched(workspace, it),
  );

/** A cluster needs a directory. If no machine provides one, a separate computer is assumed, and Sites and hosts lists it. */
export const followRoles = (workspace: Workspace): void => {
  if (workspace.changedRoles.size === 0) return;
  const servers = (workspace.scenario.servers ??= []);
  const present = new Set(workspace.scenario.vms);
  const changed = [...workspace.changedRoles].filter((vm) => present.has(vm));
  const controllers = changed.filter(({ app }) => app === 'domain-controller');
  const former = new Set(changed.flatMap(({ app, name }) => (app === 'domain-controller' ? [] : name)));
  const canDoWithout = controllers.length > 0 && !needsSeparateController(workspace);
  const isReplaced = (it: ScenarioServer) =>
    it.vm === null ? canDoWithout && isAssumed(it, 'name') : former.has(it.vm);
  removeNamed(workspace, 'server', servers, servers.filter(isReplaced));
  for (const { name } of controllers)
    if (servers.length < LIMITS.servers && !servers.some(({ vm }) => vm === name))
      addServer(workspace, name, name);
  if (servers.length === 0) addServer(workspace, 'DC1', null).assumed = ['name'];
  const { scenario } = workspace;
  if (scenario.services?.some((it) => it.role && isAssumed(it, 'name')))
    Object.assign(scenario, withServiceRows(scenario, serviceRowsOf(scenario)));
};
