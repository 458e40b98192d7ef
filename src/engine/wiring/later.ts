/** What the worker loads after the first view: the rules of actions, and the rules that only an action sets off. */
import { resiliencyRules } from './resiliency-rules.ts';
import { nodeIsAdded } from '../cluster/membership/add-node.ts';
import { forcedForms } from '../cluster/quorum/force.ts';
import { deadlockFound, lookHangs } from '../cluster/resources/deadlock.ts';
import { evictNode } from '../cluster/membership/evict.ts';
import {
  liveBreaks,
  liveCopied,
  liveFollows,
  livePauses,
  liveSwitches,
  shellReady,
} from '../hyperv/live-migration.ts';
import { migrationFollows, migrationsStop } from '../hyperv/quick-migration.ts';
import { jobFollows, jobRefreshed, jobsStop } from '../vmm/job.ts';
import { commandRules } from './commands.ts';
import type { Later } from './core.ts';
import type { Rule } from '../kernel/context.ts';
import { backupRules } from '../manage/backup/rules.ts';
import { replicationRules } from '../manage/replication/follow.ts';
import { moveRules } from '../manage/moving/progress.ts';
import { creationBreaks, creationGoesOn } from '../manage/clusters/create-cluster.ts';
import { provisioningRules } from '../manage/provisioning/rules.ts';
import { evacuationEnds, evacuationGoesOn, evacuationMoves } from '../manage/hosts/evacuation.ts';
import { liveTriedAgain } from '../manage/machines/live-queue.ts';
import { volumeEmpties } from '../manage/storage/volume-maintenance.ts';
import { automaticRules } from '../manage/sites/automatic.ts';
import { roleRules } from '../manage/roles/rules.ts';
import { siteRules } from '../manage/sites/failover.ts';
import { updateGoesOn } from '../manage/updates/stages.ts';
import { tipGoesOn } from '../manage/pro/implement.ts';
import { tipsChecked } from '../manage/pro/orders.ts';
import { haRules } from '../manage/vmware/ha.ts';
import { vmotionRules } from '../manage/vmware/vmotion.ts';
import { takeFreeDisks } from '../manage/clusters/free-disks.ts';

/** By name, like those of the wiring. None of them is pending or hears an event before the first action. */
export const laterRules: Record<string, Rule> = {
  'cluster.forcedForms': forcedForms,
  'cluster.evictNode': evictNode,
  'cluster.nodeIsAdded': nodeIsAdded,
  'cluster.lookHangs': lookHangs,
  'cluster.deadlockFound': deadlockFound,
  'hyperv.shellReady': shellReady,
  'hyperv.liveCopied': liveCopied,
  'hyperv.livePauses': livePauses,
  'hyperv.liveSwitches': liveSwitches,
  'hyperv.liveBreaks': liveBreaks,
  'hyperv.liveFollows': liveFollows,
  'hyperv.migrationFollows': migrationFollows,
  'hyperv.migrationsStop': migrationsStop,
  'vmm.jobFollows': jobFollows,
  'vmm.jobsStop': jobsStop,
  'vmm.jobRefreshed': jobRefreshed,
  ...vmotionRules,
  ...haRules,
  ...moveRules,
  'vmm.takeFreeDisks': takeFreeDisks,
  ...roleRules,
  ...replicationRules,
  ...backupRules,
  'vmm.creationGoesOn': creationGoesOn,
  'vmm.creationBreaks': creationBreaks,
  ...provisioningRules,
  ...siteRules,
  ...resiliencyRules,
  ...automaticRules,
  'vmm.evacuationGoesOn': evacuationGoesOn,
  'vmm.evacuationMoves': evacuationMoves,
  'vmm.evacuationEnds': evacuationEnds,
  'vmm.liveTriedAgain': liveTriedAgain,
  'vmm.volumeEmpties': volumeEmpties,
  'vmm.updateGoesOn': updateGoesOn,
  'vmm.tipGoesOn': tipGoesOn,
  'vmm.tipsChecked': tipsChecked,
};

export const later: Later = { commands: commandRules, rules: laterRules };

/** For rules that only some datacenters need, and that are loaded with the first of those. */
export const addRules = (rules: Later['rules']): void => void Object.assign(laterRules, rules);
