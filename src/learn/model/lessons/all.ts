import type { LessonId } from '../course.ts';
import type { Lesson } from '../lesson.ts';
import { backupsThatSurvive } from './backups.ts';
import { checkpoints } from './checkpoints.ts';
import { aNewVirtualMachine, buildingACluster, maintenanceAndPatching } from './daily-work.ts';
import { votesThatAdapt } from './dynamic-quorum.ts';
import { readingEvents, theSameInPowerShell } from './events.ts';
import { guestClusters, quickAndLiveMigration, whatAFailoverCosts } from './failover.ts';
import { whatAClusterIs } from './first-steps.ts';
import { forcingQuorum } from './forcing-quorum.ts';
import { howManyNodesMayFail, oneDiskOneOwner, twoOfEverything } from './hardware.ts';
import { domainControllers, theWitness, whyQuorum } from './quorum.ts';
import { hyperVReplica } from './replica.ts';
import { drainAndUpdate, storageSpacesDirect } from './updating.ts';
import { comingFromVsphere } from './vsphere.ts';
import { fromBareHosts } from './bare-hosts.ts';
import { upgradingACluster } from './upgrading.ts';

export const LESSONS: Record<LessonId, Lesson> = {
  'what-a-failover-costs': whatAFailoverCosts,
  'quick-and-live-migration': quickAndLiveMigration,
  'why-quorum': whyQuorum,
  'the-witness': theWitness,
  'one-disk-one-owner': oneDiskOneOwner,
  'two-of-everything': twoOfEverything,
  'maintenance-and-patching': maintenanceAndPatching,
  'domain-controllers': domainControllers,
  'guest-clusters': guestClusters,
  'how-many-nodes-may-fail': howManyNodesMayFail,
  'a-new-virtual-machine': aNewVirtualMachine,
  'building-a-cluster': buildingACluster,
  'votes-that-adapt': votesThatAdapt,
  'what-a-cluster-is': whatAClusterIs,
  'drain-and-update': drainAndUpdate,
  'reading-events': readingEvents,
  'the-same-in-powershell': theSameInPowerShell,
  'forcing-quorum': forcingQuorum,
  checkpoints: checkpoints,
  'storage-spaces-direct': storageSpacesDirect,
  'coming-from-vsphere': comingFromVsphere,
  'hyper-v-replica': hyperVReplica,
  'from-bare-hosts': fromBareHosts,
  'upgrading-a-cluster': upgradingACluster,
  'backups-that-survive': backupsThatSurvive,
};
