/** The command that started a job, if it can be reconstructed from the job. */
import type { Job } from '../../simulation/domain/records/management.ts';
import type { ScriptAction } from './script-action.ts';

/** The API does not show `tipWork`. */
type JobFields = Pick<Job, 'kind' | 'vm' | 'group' | 'host' | 'target'> & Partial<Pick<Job, 'tipWork'>>;

/**
 * Returns null if the job has not kept all settings, such as checkpoint names, or if the command cannot apply to the
 * changed object, such as an evicted node.
 */
export const actionOfJob = ({ kind, vm, group, host, target, tipWork }: JobFields): ScriptAction | null => {
  switch (kind) {
    case 'implementTip':
    case 'dismissTip': {
      if (!tipWork) return null;
      const { kind: tip, ...source } = tipWork.finding;
      return { name: kind, args: { tip, vm: source.vm, host: source.host, array: source.array } };
    }
    case 'quickMigrate':
    case 'liveMigrate':
      return vm && target && { name: kind, args: { vm, to: target } };
    case 'startVm':
    case 'shutDownVm':
    case 'turnOffVm':
    case 'saveVm':
    case 'pauseVm':
    case 'resumeVm':
    case 'resetVm':
    case 'discardSavedState':
    case 'makeHighlyAvailable':
    case 'ejectDvd':
    case 'reconnectVm':
    case 'updateVmVersion':
    case 'removeHighAvailability':
      return vm && { name: kind, args: { vm } };
    case 'pauseNode':
    case 'resumeNode':
    case 'stopClusterService':
    case 'forceQuorum':
    case 'stopMaintenanceMode':
    case 'shutDownHost':
    case 'restartHost':
      return host && { name: kind, args: { host } };
    case 'moveGroup':
      return group && { name: kind, args: { group, to: target } };
    case 'offlineGroup':
    case 'onlineGroup':
      return group && { name: kind, args: { group } };
    default:
      return null;
  }
};
