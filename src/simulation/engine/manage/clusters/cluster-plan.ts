/** What a new cluster needs: hosts that can be its nodes, a witness that they all reach, and their validation. */
import { DEFAULT_OS, hostOs, OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { HostId, LunId } from '../../../domain/ids.ts';
import { witnessKind } from '../../../domain/clusters/quorum.ts';
import { can as hasCapability } from '../../../domain/versions/versions.ts';
import type { ClusterPlan } from '../../../domain/records/failover-cluster.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import { sharePath } from '../../../domain/clusters/witness-share.ts';
import type { Args } from '../../../protocol/commands.ts';
import type { Answer, QueryArgs } from '../../../protocol/queries.ts';
import { hasRoute, isUnwired } from '../../cluster/membership/routes.ts';
import { arraysByFreeSpace, freeLunName, type NewLun } from '../../hardware/new-lun.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { validateDraft } from '../validation/draft.ts';
import { checkHasClustering, checkAuthenticated, checkHostUnclustered } from './add-node.ts';
import { checkNewLun, checkOwner, checkKnownLun } from '../../checks/lun-checks.ts';
import {
  checkInOrder,
  checkKnownHost,
  refuse,
  checkAtField,
  type CheckResult,
} from '../../checks/command-rule.ts';
import { checkFits, userOf, WITNESS_MIN_MB } from './quorum.ts';
import { checkVersionHas } from '../../checks/version-has.ts';

type Nodes = readonly HostId[];

const checkEach = (nodes: Nodes, check: (host: HostId) => CheckResult): CheckResult =>
  checkInOrder(...nodes.map((host) => () => check(host)));

/** The version of the new cluster. A host without a version in the datacenter file takes that of the others. */
export const newClusterOsOf = (world: ReadWorld, nodes: Nodes): ClusterOs =>
  nodes.map((host) => world.hosts[host].os).find((os) => os !== null) ?? DEFAULT_OS;

/** Checks that the hosts can be validated: they exist, are on, and belong to no cluster. */
export const checkBare = (world: ReadWorld, nodes: Nodes): CheckResult => {
  const known = nodes.filter((host) => Object.hasOwn(world.hosts, host));
  const max = VERSIONS[newClusterOsOf(world, known)].nodes;
  if (nodes.length === 0 || nodes.length > max || new Set(nodes).size < nodes.length)
    return refuse('nodes-miscounted', 'nodes', { most: max });
  return checkAtField(
    'nodes',
    checkEach(nodes, (host) => checkKnownHost(world, host, 'nodes') ?? checkHostUnclustered(world, host)),
  );
};

const runsOwnVersion = (world: ReadWorld, id: HostId, os: ClusterOs): ClusterOs =>
  hostOs(world.hosts[id], { os: world.hosts[id].os ?? os });

const checkAlike = (world: ReadWorld, nodes: Nodes): CheckResult => {
  const os = newClusterOsOf(world, nodes);
  const odd = nodes.find((host) => runsOwnVersion(world, host, os) !== os);
  if (odd === undefined) return null;
  const other = nodes.find((host) => runsOwnVersion(world, host, os) === os);
  return refuse('nodes-differ', 'nodes', {
    host: world.hosts[odd].name,
    os: OS_NAMES[runsOwnVersion(world, odd, os)],
    other: other === undefined ? 'the new cluster' : world.hosts[other].name,
  });
};

/** A single node needs a cluster network too, or its cluster service would stop at once. */
const checkReachable = (world: ReadWorld, id: HostId, nodes: Nodes): CheckResult => {
  const host = world.hosts[id].name;
  const hasLink = world.hosts[id].nics.some(
    ({ network, link }) => network !== null && link === 'up' && world.networks[network].role !== 0,
  );
  if (!hasLink && !isUnwired(world, id)) return refuse('no-cluster-network', 'nodes', { host });
  const unreachable = nodes.find((other) => other !== id && !hasRoute(world, id, other));
  return unreachable === undefined
    ? null
    : refuse('node-not-reached', 'nodes', { host, other: world.hosts[unreachable].name });
};

/** Checks the requirements that apply even if the administrator ignores the validation report. */
export const checkCanForm = (world: ReadWorld, nodes: Nodes): CheckResult =>
  checkAtField(
    'nodes',
    checkEach(
      nodes,
      (host) =>
        checkHasClustering(world, host, newClusterOsOf(world, nodes)) ??
        checkAuthenticated(world, host) ??
        checkReachable(world, host, nodes),
    ) ?? checkAlike(world, nodes),
  );

const checkSuitsNodes = (
  world: ReadWorld,
  nodes: Nodes,
  disk: { array: NewLun['array']; id?: LunId },
): CheckResult => {
  const { name: array, persistentReservations } = world.arrays[disk.array];
  return persistentReservations
    ? checkEach(nodes, (host) => checkOwner(world, { host }, disk))
    : refuse('array-without-reservations', 'lun', { array, cluster: 'the new cluster' });
};

const checkWitnessDisk = (world: ReadWorld, nodes: Nodes, id: LunId): CheckResult => {
  const { name: lun, sizeMB, array } = world.luns[id];
  if (sizeMB < WITNESS_MIN_MB) return refuse('lun-too-small', 'lun', { lun, sizeMB, least: WITNESS_MIN_MB });
  const owner = userOf(world, null, id);
  return owner === null
    ? checkSuitsNodes(world, nodes, { array, id })
    : refuse('lun-in-use', 'lun', { lun, owner });
};

const witnessDisks = (world: ReadWorld, nodes: Nodes): LunId[] =>
  Object.values(world.luns)
    .filter(({ id, cluster }) => cluster === null && checkWitnessDisk(world, nodes, id) === null)
    .sort((a, b) => a.sizeMB - b.sizeMB)
    .map(({ id }) => id);

/**
 * The size limit for choosing a witness automatically. Our choice: a larger LUN was probably made for something else,
 * so it must be named. On a bare array, the smallest is taken, as in Windows.
 */
const SMALL_LUN_MB = 2_048;

const smallDisk = (world: ReadWorld, nodes: Nodes): LunId | null =>
  witnessDisks(world, nodes).find(
    (lun) => world.luns[lun].sizeMB <= SMALL_LUN_MB || world.luns[lun].diskNumber,
  ) ?? null;

/** A new witness disk on the first array that can have it; null if none can. */
export const newWitness = (
  world: ReadWorld,
  { name, nodes }: Pick<ClusterPlan, 'name' | 'nodes'>,
): NewLun | null => {
  const lun = { name: freeLunName(world, `${name.slice(0, 48)} Witness`), sizeMB: WITNESS_MIN_MB };
  const array = arraysByFreeSpace(world)
    .filter((it) => !world.arrays[it].bare)
    .find(
      (it) =>
        (checkNewLun(world, { ...lun, array: it }, null) ?? checkSuitsNodes(world, nodes, { array: it })) ===
        null,
    );
  return array === undefined ? null : { ...lun, array };
};

export const needsNewLun = ({ model, lun }: ClusterPlan): boolean =>
  witnessKind(model) === 'disk' && lun === null;

export const checkHasWitness = (world: ReadWorld, plan: ClusterPlan): CheckResult => {
  const { nodes, lun } = plan;
  const design = { name: plan.name, os: newClusterOsOf(world, nodes) };
  if (plan.model === 'NCM')
    return checkVersionHas(design, 'cloudWitness', 'model', 'cloud witness') ?? checkFits(plan);
  if (lun !== null)
    return (
      checkFits(plan) ?? checkAtField('lun', checkKnownLun(world, lun) ?? checkWitnessDisk(world, nodes, lun))
    );
  // 'lun:0' is a placeholder for the LUN that will be created.
  return checkFits(needsNewLun(plan) && newWitness(world, plan) !== null ? { ...plan, lun: 'lun:0' } : plan);
};

type Choices = Pick<Args<'createCluster'>, 'name' | 'nodes' | 'model' | 'lun' | 'share'>;

/**
 * Chooses the quorum model as the Windows wizard does: an even number of nodes gets a witness disk if possible, an odd
 * number only with dynamic quorum.
 */
const modelFor = (world: ReadWorld, { name, nodes, lun, share }: Choices): ClusterPlan['model'] => {
  if (lun !== null) return 'NDM';
  if (share !== null) return 'NFSM';
  const isWanted = nodes.length % 2 === 0 || hasCapability(newClusterOsOf(world, nodes), 'dynamicQuorum');
  return isWanted && (smallDisk(world, nodes) ?? newWitness(world, { name, nodes })) !== null ? 'NDM' : 'NM';
};

export const clusterPlanOf = (world: ReadWorld, choices: Choices): ClusterPlan => {
  const { name, nodes, lun, share } = choices;
  const model = choices.model ?? modelFor(world, choices);
  const disk = lun ?? (witnessKind(model) === 'disk' ? smallDisk(world, nodes) : null);
  return { name, nodes: [...nodes], model, lun: disk, share: share && sharePath(share) };
};

export const validationOf = (world: ReadWorld, plan: ClusterPlan) =>
  validateDraft(world, plan, {
    os: newClusterOsOf(world, plan.nodes),
    witness: needsNewLun(plan) ? newWitness(world, plan) : null,
  });

export const proposeCluster = (
  world: ReadWorld,
  { nodes }: QueryArgs<'clusterProposal'>,
): Answer<'clusterProposal'> => {
  const refusal = checkBare(world, nodes);
  if (refusal) return refusal;
  const plan = clusterPlanOf(world, { name: 'New', nodes, model: null, lun: null, share: null });
  const created = smallDisk(world, nodes) === null ? newWitness(world, plan) : null;
  return {
    validation: validationOf(world, plan),
    model: plan.model,
    lun: plan.lun,
    luns: witnessDisks(world, nodes),
    newLunOn: created && world.arrays[created.array].name,
  };
};
