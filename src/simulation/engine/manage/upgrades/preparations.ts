/** The preparations for a rolling upgrade: one table for the job, for upgrading by hand, and for their dialogs (R-2009). */
import { isRestore } from '../../../domain/backup/backup.ts';
import {
  PREPARATION_KINDS,
  type Preparation,
  type PreparationKind,
  type UpgradeSubject,
} from '../../../domain/hosts/preparations.ts';
import type { CauseId, ClusterId, LunId } from '../../../domain/ids.ts';
import { refusalText, type Refusal } from '../../../domain/refusals.ts';
import { reasonAndNext } from '../../../domain/refusals/refusal-info.ts';
import { listed } from '../../../domain/text/listed.ts';
import { nextVersion } from '../../../domain/versions/rolling-upgrade.ts';
import { checkClusterIsUp } from '../../checks/cluster-checks.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { poolOfCluster } from '../../hardware/pools.ts';
import { newerNodesOf } from '../../hardware/version.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkVolumesAreHealthy } from '../pools/health.ts';
import { refusalClause } from '../refusal-clause.ts';
import { checkHasNoRun, hostsOf, whyNoSpareVote, whyNotUp } from '../updates/readiness.ts';
import { neededBy, offeredIn } from '../updates/wsus.ts';
import { olderNodesOf, checkStrandsNone, vmsIn } from './checks.ts';

const MAX_NAMES = 4;

/** `clause` is the reason for an event, and `text` the reason with the next step. */
type Problem = { clause: string; text: string; refusal?: Refusal };

type Check = (world: ReadWorld, subject: UpgradeSubject, field: string) => CheckResult;

/** Unlike Cluster-Aware Updating, an upgrade tolerates no failed node. A node that is upgraded by hand is paused. */
const checkNodes: Check = (world, { cluster, host = null }, field) => {
  const stopped = checkClusterIsUp(world, cluster, field);
  if (stopped) return stopped;
  const obstacle = hostsOf(world, cluster)
    .map((it) => (it === host ? null : whyNotUp(world, it)))
    .find(Boolean);
  if (!obstacle) return null;
  return refuse('upgrade-blocked', field, { cluster: world.clusters[cluster].name, why: obstacle.why });
};

const checkVotes: Check = (world, { cluster }, field) => {
  const { name, component } = world.clusters[cluster];
  const obstacle = component === null ? { why: 'it is not running' } : whyNoSpareVote(world, cluster);
  return obstacle && refuse('upgrade-lacks-vote', field, { cluster: name, why: obstacle.why });
};

const checkBackups: Check = (world, { cluster }, field) => {
  const names = vmsIn(world, cluster).flatMap((id) => {
    const { name, backupWork } = world.vms[id];
    return backupWork && !isRestore(backupWork) ? name : [];
  });
  return names.length === 0
    ? null
    : refuse('upgrade-during-backup', field, { vms: listed(names, MAX_NAMES) });
};

/** Only the older nodes count, because Setup installs all updates (R-2001). */
const lackedUpdates = (world: ReadWorld, { cluster }: UpgradeSubject): Problem | null => {
  const { updates } = offeredIn(world);
  const names = olderNodesOf(world, cluster).flatMap((id) =>
    neededBy(world.hosts[id], updates).length > 0 ? world.hosts[id].name : [],
  );
  if (names.length === 0) return null;
  const reason = `${listed(names, MAX_NAMES)} ${names.length === 1 ? 'lacks' : 'lack'} the current updates`;
  return { clause: reason, text: `${reason}. Update the cluster before the upgrade.` };
};

const problemOf =
  (check: Check) =>
  (world: ReadWorld, subject: UpgradeSubject): Problem | null => {
    const refusal = check(world, subject, subject.host ? 'host' : 'cluster');
    return refusal && { refusal, clause: refusalClause(refusal), text: reasonAndNext(refusalText(refusal)) };
  };

/** `byHand` replaces `text` if one node is upgraded by hand. */
type Row = {
  text: string;
  byHand?: string;
  refuses: 'both' | 'job' | 'none';
  find: ReturnType<typeof problemOf>;
};

