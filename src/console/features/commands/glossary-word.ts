/** Maps commands and faults whose titles a newcomer may not know to glossary entries. */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import type { ExplainedWord } from '../../ui/text/explained.tsx';

type Named = ActionForm['operation'] | NonNullable<ActionForm['fault']>;

const words: Partial<Record<Named, ExplainedWord>> = {
  forceQuorum: 'forceQuorum',
  changeQuorum: 'quorumModel',
  evictNode: 'evictNode',
  pauseNode: 'pauseNode',
  evacuateNode: 'evacuateNode',
  startMaintenanceMode: 'maintenanceMode',
  quickMigrate: 'quickMigration',
  liveMigrate: 'liveMigration',
  createCheckpoint: 'checkpoint',
  restoreCheckpoint: 'checkpoint',
  deleteCheckpoint: 'merge',
  resetVm: 'reset',
  configureResource: 'restartPolicy',
  blueScreen: 'stopError',
  virtualNetworkMissing: 'virtualNetwork',
  controllerFailover: 'controller',
  storagePathLoss: 'multipath',
};

export const glossaryWordOf = ({ operation, fault }: ActionForm): ExplainedWord | undefined =>
  words[fault ?? operation];
