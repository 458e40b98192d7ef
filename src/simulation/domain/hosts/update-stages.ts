/** The texts for the stages of a rolling update or upgrade. */
import type { ShownUpdateStage } from './updates.ts';

/** `word` is a status; `text` follows the name of the host. */
export const UPDATE_STAGES: Record<ShownUpdateStage, { word: string; text: string }> = {
  emptying: { word: 'Emptying', text: 'is being emptied for its updates' },
  installing: { word: 'Updating', text: 'is installing updates' },
  restarting: { word: 'Restarting', text: 'is restarting to finish its updates' },
  joining: { word: 'Joining', text: 'is rejoining the cluster after its updates' },
  checking: { word: 'Checking', text: 'is being checked after its updates' },
  draining: { word: 'Draining', text: 'is being drained for its upgrade' },
  upgrading: { word: 'Upgrading', text: 'is installing the next version of Windows Server' },
  rejoining: { word: 'Joining', text: 'is rejoining the cluster after its upgrade' },
  retrying: { word: 'Retrying', text: 'is back, and its update is about to be retried' },
  failingBack: { word: 'Failing back', text: 'is getting its roles back' },
  repairing: {
    word: 'Repairing',
    text: 'is back, and the update is waiting until the storage pool is repaired',
  },
};
