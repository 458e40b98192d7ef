/** Turns a scenario back into a datacenter file, for Save and for the form that changes a datacenter. */
import { argumentsWith } from '../domain/actions.ts';
import type { ResourcePolicies, ScenarioResource } from '../domain/clusters/policies.ts';
import type { Scenario, ScenarioExpectation, ScenarioLun, TimedAction } from '../domain/scenario.ts';
import type { SimMs } from '../domain/units.ts';
import { formatFileDuration } from './schema/duration.ts';
import { defaultMonitoring, defaultThresholdsOf } from './schema/version-defaults.ts';
import { storageIn } from './pools.ts';
import { storedTargets } from '../domain/targets/stored-targets.ts';

type Plain = Record<string, unknown>;

/** Converts times: in a scenario, names end in the unit; in a file, the value is text with a unit. */
export const withTimes = (settings: object): Plain =>
  Object.fromEntries(
    Object.entries(settings)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) =>
        name.endsWith('Ms') && typeof value === 'number'
          ? [name.slice(0, -2), formatFileDuration(value)]
          : [name, value],
      ),
  );

const policiesIn = ({ retryPeriodMs, ...policies }: Partial<ResourcePolicies>): Plain => ({
  ...withTimes(policies),
  ...(retryPeriodMs !== undefined && {
    retryPeriod: retryPeriodMs === null ? 'never' : formatFileDuration(retryPeriodMs),
  }),
});

const resourceIn = (own: ScenarioResource): Plain => ({ ...own, policies: policiesIn(own.policies) });

const lunIn = ({ diskResource, ...lun }: ScenarioLun): Plain => ({
  ...lun,
  ...(diskResource && { diskResource: resourceIn(diskResource) }),
});

const timed = <T extends { at: SimMs }>({ at, ...rest }: T) => ({ at: formatFileDuration(at), ...rest });

const withNeeds = <S extends { needs?: object[] | undefined }>({ needs, ...service }: S): Plain => ({
  ...service,
  ...(needs && { needs: needs.map(withTimes) }),
});

export const actionIn = (action: TimedAction): Plain => {
  if (action.do === 'configureResource') {
    const { policies, ...rest } = action;
    return { ...timed(rest), ...(policies && { policies: policiesIn(policies) }) };
  }
  if (action.do === 'addService' || action.do === 'changeService') return withNeeds(timed(action));
  const hasTimes = argumentsWith(action.do, ({ is }) => is === 'time').length > 0;
  return hasTimes ? withTimes(timed(action)) : timed(action);
};

export const expectationIn = (expectation: ScenarioExpectation): Plain => withTimes(timed(expectation));

type Beat = Scenario['clusters'][number]['heartbeat'];

const beatIn = ({ delayMs, threshold }: Beat, defaultThreshold: number): Plain =>
  withTimes({ delayMs, threshold: threshold === defaultThreshold ? undefined : threshold });

const clusterIn = (input: Scenario['clusters'][number], { vms }: Scenario): Plain => {
  const { heartbeat, crossSubnet = { delayMs: 1_000, threshold: 5 }, crossSite, ...cluster } = input;
  const defaults = defaultThresholdsOf(cluster, vms);
  return {
    ...cluster,
    heartbeat: beatIn(heartbeat, defaults.sameSubnet),
    crossSubnet: beatIn(crossSubnet, defaults.crossSubnet),
    ...(crossSite && { crossSite: withTimes(crossSite) }),
  };
};

const vmsIn = ({ vms, clusters }: Scenario): Plain[] => {
  const isMonitored = defaultMonitoring(clusters);
  return vms.map(({ policies = {}, checkHeartbeat = false, ...vm }) => ({
    ...withTimes(vm),
    ...(checkHeartbeat !== isMonitored(vm) && { checkHeartbeat }),
    policies: policiesIn(policies),
    ...(vm.configurationResource && { configurationResource: resourceIn(vm.configurationResource) }),
  }));
};

const aroundMachinesIn = (scenario: Scenario): Plain => ({
  ...(scenario.servers && { servers: scenario.servers.map(withTimes) }),
  ...(scenario.services && { services: scenario.services.map(withNeeds) }),
  ...(scenario.backupStores && { backupStores: scenario.backupStores }),
  ...(scenario.equipment && { equipment: scenario.equipment }),
  ...(scenario.tests && { tests: scenario.tests }),
});

const planIn = ({ options, newestLicenses }: Scenario): Plain => ({
  ...(options && { options: options.map((it) => ({ ...it, setup: toFile(it.setup) })) }),
  ...(newestLicenses && { newestLicenses }),
});

/** The fabric of these hosts follows from their pool. */
const isOfPool = (host: string, { arrays, clusters }: Scenario): boolean =>
  arrays.some(({ pool }) => pool && clusters.find(({ name }) => name === pool.cluster)?.nodes.includes(host));

/** Returns a file from which `parseScenario` reads the same scenario. */
export const toFile = (scenario: Scenario): Plain => ({
  format: 'failover-lab/1',
  name: scenario.name,
  description: scenario.description,
  seed: scenario.seed,
  startsAt: scenario.startsAt,
  timing: scenario.timing,
  networks: scenario.networks,
  ...(scenario.sites && { sites: scenario.sites }),
  ...(scenario.siteLinks && { siteLinks: scenario.siteLinks }),
  hosts: scenario.hosts.map((host) =>
    withTimes(isOfPool(host.name, scenario) ? { ...host, fabric: undefined } : host),
  ),
  ...(scenario.hostGroups && { hostGroups: scenario.hostGroups }),
  ...storageIn(scenario, lunIn),
  clusters: scenario.clusters.map((cluster) => clusterIn(cluster, scenario)),
  vms: vmsIn(scenario),
  guestClusters: scenario.guestClusters ?? [],
  ...aroundMachinesIn(scenario),
  ...(scenario.money && { money: scenario.money }),
  ...storedTargets(scenario),
  ...(scenario.customers && { customers: scenario.customers }),
  ...(scenario.library && { library: scenario.library }),
  ...(scenario.removedFromLibrary && { removedFromLibrary: scenario.removedFromLibrary }),
  ...(scenario.placement && { placement: scenario.placement }),
  ...(scenario.computerObjects && { computerObjects: scenario.computerObjects }),
  ...(scenario.runbook && { runbook: scenario.runbook }),
  ...(scenario.assumptions && { assumptions: scenario.assumptions }),
  ...(scenario.evidence && { evidence: scenario.evidence }),
  ...(scenario.namesInFiles && { namesInFiles: scenario.namesInFiles }),
  ...(scenario.applied && { applied: scenario.applied }),
  ...(scenario.ownedHardware && { ownedHardware: scenario.ownedHardware }),
  ...planIn(scenario),
  ...(scenario.realNames !== undefined && { realNames: scenario.realNames }),
  ...(scenario.baseline && { baseline: true }),
  ...(scenario.earlierDefaults !== undefined && { earlierDefaults: scenario.earlierDefaults }),
  orders: scenario.orders.map(actionIn),
  randomFaults: scenario.randomFaults.map(({ fields, on, repairMs, from, ...fault }) => ({
    ...fields,
    ...fault,
    ...(on !== null && { on }),
    from: formatFileDuration(from),
    ...(repairMs > 0 && { repair: formatFileDuration(repairMs) }),
  })),
  expect: scenario.expect.map(expectationIn),
  until: formatFileDuration(scenario.untilMs),
});
