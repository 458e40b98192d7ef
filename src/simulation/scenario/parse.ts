/** Reads a datacenter file and returns a scenario that the engine can run, or the problems of the file. */
import { argumentsWith } from '../domain/actions.ts';
import { DEFAULT_CROSS_SITE_HEARTBEAT } from '../domain/clusters/cluster-networks.ts';
import type { Condition } from '../domain/replay/condition.ts';
import {
  AGENDA_FORMATS,
  PROGRESS_FORMAT,
  HAND_IN_FORMAT,
  RESULT_FORMAT,
} from '../domain/exercise/formats.ts';
import { DRILL_FORMAT_PREFIX } from '../domain/exercise/drill.ts';
import type { ScenarioService } from '../domain/services/settings.ts';
import type { Scenario, TimedAction, StoredOption } from '../domain/scenario.ts';
import { shown } from '../domain/text/shown.ts';
import { withoutUnit } from './schema/action-fields.ts';
import { normalizeValues } from './schema/normalize-values.ts';
import { impossibleDates } from './checks/check-dates.ts';
import { withHa } from './checks/check-esx.ts';
import { defaultModel } from './checks/check-guest-clusters.ts';
import { unreadableNames } from './checks/check-readable.ts';
import { checkFile } from './checks/check.ts';
import { parseDuration } from './schema/duration.ts';
import { datacenterFile, type DatacenterFile } from './schema/file-schema.ts';
import { jsonKind, kindProblem, STORY_FORMAT } from './file-kind.ts';
import { ONE_OBJECT, readJsonText } from './json-file.ts';
import { MAX_PROBLEMS } from './limits.ts';
import { toPolicies } from './schema/policies.ts';
import { needed, schemaProblemsOf, type ScenarioProblem } from './problems.ts';
import { defaultMonitoring, defaultServerOf, defaultThresholdsOf } from './schema/version-defaults.ts';
import { withPoolsAsArrays } from './pools.ts';
import { storedTargets } from '../domain/targets/stored-targets.ts';
import { optionNameProblem } from '../domain/targets/options.ts';

export type ParsedScenario = { ok: true; scenario: Scenario } | { ok: false; problems: ScenarioProblem[] };

const refused = (problem: ScenarioProblem): ParsedScenario => ({ ok: false, problems: [problem] });

/** Fields that identify a datacenter file, because other JSON files do not have them. */
const OWN_FIELDS = Object.keys(datacenterFile.shape).filter(
  (field) => !['$schema', 'name', 'description'].includes(field),
);

const CLASS_FILES = new Map<unknown, string>([
  [RESULT_FORMAT, 'the result of a drill'],
  [HAND_IN_FORMAT, 'the work that a learner handed in'],
  ...AGENDA_FORMATS.map((format) => [format, 'the agenda of a class'] as const),
]);

/** Recognizes JSON that this version cannot read as a datacenter. Then this is the only problem worth reporting. */
const otherFile = (file: object): ScenarioProblem | null => {
  const kind = jsonKind(file, OWN_FIELDS);
  if (kind !== null) return kindProblem(kind);
  const format = 'format' in file ? file.format : null;
  if (format === STORY_FORMAT)
    return kindProblem({
      is: 'a story, not a datacenter',
      next: 'Open it with Present, or play it with the command "story".',
    });
  if (typeof format === 'string' && format.startsWith(DRILL_FORMAT_PREFIX))
    return kindProblem({
      is: 'a drill, not a datacenter',
      next: 'Open it with Learn, or try it out with the command "drill".',
    });
  if (format === PROGRESS_FORMAT)
    return kindProblem({
      is: 'the progress of a learner, not a datacenter',
      next: 'Load it in Learn, under Progress.',
    });
  const ofClass = CLASS_FILES.get(format);
  if (ofClass)
    return kindProblem({
      is: `${ofClass}, not a datacenter`,
      next: 'In the console, open it with File, Open.',
    });
  if (typeof format !== 'string' || !/^failover-lab\/([2-9]|[1-9]\d+)$/.test(format)) return null;
  return {
    field: 'format',
    reason: `The format is ${shown(format)}, which needs a later version of Failover Lab.`,
    next: 'Update Failover Lab, or use the program that created the file to save it as "failover-lab/1".',
  };
};

export const toCondition = (written: DatacenterFile['expect'][number]): Condition => {
  const { outage, ...rest } = written;
  const outageMs = parseDuration(outage ?? '');
  // checkCondition has verified that there is one subject and that all fields belong to it.
  return (outageMs === null ? written : { ...rest, outageMs }) as Condition;
};

