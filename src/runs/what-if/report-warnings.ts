/** What is still unprotected at the end of a report: open faults, warnings, and the weak points that struck. */
import { warningLine, worstFirst } from '../../domain/diagnosis/warning-text.ts';
import type { Warning } from '../../domain/diagnosis/warnings.ts';
import { capitalized, clauses, type Words } from '../../domain/diagnosis/wording.ts';
import type { FaultKind } from '../../domain/faults.ts';
import type { ClusterId } from '../../domain/ids.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import type { Cluster } from '../../domain/records/failover-cluster.ts';
import type { ActiveFault } from '../../domain/records/management.ts';
import { listed } from '../../domain/text/listed.ts';
import { diagnose } from '../../engine/answers/diagnosis/diagnose.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Fact } from '../../domain/facts.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import type { Remark } from '../../domain/outages/report.ts';
import { atOnce } from '../../domain/slices.ts';
import { toleranceOf } from '../../engine/answers/forecast/tolerance.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { formatQuantity } from '../../format/format.ts';
import type { VmOutage } from './replay.ts';

/** Warnings that only describe what a fault did to each host. */
const PER_HOST: ReadonlySet<Warning['kind']> = new Set(['noPower', 'noLink', 'drivesOut']);

/** Whether a warning says no more than the line of a fault that causes it. */
const repeats = (warning: Warning, kind: FaultKind): boolean => {
  switch (warning.kind) {
    case 'array':
      return warning.why === 'off' || warning.why === 'oneController';
    case 'storagePaths':
      return (
        kind === 'nicFailure' ||
        kind === 'networkDown' ||
        kind === (warning.up === 0 ? 'hostStorageLoss' : 'storagePathLoss')
      );
    case 'witnessFailed':
      return kind === 'witnessDiskFail' || kind === 'witnessShareDown';
    case 'lunAccess':
      return (
        warning.luns.length === 1 &&
        (kind === 'witnessDiskFail' || (kind === 'lunLost' && warning.how === 'lost'))
      );
    default:
      return PER_HOST.has(warning.kind);
  }
};

/** Nothing in the timeline shows that data have fewer copies. */
const OF_COPIES: ReadonlySet<Warning['kind']> = new Set(['replica', 'noCopy', 'pool']);

/** If one of these faults took machines down by itself, its part has no spare. */
const WITHOUT_SPARE: Partial<Record<FaultKind, [of: 'network' | 'host' | 'array', lack: string]>> = {
  networkDown: ['network', 'has only one switch'],
  nicFailure: ['host', 'has an adapter without a spare'],
  arrayDown: ['array', 'is a single point of failure'],
};

const weakPointOf = (world: World, outages: readonly VmOutage[]): Remark[] => {
  const root = factOf(world.history, rootOf(world.history, outages[0]));
  const weak = root && WITHOUT_SPARE[faultOf(root)!];
  if (!weak || explanationIn(world)(outages[0]).circumstances.some(faultOf)) return [];
  if (
    weak[0] === 'array' &&
    Object.values(world.arrays).some(
      ({ id, replication }) => replication && [id, replication.to].includes(root.ids.array!),
    )
  )
    return [];
  const machines = formatQuantity(new Set(outages.map(({ vm }) => vm)).size, 'machine');
  return [
    {
      title: `${nameIn(world)(root.ids[weak[0]]!)} ${weak[1]}.`,
      detail: `Its failure took down ${machines}.`,
    },
  ];
};

/** These end within minutes and without help. */
const PASSING: ReadonlySet<Warning['kind']> = new Set(['booting', 'restarting', 'shuttingDown']);

/** Each costs a play for every node. */
const MOST_CLUSTERS = 4;

const lineOf = (it: Warning, words: Words) => ({
  ...warningLine(it, words),
  ...(it.kind === 'witnessFailed' && it.isRepaired && { text: 'is repaired, but still offline' }),
});

/** What takes a node, or the witness, from a cluster. */
const isMissing = (world: World, it: Warning, cluster: ClusterId): boolean => {
  if (it.kind === 'witnessFailed') return it.cluster === cluster;
  if (!('host' in it) || world.hosts[it.host].cluster !== cluster) return false;
  return it.kind === 'storagePaths' ? it.up === 0 : it.kind !== 'drivesOut';
};

