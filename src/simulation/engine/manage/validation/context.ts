/** The input and output of a validation test. */
import { hostOs, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { AnyId, ClusterId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { RunnableTestName, ValidationCategory, ValidationFinding } from '../../../domain/validation.ts';
import type { ReadWorld } from '../../kernel/context.ts';

export type Host = ReadWorld['hosts'][string];
type Cluster = ReadWorld['clusters'][string];

export type ValidationContext = {
  world: ReadWorld;
  cluster: Cluster;
  /** The nodes that are on, by number. Tests cannot reach the others. */
  hosts: readonly Host[];
  /** The cluster exists only for these tests, which determine whether it can be created. */
  isDraft?: true;
};

/** `says` is the message of a test without findings or, if `applies` is false, the reason why it could not run. */
export type ValidationCheckResult = { says: string; findings: ValidationFinding[]; applies: boolean };
export type ValidationCheck = (context: ValidationContext) => ValidationCheckResult;
/** One function for each test of a category that the simulation can run. A missing one is a compile error. */
export type ValidationChecks<C extends ValidationCategory> = Record<RunnableTestName<C>, ValidationCheck>;

export const validationContextOf = (world: ReadWorld, id: ClusterId): ValidationContext => {
  const cluster = world.clusters[id];
  const hosts = cluster.nodes.map((node) => world.hosts[world.nodes[node].host]);
  return { world, cluster, hosts: hosts.filter(({ power }) => power.kind === 'on') };
};

/** Returns the version that a host runs. In a draft, each host still has its own version, whatever the others run. */
export const osOf = (host: Host, { cluster, isDraft }: ValidationContext): ClusterOs =>
  hostOs(host, isDraft ? { os: host.os ?? cluster.os } : cluster);

/** Caches the result of a datacenter-wide search for the duration of one report, since many tests need it. */
export const oncePerContext = <T>(
  search: (context: ValidationContext) => T[],
): ((context: ValidationContext) => T[]) => {
  const known = new WeakMap<ValidationContext, T[]>();
  return (context) => [...(known.get(context) ?? known.set(context, search(context)).get(context)!)];
};

export const checkResult = (says: string, findings: ValidationFinding[] = []): ValidationCheckResult => ({
  says,
  findings,
  applies: true,
});
export const notApplicable = (says: string): ValidationCheckResult => ({
  says,
  findings: [],
  applies: false,
});

type Named = { readonly id: AnyId; readonly name: string };
/** Enough names to find the problem; a sentence with hundreds of them would be unreadable. */
const MAX_NAMED = 16;
export const listedNames = (things: readonly { readonly name: string }[]): string =>
  listed(
    things.map(({ name }) => name),
    MAX_NAMED,
  );

const found =
  (level: ValidationFinding['level']) =>
  (about: readonly Named[], text: string, next: string): ValidationFinding => ({
    level,
    text,
    next,
    about: about.map(({ id }) => id),
  });
export const failed = found('Failed');
export const warning = found('Warning');
export const note = found('Note');

/** `NODE1 is`, `NODE1 and NODE2 are`. */
export const verb = (things: readonly unknown[], one: string, several: string): string =>
  things.length === 1 ? one : several;

type Pair = readonly [Host, Host];
/** Pairs between one host and several others or, if `one` is null, between all hosts of a set. */
type Bundle = { one: Host | null; others: Host[] };

/** Groups pairs of nodes, so that they can be described in as few sentences as possible. */
export const bundled = (pairs: readonly Pair[]): Bundle[] => {
  const all = [...new Set(pairs.flat())];
  if (all.length > 2 && pairs.length === (all.length * (all.length - 1)) / 2)
    return [{ one: null, others: all }];
  const bundles: Bundle[] = [];
  let left = [...pairs];
  while (left.length > 0) {
    const count = (host: Host) => left.filter((pair) => pair.includes(host)).length;
    const one = all.reduce((a, b) => (count(b) > count(a) ? b : a));
    const of = left.filter((pair) => pair.includes(one));
    left = left.filter((pair) => !pair.includes(one));
    bundles.push({ one, others: of.map(([a, b]) => (a === one ? b : a)) });
  }
  return bundles;
};

/** Every pair of hosts, once. */
export const pairsOf = (hosts: readonly Host[]): Pair[] =>
  hosts.flatMap((a, i) => hosts.slice(i + 1).map((b): Pair => [a, b]));
