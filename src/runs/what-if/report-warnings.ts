/** What is still unprotected at the end of a report: open faults, warnings, and the weak points that struck. */
import { isTrouble } from '../../domain/diagnosis.ts';
import { worstFirst } from '../../domain/diagnosis/warning-text.ts';
import { idOf, type Warning } from '../../domain/diagnosis/warnings.ts';
import { aboutText, capitalized, namesOf } from '../../domain/diagnosis/wording.ts';
import type { FaultKind } from '../../domain/faults.ts';
import type { Cluster } from '../../domain/records/failover-cluster.ts';
import type { ActiveFault } from '../../domain/records/management.ts';
import { diagnose } from '../../engine/answers/diagnosis/diagnose.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { openFault } from './report-faults.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { allFacts, factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Fact } from '../../domain/facts.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import type { Remark, Report } from '../../domain/outages/report.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { formatQuantity } from '../../format/format.ts';
import type { VmOutage } from './replay.ts';
import { type Line, PASSING, isCutItself, lineOf, nextLoss, holdsOnlyReplicas } from './report-next-loss.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import {
  crowded,
  nearThreshold,
  busyInMaintenance,
  withoutSpareEsx,
  evicted,
  withoutFailover,
} from './report-placement.ts';
import { MINUTE } from '../../domain/units.ts';
import { lacksStorage } from './report-weakened.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import { same } from '../../domain/same.ts';
import { isOfSite } from '../../engine/answers/recovery/plays.ts';
import { listed } from '../../domain/text/listed.ts';

const riskLine = (result: string): Line => ({
  title: `${capitalized(result)}.`,
  detail: '',
  risk: { result },
});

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
        kind === 'storagePathLoss' ||
        (kind === 'hostStorageLoss' && warning.up === 0)
      );
    case 'witnessFailed':
      return kind === 'witnessDiskFail' || kind === 'witnessShareDown' || kind === 'lunLost';
    case 'serviceRestarting':
    case 'joining':
    case 'isolated':
      return kind === 'siteLinkLoss' || (kind === 'partition' && isCutItself(warning));
    case 'lunAccess':
      return kind === 'lunLost'
        ? warning.how === 'lost'
        : kind === 'witnessDiskFail' && warning.luns.length === 1;
    default:
      return PER_HOST.has(warning.kind);
  }
};

/** Nothing in the timeline shows that data have fewer copies. */
const OF_COPIES: ReadonlySet<Warning['kind']> = new Set(['replica', 'noCopy', 'pool']);

/** If one of these faults took machines down by itself, its part has no spare. */
const WITHOUT_SPARE: Partial<Record<FaultKind, [of: 'network' | 'host' | 'array', lack: string]>> = {
  networkDown: ['network', 'has no spare switch'],
  nicFailure: ['host', 'has an adapter without a spare'],
  arrayDown: ['array', 'is a single point of failure'],
};

const lackOf = (world: World, outages: readonly VmOutage[]): { name: string; text: string } | null => {
  const root = factOf(world.history, rootOf(world.history, outages[0]));
  const weak = root && WITHOUT_SPARE[faultOf(root)!];
  if (!weak || explanationIn(world)(outages[0]).circumstances.some(faultOf)) return null;
  const hasCopy =
    weak[0] === 'array' &&
    Object.values(world.arrays).some(
      ({ id, replication }) => replication && [id, replication.to].includes(root.ids.array!),
    );
  if (hasCopy && Object.values(world.arrays).some(({ id, down }) => down && id !== root.ids.array))
    return {
      name: nameIn(world)(root.ids.array!),
      text: 'cannot fail over, because the array with its copy is down too',
    };
  if (hasCopy && allFacts(world.history).some(({ kind }) => kind === 'copyMadeWritable')) return null;
  return {
    name: nameIn(world)(root.ids[weak[0]]!),
    text: hasCopy ? 'did not fail over to its copy automatically' : weak[1],
  };
};

const weakPointOf = (world: World, outages: readonly VmOutage[]): Remark[] => {
  const lack = lackOf(world, outages);
  return lack
    ? [{ title: `${lack.name} ${lack.text}.`, detail: 'The same fault can cause another outage.' }]
    : [];
};

/** Among faults that took nothing down, these come last: they leave their host or array working. */
export const OF_PARTS: ReadonlySet<unknown> = new Set<FaultKind>([
  'nicFailure',
  'storagePathLoss',
  'controllerFailover',
  'driveFailure',
  'dcDown',
]);

