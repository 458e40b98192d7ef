/** The lesson in which a learner meets each word of the glossary. */
import type { GlossaryTerm } from '../../simulation/domain/terms/glossary.ts';
import { COURSE, type LessonId } from './course.ts';

export const LESSON_TERMS: Record<LessonId, readonly GlossaryTerm[]> = {
  'what-a-failover-costs': ['failover', 'heartbeat', 'regroup', 'downtime', 'memoryLost'],
  'quick-and-live-migration': ['quickMigration', 'liveMigration', 'savedState'],
  'why-quorum': ['quorum', 'vote'],
  'the-witness': ['witnessDisk', 'fileShareWitness', 'quorumModel', 'arbitration'],
  'one-disk-one-owner': [
    'lun',
    'reservation',
    'ownerNode',
    'group',
    'resource',
    'sharedVolume',
    'coordinator',
  ],
  'two-of-everything': ['multipath', 'controller'],
  'maintenance-and-patching': ['pauseNode', 'evacuateNode', 'maintenanceMode'],
  'domain-controllers': ['antiAffinity'],
  'guest-clusters': ['guestCluster', 'activeNode', 'guestHeartbeat'],
  'how-many-nodes-may-fail': ['clusterReserve', 'overCommitted'],
  'a-new-virtual-machine': [],
  'from-bare-hosts': [],
  'upgrading-a-cluster': [],
  'building-a-cluster': ['validation'],
  'votes-that-adapt': ['dynamicQuorum'],
  'what-a-cluster-is': ['failoverCluster', 'node'],
  'drain-and-update': ['rollingUpdate', 'failback'],
  'reading-events': [],
  'the-same-in-powershell': [],
  'forcing-quorum': ['forceQuorum'],
  checkpoints: ['checkpoint', 'merge', 'pausedCritical'],
  'storage-spaces-direct': [],
  'coming-from-vsphere': [],
  'hyper-v-replica': [],
  'backups-that-survive': ['backup', 'backupStore', 'immutableBackup'],
};

const lessonOfTerm = (term: GlossaryTerm) => COURSE.find(({ id }) => LESSON_TERMS[id].includes(term));

export const GLOSSARY_LESSONS = { ofTerm: lessonOfTerm, vsphere: 'coming-from-vsphere' satisfies LessonId };