/** By hand, Windows Setup knows nothing of the other nodes and their virtual machines, so most problems only warn. */
const PREPARATIONS: Record<PreparationKind, Row> = {
  noUpdatingRun: {
    text: 'No updating run is in progress',
    refuses: 'both',
    find: problemOf((world, { cluster }, field) => checkHasNoRun(world, cluster, field)),
  },
  poolHealthy: {
    text: 'All volumes of the storage pool are healthy',
    refuses: 'both',
    find: problemOf((world, { cluster, host }, field) => checkVolumesAreHealthy(world, cluster, field, host)),
  },
  nodesUp: {
    text: 'All nodes are Up',
    byHand: 'All other nodes are Up',
    refuses: 'job',
    find: problemOf(checkNodes),
  },
  vmVersions: {
    text: 'The next version runs the configuration version of every virtual machine',
    refuses: 'job',
    find: problemOf((world, { cluster }, field) =>
      checkStrandsNone(world, vmsIn(world, cluster), nextVersion(world.clusters[cluster].os)!, field),
    ),
  },
  spareVote: {
    text: 'The cluster keeps quorum without one node',
    refuses: 'job',
    find: problemOf(checkVotes),
  },
  backupsFinished: { text: 'All backups have finished', refuses: 'job', find: problemOf(checkBackups) },
  updatesCurrent: {
    text: 'The nodes to upgrade have the current updates',
    refuses: 'none',
    find: lackedUpdates,
  },
};

/** When all nodes are upgraded, only the functional level is left, which closes the way back to the older version. */
const kindsFor = (world: ReadWorld, cluster: ClusterId): readonly PreparationKind[] => {
  const { os, updateRun, nodes } = world.clusters[cluster];
  if (!nextVersion(os) || updateRun?.upgrade) return [];
  if (newerNodesOf(world, cluster).length === nodes.length) return ['vmVersions'];
  return PREPARATION_KINDS.filter((kind) => kind !== 'poolHealthy' || poolOfCluster(world, cluster));
};

type Checked = Omit<Preparation, 'problem'> & { problem: Problem | null };

const checked = (world: ReadWorld, subject: UpgradeSubject): Checked[] => {
  const isJob = !subject.host && olderNodesOf(world, subject.cluster).length > 0;
  return kindsFor(world, subject.cluster).map((kind) => {
    const { text, byHand = text, refuses, find } = PREPARATIONS[kind];
    const isRequired = refuses === 'both' || (refuses === 'job' && isJob);
    return { kind, text: subject.host ? byHand : text, isRequired, problem: find(world, subject) };
  });
};

/** Returns the preparations for the next step of an upgrade. There are none while the job runs, or without a later version. */
export const preparationsOf = (world: ReadWorld, subject: UpgradeSubject): Preparation[] =>
  checked(world, subject).map((it) => ({ ...it, problem: it.problem?.text ?? null }));

export const checkPreparations = (world: ReadWorld, subject: UpgradeSubject): CheckResult =>
  checked(world, subject).find(({ isRequired, problem }) => isRequired && problem)?.problem?.refusal ?? null;

/** Logs a warning for each missing preparation, before the accepted action changes anything. Returns them for its reply. */
export const warnOfPreparations = (
  ctx: Ctx,
  subject: UpgradeSubject,
  cause: CauseId,
  only: readonly PreparationKind[] = PREPARATION_KINDS,
): { warnings?: string[] } => {
  const missing = checked(ctx.world, subject).flatMap(({ kind, problem }) =>
    problem && only.includes(kind) ? problem : [],
  );
  for (const { clause } of missing)
    ctx.emit('upgradeUnprepared', { cluster: subject.cluster }, { data: { reason: clause }, cause });
  return missing.length === 0 ? {} : { warnings: missing.map(({ text }) => text) };
};

/** Microsoft advises against creating or resizing storage in mixed mode (R-2010). Returns the warning for the reply. */
export const warnOfStorageChange = (
  ctx: Ctx,
  lun: LunId,
  change: 'created' | 'extended',
  cause: CauseId,
): { warnings?: string[] } => {
  const { cluster, name } = ctx.world.luns[lun];
  if (cluster === null || ctx.world.clusters[cluster].mixedSince === undefined) return {};
  ctx.emit('storageChangedInMixedMode', { lun, cluster }, { data: { change }, cause });
  const of = ctx.world.clusters[cluster].name;
  return {
    warnings: [`${name} was ${change} while ${of} is in mixed mode, which Microsoft advises against.`],
  };
};