const isRepeated = ({ history }: World, fault: Fact): boolean =>
  allFacts(history).some(
    ({ id, kind, data }) =>
      id < fault.id &&
      kind === 'faultHealed' &&
      data!.kind === fault.data!.kind &&
      data!.subject === fault.data!.subject,
  );

const isAtLastCopy = (it: Warning) => it.kind === 'pool' && it.why === 'lastCopy';

/** A worse line says all that matters: that the cluster or the machine is stopped, or that the pool is at its last copy. */
const isSideEffect = (it: Warning, all: readonly Warning[], world: World): boolean =>
  PASSING.has(it.kind) ||
  (it.kind === 'updating' &&
    all.some((other) => other.kind === 'pool' && other.why === 'stale' && other.hosts.includes(it.host))) ||
  // Cycles that were late in the past leave a replica current.
  (it.kind === 'replica' && it.why === 'missed') ||
  (it.kind === 'lunAccess' &&
    it.how === 'disconnected' &&
    !it.action &&
    it.luns.every((lun) => world.luns[lun].vms.every((vm) => world.vms[vm].outage))) ||
  (it.kind === 'replica' && it.why === 'interrupted' && it.vms.every((vm) => world.vms[vm].outage)) ||
  (it.kind === 'serviceRestarting' && world.clusters[world.hosts[it.host].cluster!]?.component === null) ||
  (it.kind === 'joining' && !it.isClusterUp && !it.obstacle) ||
  (it.kind === 'pool' &&
    it.why === 'stale' &&
    ((it.until ?? Infinity) < world.now + MINUTE ||
      all.some(
        (other) =>
          other.kind === 'pool' &&
          (['detached', 'noQuorum'].includes(other.why) ||
            (other.why === 'rebuilding' && same(other.hosts, it.hosts))),
      ))) ||
  (it.kind === 'pool' && it.why === 'degraded' && all.some(isAtLastCopy));

/** Each costs a play for every node. */
const MOST_CLUSTERS = 4;

const stopped = (world: World, { id, name }: Cluster): Line => {
  const at = diagnose(world).clusters.find(({ cluster }) => cluster === id)?.stop?.startsAt;
  return {
    title: `${name} is not running.`,
    ...(holdsOnlyReplicas(world, id) &&
      Object.values(world.faults).every(({ fault }) => !isOfSite(fault)) && {
        risk: {
          result: `${name} has stopped, so no machine can fail over to its replica there`,
          isGrave: true as const,
        },
      }),
    detail: at ? `It will start automatically within ${aboutText(at - world.now)}.` : '',
  };
};

/** A replica reports no trouble until it has missed a cycle, but is of no use from the moment that its host or its storage is off. */
const withoutReplica = (world: World, behind: number): Line[] => {
  const { vms, hosts } = world;

  const count = Object.values(vms).filter(
    ({ replica }) =>
      replica &&
      (['off', 'booting'].includes(hosts[replica.host]?.power.kind) || lacksStorage(world, replica.host)),
  ).length;
  return count > 0 && count >= behind
    ? [
        riskLine(
          `${formatQuantity(count, 'machine')} currently cannot fail over to ${count > 1 ? 'their replicas' : 'its replica'}`,
        ),
      ]
    : [];
};

/** The copies in a site are of no use while none of its nodes takes machines. The loss of the whole site has its own line. */
const withoutStandby = ({ arrays, hosts, nodes, sites }: World): Line[] =>
  Object.values(arrays).flatMap(({ replication }) => {
    const site = replication && !arrays[replication.to].down && arrays[replication.to].site;
    const own = Object.values(hosts).filter((it) => site && it.site === site && it.node);
    return site &&
      own.length > 0 &&
      own.every(({ power, node }) => power.kind === 'off' || nodes[node!].paused)
      ? riskLine(`${sites[site].name} has no host that could take over`)
      : [];
  });

const withoutPartner = ({ guestClusters, vms }: World): Line[] =>
  Object.values(guestClusters).flatMap(({ id, name }) => {
    const nodes = Object.values(vms).filter(({ guestCluster }) => guestCluster === id);
    const up = nodes.filter(isServing);
    return nodes.length > 1 && up.length === 1
      ? { title: `The guest cluster ${name} has only ${up[0].name} left.`, detail: '' }
      : [];
  });

