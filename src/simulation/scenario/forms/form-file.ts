/** Reads a datacenter file for the New datacenter form: returns its problems with line numbers, or values for the form. */
import { DEFAULT_OS } from '../../domain/versions/cluster-os.ts';
import { lineOfMistake } from '../../../lib/parsing/json-mistake.ts';
import { plainJson } from '../../../lib/parsing/plain-json.ts';
import type { FieldLocation, ReadText } from '../../domain/new-datacenter/reading.ts';
import { newDatacenterFileOf } from '../../domain/new-datacenter/file.ts';
import { planned } from '../../domain/new-datacenter/machines.ts';
import { hardwareOffersFor } from '../../domain/new-datacenter/offers.ts';
import { POOL_OFFERS, defaultPool } from '../../domain/new-datacenter/pool.ts';
import {
  FIRST_VALUES,
  MIN_HOSTS,
  MAX_PER_ROLE,
  maxHostsPerSite,
  ROLE_KEYS,
  SECOND_SITES,
  siteCount,
  STORAGE,
  type FormValues,
} from '../../domain/new-datacenter/values.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { DEFAULT_SITE } from '../../domain/sites/new-site.ts';
import { unitsInModel } from '../../domain/storage/array-capacity.ts';
import { readJsonText } from '../json-file.ts';
import { linesIn } from '../json-lines.ts';
import { normalizeDatacenter, parseNewScenario, parseScenario } from '../parse.ts';
import { fieldOf } from '../problems.ts';

const among = <T>(options: readonly T[], value: unknown, otherwise: T): T =>
  options.find((option) => option === value) ?? otherwise;

/** Where the virtual machines of a file differ from those that the form would make, in the same order. */
const ownValues = (
  vms: Scenario['vms'],
  { machines, os }: Pick<FormValues, 'machines' | 'os'>,
): FormValues['own'] =>
  Object.fromEntries(
    planned({ machines, os, own: {} }).flatMap((defaults, i) => {
      const others = (['name', 'ramMB', 'vcpus', 'diskMB'] as const).filter(
        (field) => vms[i][field] !== defaults[field],
      );
      return others.length === 0
        ? []
        : [[defaults.defaultName, Object.fromEntries(others.map((field) => [field, vms[i][field]]))]];
    }),
  );

const volumesOf = (arrays: Scenario['arrays'], vms: Scenario['vms']): FormValues['volumes'] => {
  const luns = arrays.flatMap((array) => array.luns);
  const shared = (['csv', 'cluster-file-system', 'smb'] as const).find((it) =>
    luns.some(({ kind }) => kind === it),
  );
  const lettered = new Set(luns.flatMap(({ name, letter }) => (letter === null ? [] : name)));
  return shared ?? (vms.some((vm) => lettered.has(vm.luns[0])) ? 'mount-points' : 'luns');
};

const poolOf = ([array]: Scenario['arrays'], hosts: number): Pick<FormValues, 'pool'> => {
  if (!array?.pool) return {};
  const { media, drives, driveGB } = array.pool;
  const poolDefaults = defaultPool(hosts);
  return {
    pool: {
      media,
      drives: among(POOL_OFFERS.drives, drives, poolDefaults.drives),
      driveGB: among(POOL_OFFERS.driveGB, driveGB, poolDefaults.driveGB),
      resiliency: array.luns[0]?.inPool?.resiliency ?? poolDefaults.resiliency,
    },
  };
};

/** Reads the sizes as they are, so that a datacenter whose array is too small for its load still opens in the form. */
const carriersIn = ({ arrays, siteLinks }: Scenario): Pick<FormValues, 'arrayUnits' | 'linkGbits'> => {
  const several = (count: number) => (Number.isInteger(count) && count > 1 ? count : undefined);
  return {
    arrayUnits: several(Math.max(1, ...arrays.map(({ model }) => unitsInModel(model)))),
    linkGbits: several((siteLinks?.at(0)?.mbits ?? 0) / DEFAULT_SITE.mbits),
  };
};

