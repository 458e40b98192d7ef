/** Evaluates each node as the target of a migration of one or more machines. */
import type { GroupId, HostId, VmId } from '../../../../simulation/domain/ids.ts';
import { vmMemoryMB } from '../../../../simulation/domain/hosts/memory.ts';
import type { HostRating } from '../../../../simulation/domain/load/placement.ts';
import type { Migration, Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { refusalText, type Refusal } from '../../../../simulation/domain/refusals.ts';
import type { MigrationMethod } from '../details/phases.ts';

type Predicted = Migration['predicted'];
/** The API's answer about migrating one machine to one node. */
export type TargetAnswer = {
  host: HostId;
  refusal: Refusal | null;
  predicted: Predicted | null;
  along: readonly CoMigratedVm[];
  /** The groups on that node that share an anti-affinity class with the machine. */
  rivals: readonly GroupId[];
  processorsFit: boolean;
  doubt?: string | null;
  /** Why the machine would not run there or be unreachable, although the cluster would move it. */
  unfit?: string | null;
  /** The refusal and forecast for a live migration. */
  live: Pick<TargetAnswer, 'refusal' | 'predicted'> & { busy: HostId | null };
};
/** A machine that moves along because it shares a LUN with a migrating one. */
export type CoMigratedVm = { vm: VmId; awayMs: number };

type Able = { vm: VmId; predicted: Predicted; along: readonly CoMigratedVm[] };
type Refused = { vm: VmId; why: string };
export type TargetChoice = {
  host: HostId;
  able: Able[];
  refused: Refused[];
  /** The machines that move along although they were not selected. */
  along: CoMigratedVm[];
  /** The groups on this node that share an anti-affinity class with a migrating machine. */
  rivals: GroupId[];
  /** The migrating machines that share an anti-affinity class with each other. */
  meeting: VmId[];
  /** The machines whose saved state this node's processors cannot restore, so that they move back. */
  unfit: VmId[];
  /** The engine's assumptions about this node's processors. */
  doubts: string[];
  /** A host that takes part in a live migration that must finish first. */
  busy: HostId | null;
  /** Null if the host does not respond, although its cluster has not removed it yet. */
  freeMB: number | null;
  /** The memory that the moving machines need on this node. */
  neededMB: number;
  /** The rating for all machines together. Absent for a part of a plan that spreads them. */
  rating?: HostRating;
};

type Machine = Pick<Vm, 'id' | 'ramMB'>;
/** A machine to migrate, with the anti-affinity classes of its group. */
type Mover = Machine & { antiAffinity?: readonly string[] };

/** Returns the machines that share an anti-affinity class with another of `movers`. */
const meeting = (movers: readonly Mover[]): VmId[] => {
  const classCounts = new Map<string, number>();
  for (const name of movers.flatMap(({ antiAffinity = [] }) => antiAffinity))
    classCounts.set(name, (classCounts.get(name) ?? 0) + 1);
  const meets = ({ antiAffinity = [] }: Mover) => antiAffinity.some((name) => classCounts.get(name)! > 1);
  return movers.filter(meets).map(({ id }) => id);
};

type Answer = Pick<
  TargetAnswer,
  'refusal' | 'predicted' | 'along' | 'rivals' | 'processorsFit' | 'doubt' | 'unfit'
> & {
  busy?: HostId | null;
};

const whyNot = (answer: Answer | undefined): string => {
  if (answer?.unfit) return `${answer.unfit}.`;
  return answer?.refusal
    ? refusalText(answer.refusal).reason
    : 'This host is not in the cluster of the virtual machine.';
};

/**
 * Picks the answer for a method. Nothing moves along in a live migration, which is refused for machines that share a
 * group.
 */
const answerOf = (target: TargetAnswer | undefined, kind: MigrationMethod): Answer | undefined =>
  target && kind === 'live' ? { ...target, ...target.live, along: [] } : target;

const choiceOf = (
  host: HostId,
  vms: readonly Mover[],
  targets: readonly (readonly TargetAnswer[])[],
  freeMB: number | null,
  all: readonly Machine[],
  kind: MigrationMethod,
): TargetChoice => {
  const able: Able[] = [];
  const refused: Refused[] = [];
  const along = new Map<VmId, CoMigratedVm>();
  const moves = new Set<VmId>();
  const rivals = new Set<GroupId>();
  const unfit: VmId[] = [];
  const doubts = new Set<string>();
  let busy: HostId | null = null;
  vms.forEach((vm, i) => {
    const target = answerOf(
      targets[i].find((one) => one.host === host),
      kind,
    );
    if (target?.predicted && !target.unfit) {
      able.push({ vm: vm.id, predicted: target.predicted, along: target.along });
      moves.add(vm.id);
      busy ??= target.busy ?? null;
      for (const rival of target.rivals) rivals.add(rival);
      if (!target.processorsFit) unfit.push(vm.id);
      if (target.doubt) doubts.add(target.doubt);
      for (const other of target.along)
        if (!vms.some(({ id }) => id === other.vm)) along.set(other.vm, other);
    } else refused.push({ vm: vm.id, why: whyNot(target) });
  });
  const neededMB = all
    .filter(({ id }) => moves.has(id) || along.has(id))
    .reduce((sum, { ramMB }) => sum + vmMemoryMB(ramMB), 0);
  return {
    host,
    able,
    refused,
    along: [...along.values()],
    rivals: [...rivals],
    meeting: meeting(vms.filter(({ id }) => moves.has(id))),
    unfit,
    doubts: [...doubts],
    busy,
    freeMB,
    neededMB,
  };
};

/** Returns a choice for every node that any answer names. `targets[i]` holds the API's answers about `vms[i]`. */
export const targetChoicesOf = (
  vms: readonly Mover[],
  targets: readonly (readonly TargetAnswer[])[],
  freeMB: (host: HostId) => number | null,
  all: readonly Machine[] = vms,
  kind: MigrationMethod = 'quick',
): TargetChoice[] => {
  const hosts = new Set(targets.flatMap((answer) => answer.map(({ host }) => host)));
  return [...hosts].map((host) => choiceOf(host, vms, targets, freeMB(host), all, kind));
};

/** Returns the machines that need their own action. One that moves along with an earlier one does not. */
export const vmsNeedingAction = ({ able }: TargetChoice): VmId[] =>
  able
    .filter(({ vm }, i) => !able.slice(0, i).some(({ along }) => along.some((other) => other.vm === vm)))
    .map(({ vm }) => vm);

export const takesAny = ({ able }: TargetChoice): boolean => able.length > 0;

/** Explains why a node takes none of the machines. A reason that they all share is given once. */
export const refusedTargetText = ({ refused }: TargetChoice): string => {
  const reasons = [...new Set(refused.map(({ why }) => why))];
  return reasons.length === 1
    ? reasons[0]
    : `None of the ${refused.length} virtual machines can be migrated to this node. ${reasons[0]}`;
};

/** Returns why nothing can migrate to the chosen node, or null. The node may have changed since it was chosen. */
export const targetObstacleOf = (
  choices: readonly TargetChoice[],
  chosen: { id: HostId; name: string } | null,
): string | null => {
  if (chosen === null) return 'No node is currently available as a target.';
  const choice = choices.find(({ host }) => host === chosen.id);
  if (choice && choice.able.length > 0) return null;
  const why = choice ? refusedTargetText(choice) : `${chosen.name} is not a node of the same cluster.`;
  return choices.some(takesAny) ? `${why} Choose another node.` : why;
};