/** While machines are down, only quorum is told: which nodes they need depends on where they start. */
const nextLoss = (world: World, { id, name, component }: Cluster, isCalm: boolean): Remark[] => {
  if (
    diagnose(world).clusters.some(
      (it) =>
        it.cluster === id &&
        (it.split ?? []).filter(({ nodes }) =>
          nodes.some((node) => component && world.components[component].members.includes(node)),
        ).length > 1,
    )
  )
    return [];
  const tolerance = component && atOnce(toleranceOf(world, id));
  if (tolerance?.limit?.hosts.length !== 1) return [];
  const { limit, needed, neededByVms } = tolerance;
  if (!isCalm && !needed) return [];
  const missing = warningsIn(world)
    .filter((it) => isMissing(world, it, id))
    .slice(0, 3)
    .map((it) => lineOf(it, wordsIn(world)));
  const why = clauses(missing.map((it) => `${it.name} ${it.gist ?? it.text}`));
  const hosts = needed ?? neededByVms ?? limit.hosts;
  const isAny = hosts.length > 1 && hosts.length === world.components[component!].members.length;
  const which = isAny
    ? `any running node of ${name}`
    : (hosts.length > 1 ? 'one of ' : '') + listed(hosts.map(nameIn(world)));
  const machines =
    hosts.length > 1 ? 'machines stay' : formatQuantity(limit.down, 'machine stays', 'machines stay');
  const result = needed || !limit.keepsQuorum ? `${isAny ? 'that cluster' : name} stops` : `${machines} down`;
  return [{ title: `If ${which} fails, ${result}.`, detail: why && `${capitalized(why)}.` }];
};

/** The worst first. Each fault is told once, and not as the cause of a warning, which can have several. */
export const unprotectedIn = (world: World, failures: readonly VmOutage[]): Remark[] => {
  const [faults, words] = [Object.values(world.faults), wordsIn(world)];
  const byRoot = Map.groupBy(failures, (it) => rootOf(world.history, it));
  const isCalm = failures.every(({ to }) => to !== null);
  const openRoots = new Set(
    [...byRoot].flatMap(([root, own]) => (own.some(({ to }) => to === null) ? root : [])),
  );
  const weightOf = ({ id }: Fact) =>
    (byRoot.get(id)?.length ?? 0) + (openRoots.has(id) ? failures.length : 0);
  const open = faults
    .flatMap(({ because }) => factOf(world.history, because) ?? [])
    .sort((a, b) => weightOf(b) - weightOf(a))
    .map((fact) => ({
      title: `Not repaired: ${causeOf([fact], words.nameOf)!.text}.`,
      detail: '',
    }));
  const isTold = (warning: Warning) => (it: ActiveFault) =>
    warning.causes.some(({ id }) => id === it.because) && repeats(warning, it.fault.kind);
  const warnings = warningsIn(world).filter(
    (warning) => !PASSING.has(warning.kind) && !faults.some(isTold(warning)),
  );
  const clusters = Object.values(world.clusters);
  const isWhole = ({ component, nodes }: Cluster) =>
    Number(component !== null && world.components[component].members.length === nodes.length);
  const linesOf = (some: Warning[]) =>
    some
      .map((it) => lineOf(it, words))
      .sort(worstFirst)
      .map(({ name, text, gist, detail }) =>
        gist && detail
          ? { title: `${capitalized(name)} ${gist}:`, detail: `${detail}.` }
          : { title: `${capitalized(name)} ${text}.`, detail: '' },
      );
  const all = [
    ...clusters.flatMap(({ name, component }) =>
      component === null ? { title: `${name} is not running.`, detail: '' } : [],
    ),
    ...(isCalm ? [] : open.slice(0, 1)),
    ...linesOf(warnings.filter(({ kind }) => OF_COPIES.has(kind))),
    ...clusters
      .sort((a, b) => isWhole(a) - isWhole(b))
      .slice(0, MOST_CLUSTERS)
      .flatMap((it) => nextLoss(world, it, isCalm)),
    ...open,
    ...[...byRoot].flatMap(([root, outages]) =>
      faults.some(({ because }) => because === root) ? [] : weakPointOf(world, outages),
    ),
    ...linesOf(warnings.filter(({ kind }) => !OF_COPIES.has(kind))),
  ];
  return Array.from(Map.groupBy(all, ({ title }) => title).values(), ([first]) => first);
};