/** The values of the form that come closest to this datacenter. */
const closestValues = (scenario: Scenario): FormValues => {
  const { name, clusters, vms } = scenario;
  const [host] = scenario.hosts;
  const hasReplicas = clusters[0]?.replicaBroker !== undefined;
  // Ignores the replica site, which the form derives from the first site.
  const hosts = scenario.hosts.filter(({ site }) => !hasReplicas || site === host.site);
  const arrays = scenario.arrays.filter(({ site, pool }) => !hasReplicas || pool || site === host.site);
  const os = (host.bare ? host.os : clusters[0]?.os) ?? DEFAULT_OS;
  const replicaSite = clusters.length > 1 ? 'replicaCluster' : 'replicaHost';
  const secondSite = hasReplicas ? replicaSite : among(SECOND_SITES, arrays[0]?.replication?.kind, 'none');
  const perSite = Math.floor(hosts.length / siteCount({ secondSite }));
  const { memoryGB, processors, storage, defaultValue } = hardwareOffersFor(os);
  const counted = ROLE_KEYS.map((role) => [role, vms.filter(({ app }) => app === role).length] as const);
  const machines = Object.fromEntries(
    counted.map(([role, count]) => [role, Math.min(MAX_PER_ROLE, count)]),
  ) as FormValues['machines'];
  return {
    name,
    hosts: Math.min(maxHostsPerSite({ os, secondSite }), Math.max(MIN_HOSTS, perSite)),
    memoryGB: among<number>(memoryGB, host.ramMB / 1_024, defaultValue.memoryGB),
    processors: among<FormValues['processors']>(processors, host.logicalCpus, defaultValue.processors),
    os,
    install: host.install,
    ...(host.bare && { bare: true }),
    coreSavesMemory: host.coreSavesMemory === true,
    storage: storage.find((kind) => STORAGE[kind].fabric === host.fabric) ?? defaultValue.storage,
    ...carriersIn(scenario),
    volumes: volumesOf(arrays, vms),
    ...poolOf(arrays, hosts.length),
    quorum: clusters[0]?.quorumModel ?? FIRST_VALUES.quorum,
    secondSite,
    machines,
    own: ownValues(vms, { machines, os }),
  };
};

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

type Path = readonly (string | number)[];

/** The paths at which two values differ. For lists of different lengths, this is the path of the list. */
const differences = (a: unknown, b: unknown, path: Path = []): Path[] => {
  if (!isObject(a) || !isObject(b)) return Object.is(a, b) ? [] : [path];
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length ? a.flatMap((one, i) => differences(one, b[i], [...path, i])) : [path];
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].flatMap((key) =>
    differences(a[key], b[key], [...path, key]),
  );
};

/** Returns the name of a field as in a file, where the names of times have no unit. */
const inFile = (path: Path): string =>
  fieldOf(path.map((part) => (typeof part === 'string' ? part.replace(/Ms$/, '') : part)));

/** How many different settings are listed, which is enough to show what kind of settings they are. */
const MAX_NAMED = 3;

/**
 * Returns values for the form if they would create exactly this datacenter. Otherwise, returns the settings that the form
 * does not have.
 */
export const formValuesIn = (scenario: Scenario): { values: FormValues } | { beyond: string[] } => {
  const values = closestValues(scenario);
  const made = parseScenario(newDatacenterFileOf(values));
  const beyond = differences(made.ok ? made.scenario : null, scenario).map(inFile);
  return beyond.length === 0 ? { values } : { beyond: beyond.slice(0, MAX_NAMED) };
};

const placed = (text: string, fields: readonly string[]): FieldLocation[] => {
  const lineOf = linesIn(text, fields);
  return fields.map((field) => ({ field, line: lineOf(field) }));
};

export const readFormText = (typed: string): ReadText => {
  const json = readJsonText(typed);
  const text = plainJson(typed);
  if (!json.ok)
    return {
      ok: false,
      problems: json.problems.map((problem) => ({ ...problem, line: lineOfMistake(text) })),
    };
  const parsed = parseNewScenario(normalizeDatacenter(json.file));
  if (!parsed.ok) {
    const lineOf = linesIn(
      text,
      parsed.problems.map(({ field }) => field),
    );
    return { ok: false, problems: parsed.problems.map((one) => ({ ...one, line: lineOf(one.field) })) };
  }
  const found = formValuesIn(parsed.scenario);
  const { name } = parsed.scenario;
  if ('values' in found) return { ok: true, name, values: found.values, beyond: [] };
  return { ok: true, name, values: null, beyond: placed(text, found.beyond) };
};