/** Converts an action of a file to one of a scenario, where the names of times end in their unit. */
export const toTimedAction = (action: DatacenterFile['orders'][number]): TimedAction => {
  if (action.do === 'configureResource') {
    const { policies, ...rest } = action;
    return (policies === undefined ? rest : { ...rest, policies: toPolicies(policies) }) as TimedAction;
  }
  const read: Record<string, unknown> = { ...action };
  for (const key of argumentsWith(action.do, ({ is }) => is === 'time')) {
    const ms = read[withoutUnit(key)];
    delete read[withoutUnit(key)];
    if (ms !== undefined) read[key] = ms;
  }
  return read as TimedAction;
};

const toCluster = (
  { heartbeat, crossSubnet, crossSite, ...cluster }: DatacenterFile['clusters'][number],
  { vms }: DatacenterFile,
): Scenario['clusters'][number] => {
  const defaults = defaultThresholdsOf(cluster, vms);
  return {
    ...cluster,
    crossSubnet: { delayMs: crossSubnet.delay, threshold: crossSubnet.threshold ?? defaults.crossSubnet },
    heartbeat: { delayMs: heartbeat.delay, threshold: heartbeat.threshold ?? defaults.sameSubnet },
    ...(crossSite && {
      crossSite: {
        delayMs: crossSite.delay,
        threshold: crossSite.threshold ?? DEFAULT_CROSS_SITE_HEARTBEAT.threshold,
      },
    }),
  };
};

const toHosts = ({ hosts, clusters }: DatacenterFile): Scenario['hosts'] => {
  const server = defaultServerOf(hosts, clusters);
  return hosts.map(({ shutdownGrace, esx, ...host }) => ({
    ...host,
    model: host.model ?? server.model,
    cpu: host.cpu ?? { ...server.cpu },
    ...(esx && { esx: withHa(esx) }),
    ...(shutdownGrace !== undefined && { shutdownGraceMs: shutdownGrace }),
  }));
};

const toVms = ({ vms, clusters }: DatacenterFile): Scenario['vms'] => {
  const isMonitored = defaultMonitoring(clusters);
  return vms.map(({ failoverPeriod, policies, ...vm }) => ({
    ...vm,
    checkHeartbeat: vm.checkHeartbeat ?? isMonitored(vm),
    failoverPeriodMs: failoverPeriod,
    policies: toPolicies(policies),
  }));
};

const managementIn = (file: DatacenterFile) => ({
  ...(file.placement && { placement: file.placement }),
  ...(file.computerObjects && { computerObjects: file.computerObjects }),
  ...(file.runbook && { runbook: file.runbook }),
  ...(file.equipment && { equipment: file.equipment }),
  ...(file.tests && { tests: file.tests }),
  ...(file.newestLicenses && { newestLicenses: true }),
});

/** Unless a service's `parts` say otherwise, it needs all its equipment: a firewall does not stand in for a machine. */
const withEquipmentInParts = (
  service: ScenarioService,
  { equipment = [] }: DatacenterFile,
): ScenarioService => {
  const own = service.servers.filter((name) => equipment.some((it) => it.name === name));
  if (service.parts ?? own.length === 0) return service;
  const others = [...service.vms, ...service.guestClusters, ...service.servers].filter(
    (it) => !own.includes(it),
  );
  return { ...service, parts: [others, ...own.map((it) => [it])].filter(({ length }) => length > 0) };
};