/** The worst first. Each fault is told once, and not as the cause of a warning, which can have several. */
export const unprotectedIn = (
  world: World,
  failures: readonly VmOutage[],
): Pick<Report, 'unprotected' | 'risk' | 'nextLoss' | 'openFaults'> => {
  const [faults, words, present] = [Object.values(world.faults), wordsIn(world), warningsIn(world)];
  const byRoot = Map.groupBy(failures, (it) => rootOf(world.history, it));
  const isCalm = failures.every(({ to }) => to !== null) && !diagnose(world).machines.some(isTrouble);
  const openRoots = new Set(
    [...byRoot].flatMap(([root, own]) => (own.some(({ to }) => to === null) ? root : [])),
  );
  const isDormant = ({ ids, data }: Fact) =>
    data?.kind !== 'nodePowerLoss' && world.hosts[ids.host!]?.power.kind === 'off';
  const weightOf = ({ id, ids, data }: Fact) =>
    data?.kind === 'sitePowerLoss'
      ? Number.MAX_SAFE_INTEGER
      : (byRoot.get(id)?.length ?? 0) +
        (openRoots.has(id) ? failures.length : 0) +
        (world.networks[ids.network!]?.purpose === 'guest' ? 0.1 : 0) +
        (['arrayDown', 'siteLoss', 'controllerFailover', 'nodePowerLoss'].includes(String(data?.kind))
          ? 0.25
          : 0) +
        (data?.kind === 'lunFill' && !world.luns[ids.lun!]?.vms.length
          ? -0.5
          : OF_PARTS.has(data?.kind)
            ? 0
            : 0.5);
  const open = faults
    .flatMap(({ because }) => factOf(world.history, because) ?? [])
    .sort((a, b) => Number(isDormant(a)) - Number(isDormant(b)) || weightOf(b) - weightOf(a))
    .map((fact) => {
      const [line, outages] = [openFault(world, fact, present), byRoot.get(fact.id)];
      const lack = outages && lackOf(world, outages);
      return {
        ...line,
        detail: line.detail || (lack ? `It ${lack.text}.` : ''),
        id: fact.id,
        powerless: faultOf(fact) === 'nodePowerLoss' ? words.nameOf(fact.ids.host!) : null,
        isDormant: isDormant(fact),

        at: fact.at,
        text: `${causeOf([fact], titleIn(world))!.text}${isRepeated(world, fact) ? ' again' : ''}`,
      };
    });
  const isTold = (warning: Warning) => (it: ActiveFault) =>
    warning.causes.some(({ id }) => id === it.because) && repeats(warning, it.fault.kind);

  const warnings = present.filter(
    (warning) => !isSideEffect(warning, present, world) && !faults.some(isTold(warning)),
  );
  const clusters = Object.values(world.clusters);
  const isWhole = ({ component, nodes }: Cluster) =>
    Number(component !== null && world.components[component].members.length === nodes.length);
  const linesOf = (some: Warning[], isRisk = false) =>
    some
      .map((it) => lineOf(it, words))
      .sort(worstFirst)
      .map(({ name, text, gist, detail }): Line => ({
        ...(gist && detail
          ? { title: `${capitalized(name)} ${gist}:`, detail: `${detail}.` }
          : { title: `${capitalized(name)} ${text}.`, detail: '' }),
        ...(isRisk && { risk: { result: `${name} ${gist ?? text}` } }),
      }));
  const risks = clusters
    .toSorted((a, b) => isWhole(a) - isWhole(b))
    .slice(0, MOST_CLUSTERS)
    .flatMap((it) =>
      nextLoss(world, it, isCalm).map((line) => ({ ...line, isOfSpare: holdsOnlyReplicas(world, it.id) })),
    );
  // The line of a failed drain also names the machines that stayed.
  const reasons = new Set(
    risks.flatMap(({ told }) => told.filter((it) => it.kind !== 'drainFailed').map(idOf)),
  );
  // "If NODE1 fails, the cluster will stop. NODE2 has no power." has told that fault.
  const explained = new Set(
    risks
      .flatMap(({ told }) =>
        told.flatMap((warning) =>
          faults.filter(
            (it) =>
              isTold(warning)(it) && !['siteLoss', 'siteLinkLoss', 'networkDown'].includes(it.fault.kind),
          ),
        ),
      )
      .map(({ because }) => because),
  );
  // One of several hosts without power would seem to be the only one.
  const dark = open.flatMap(({ id, powerless }) => (explained.has(id) ? [] : (powerless ?? [])));
  const unexplained = open
    .filter(({ id }) => !explained.has(id))
    .map((it) =>
      it.powerless && dark.length > 1 ? { ...it, title: `${listed(dark, 4)} still have no power.` } : it,
    );
  const isSite = ({ id }: Pick<Fact, 'id'>) =>
    ['siteLoss', 'siteLinkLoss'].includes(faultOf(factOf(world.history, id)!)!);
  const ofCopies = warnings.filter(({ kind }) => OF_COPIES.has(kind));
  const stale = ofCopies.filter(({ kind }) => kind !== 'pool');
  const behind = new Set(stale.flatMap((it) => (it.kind === 'replica' ? it.vms : [])));
  const all: Line[] = [
    ...clusters.flatMap((it) => (it.component === null ? stopped(world, it) : [])),
    ...linesOf(
      warnings.filter((it) => it.kind === 'cutOff' && it.isForced),
      true,
    ).map((it) => ({ ...it, risk: { ...it.risk!, isGrave: true as const } })),
    ...unexplained.filter((it) => (openRoots.has(it.id) && it.id === open[0].id) || isSite(it)),
    ...ofCopies.flatMap((it) =>
      it.kind === 'pool' && isAtLastCopy(it)
        ? linesOf([it], true).map((line) => ({
            ...line,
            risk: {
              result: line.risk!.result,
              isGrave: true as const,
              why: `the storage pool lacks current copies on ${namesOf(it.hosts, words)}`,
            },
          }))
        : [],
    ),
    ...withoutReplica(world, behind.size),
    ...withoutStandby(world),
    ...(stale.length > 0 ? risks.filter(({ loss, isOfSpare }) => loss && !isOfSpare) : []),
    ...linesOf(stale, true).map((it) =>
      stale.length > 1 && behind.size > 1
        ? { ...it, risk: { result: `the replicas of ${behind.size} machines are not current` } }
        : it,
    ),

    ...risks.filter(({ loss }) => loss?.why !== '' || !ofCopies.some(isAtLastCopy)),
    ...Object.values(world.arrays).flatMap(({ name, replication, down }) =>
      !down && replication?.interrupted && !faults.some(({ fault }) => fault.kind === 'siteLinkLoss')
        ? riskLine(`${name} cannot replicate to ${words.nameOf(replication.to)}`)
        : [],
    ),
    ...ofCopies.flatMap((it) =>
      it.kind === 'pool' && it.why === 'degraded' && faults.every(({ fault }) => fault.kind !== 'drivePulled')
        ? linesOf([it], true).map((line) => ({
            ...line,
            risk: {
              result: `${line.risk!.result} while ${namesOf(it.hosts, words)} ${it.hosts.length > 1 ? 'are' : 'is'} out of service`,
              isOfPool: true as const,
            },
          }))
        : [],
    ),
    ...linesOf(ofCopies),
    ...withoutSpareEsx(world),
    ...withoutPartner(world),
    ...withoutFailover(world, failures),
    ...busyInMaintenance(world),
    ...(risks.length === 0 ? crowded(world) : []),
    ...unexplained,
    ...[...byRoot].flatMap(([root, outages]) =>
      faults.some(
        ({ because, fault }) =>
          fault.kind === 'sitePowerLoss' ||
          factOf(world.history, because)?.data?.subject === factOf(world.history, root)?.data?.subject,
      )
        ? []
        : weakPointOf(world, outages),
    ),

    ...linesOf(warnings.filter((it) => !OF_COPIES.has(it.kind) && !reasons.has(idOf(it)))),
    ...linesOf(
      present.filter(
        (it) =>
          PASSING.has(it.kind) && !reasons.has(idOf(it)) && clusters.every(({ component }) => component),
      ),
    ),

    ...(risks.every(({ loss }) => !loss) && present.every(({ kind }) => kind !== 'evicted')
      ? evicted(world)
      : []),
    ...(isCalm && risks.length === 0 && present.length === 0 ? nearThreshold(world) : []),
  ];
  const next = risks.find(({ loss }) => loss);
  const worst = all.find(({ risk }) => risk?.isGrave) ?? all.find(({ risk }) => risk);

  const distinct = Map.groupBy(all, ({ title }) => title).values();

  return {
    unprotected: Array.from(distinct, ([{ title, detail }]) => ({ title, detail })),
    risk: worst?.risk ?? null,
    nextLoss: next?.loss ?? null,
    openFaults: Array.from(
      Map.groupBy([...open.filter(isSite), ...open], ({ state }) => state),
      ([state, [first]]) => ({
        state,

        isSite: isSite(first),
        isDormant: first.isDormant,
        isMinor: OF_PARTS.has(faultOf(factOf(world.history, first.id)!)),
        powerless: first.powerless,
        isOfNextLoss: next?.told.some(({ causes }) => causes.some(({ id }) => id === first.id)) ?? false,
        event: first.id,
        at: first.at,
        text: first.text,
      }),
    ),
  };
};