const toScenario = (file: DatacenterFile): Scenario => ({
  name: file.name,
  description: file.description,
  seed: file.seed,
  startsAt: file.startsAt,
  timing: file.timing,
  networks: file.networks,
  ...(file.sites && { sites: file.sites }),
  ...(file.siteLinks && { siteLinks: file.siteLinks }),
  hosts: toHosts(file),
  arrays: file.arrays,
  ...(file.hostGroups && { hostGroups: file.hostGroups }),
  clusters: file.clusters.map((cluster) => toCluster(cluster, file)),
  vms: toVms(file),
  guestClusters: file.guestClusters.map(({ active, quorumModel, ...cluster }) => ({
    ...cluster,
    active: active ?? cluster.members[0],
    quorumModel: quorumModel ?? defaultModel(cluster),
  })),
  servers: file.servers.map(({ reachableAt, ...server }) => ({ ...server, reachableAtMs: reachableAt })),
  ...(file.services && { services: file.services.map((it) => withEquipmentInParts(it, file)) }),
  ...(file.backupStores && { backupStores: file.backupStores }),
  ...(file.money && { money: file.money }),
  ...storedTargets(file),
  ...(file.customers && { customers: file.customers }),
  ...(file.library && { library: file.library }),
  ...(file.removedFromLibrary && { removedFromLibrary: file.removedFromLibrary }),
  ...managementIn(file),
  ...(file.assumptions && { assumptions: file.assumptions }),
  ...(file.evidence && { evidence: file.evidence }),
  ...(file.namesInFiles && { namesInFiles: file.namesInFiles }),
  ...(file.applied && { applied: file.applied }),
  ...(file.ownedHardware && { ownedHardware: file.ownedHardware }),
  ...(file.realNames !== undefined && { realNames: file.realNames }),
  ...(file.baseline && { baseline: true }),
  ...(file.earlierDefaults !== undefined && { earlierDefaults: file.earlierDefaults }),
  orders: file.orders.map(toTimedAction),
  randomFaults: file.randomFaults.map(
    ({ fault, on = null, perYear, repair = 0, spread, from, ...fields }) => ({
      fault,
      on,
      fields,
      perYear,
      from,
      repairMs: repair,
      spread,
    }),
  ),
  expect: file.expect.map((one) => ({ ...toCondition(one), at: one.at ?? file.until })),
  untilMs: file.until,
});

/** Returns a datacenter file with its values spelled as in the schema. Meant for files from users; the API stays strict. */
export const normalizeDatacenter = (file: unknown): unknown => normalizeValues(datacenterFile, file);

/** Reads a datacenter from a value that `JSON.parse` returned. */
export const parseScenario = (file: unknown): ParsedScenario => {
  if (typeof file !== 'object' || file === null || Array.isArray(file))
    return refused({
      field: '',
      reason: `The file contains ${shown(file)}, not an object.`,
      next: ONE_OBJECT,
    });
  const other = otherFile(file);
  if (other !== null) return refused(other);
  const read = datacenterFile.safeParse(file, { error: needed });
  const whole = read.data && withPoolsAsArrays(read.data);
  const problems = whole
    ? checkFile(whole)
    : read.error!.issues.slice(0, MAX_PROBLEMS).flatMap((issue) => schemaProblemsOf(issue, file));
  if (problems.length > 0) return { ok: false, problems: problems.slice(0, MAX_PROBLEMS) };
  return withOptions(toScenario(whole!), whole!.options);
};

/** An option has no options of its own, so that a file cannot be nested without end. */
const withOptions = (scenario: Scenario, written: DatacenterFile['options'] = []): ParsedScenario => {
  const options: StoredOption[] = [];
  for (const [i, { setup, ...option }] of written.entries()) {
    const field = `options[${i}]`;
    const reason = optionNameProblem(option.name, options);
    if (reason) return refused({ field: `${field}.name`, reason, next: 'Choose another name.' });
    const read = parseScenario({ ...setup, options: undefined });
    if (!read.ok)
      return {
        ok: false,
        problems: read.problems.map((it) => ({
          ...it,
          field: [field, 'setup', it.field].filter(Boolean).join('.'),
        })),
      };
    options.push({ ...option, setup: read.scenario });
  }
  return { ok: true, scenario: options.length > 0 ? { ...scenario, options } : scenario };
};

/** Reads a datacenter from a user. Unlike one that an earlier version stored, it must have readable names. */
export const parseNewScenario = (file: unknown): ParsedScenario => {
  const read = parseScenario(file);
  const problems = read.ok ? unreadableNames(read.scenario).slice(0, MAX_PROBLEMS) : [];
  return problems.length > 0 ? { ok: false, problems } : read;
};

/** Reads a datacenter file by itself. Those inside of drills, agendas and stories may come from an earlier version. */
export const parseWrittenScenario = (file: unknown): ParsedScenario => {
  const read = parseNewScenario(file);
  const problems = read.ok ? impossibleDates(read.scenario).slice(0, MAX_PROBLEMS) : [];
  return problems.length > 0 ? { ok: false, problems } : read;
};

/** Reads one of the project's own datacenter files, whose values must be spelled as in the schema. */
export const parseScenarioText = (text: string): ParsedScenario => {
  const read = readJsonText(text);
  return read.ok ? parseScenario(read.file) : read;
};
