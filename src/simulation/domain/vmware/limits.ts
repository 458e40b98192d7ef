/**
 * Which actions the console has for ESX, for the engine and for the menus alike. An action that is not listed is
 * refused, so that a new one is never applied to ESX by accident.
 */
import type { ActionName } from '../actions.ts';
import { jobLabel, hasJob } from '../actions/job-labels.ts';
import type { Refusal, RefusalCode } from '../refusals.ts';
import type { EsxSettings } from './esx.ts';

/** `credentials`: the action copies files, for which VMM logs on to the host itself. */
type Verdict = 'works' | 'credentials' | RefusalCode;
type Verdicts = Partial<Record<ActionName, Verdict>>;

const all = (verdict: Verdict, ...names: ActionName[]): Verdicts =>
  Object.fromEntries(names.map((name) => [name, verdict]));

const ANYWHERE = all('works', 'implementTip', 'dismissTip', 'vmotion', 'liveMigrate', 'convertVm');

const VERDICTS: Record<'vm' | 'host' | 'lun', Verdicts> = {
  vm: {
    ...ANYWHERE,
    ...all('works', 'startVm', 'shutDownVm', 'turnOffVm', 'saveVm', 'pauseVm', 'resumeVm', 'resetVm'),
    ...all('works', 'discardSavedState', 'createCheckpoint', 'restoreCheckpoint', 'deleteCheckpoint'),
    ...all('works', 'configureVm', 'configureMemory', 'reconnectVm', 'deleteVm', 'failOverApplication'),
    ...all(
      'works',
      'addService',
      'changeService',
      'configureMoney',
      'setTargets',
      'setProposal',
      'setRunbook',
      'writeNote',
      'saveNote',
    ),
    ...all('works', 'addBackupStore', 'changeBackupStore', 'restoreMachines', 'installAnew'),
    ...all('credentials', 'storeVm', 'createTemplate', 'cloneVm', 'convertVm'),
    ...all('in-virtual-center', 'makeHighlyAvailable', 'removeHighAvailability', 'moveVm'),
    ...all('in-virtual-center', 'addDisk', 'removeDisk', 'convertDisk', 'expandDisk'),
    quickMigrate: 'esx-uses-vmotion',
  },
  host: {
    ...ANYWHERE,
    ...all('works', 'shutDownHost', 'restartHost', 'startHost', 'moveHost', 'addHost', 'removeHost'),
    ...all('works', 'configureHostReserves', 'enterCredentials'),
    ...all('credentials', 'createVm', 'cloneVm', 'deployVm'),
    ...all('in-virtual-center', 'startMaintenanceMode', 'stopMaintenanceMode', 'evacuateNode'),
    ...all('in-virtual-center', 'createLun', 'presentLun', 'createCluster', 'addNode', 'addHostAdapter'),
  },
  lun: {
    ...all('works', 'extendLun', 'createVm', 'cloneVm', 'deployVm'),
    ...all('in-virtual-center', 'presentLun', 'deleteLun'),
  },
};

/** `host`: the host itself, or that of a virtual machine. */
export type EsxObject = {
  kind: keyof typeof VERDICTS;
  name: string;
  host?: { name: string; esx: Readonly<EsxSettings> | null } | undefined;
};

const WHAT = {
  vm: 'is a virtual machine of VMware ESX',
  host: 'runs VMware ESX',
  lun: 'is a VMFS datastore',
};

export const limitedRefusal = (host: string, field: string): Refusal => ({
  ok: false,
  because: 'host-is-limited',
  field,
  facts: { host },
});

/**
 * Returns why an action cannot take an ESX host, virtual machine or datastore in `field`; null if ESX does not rule it
 * out.
 */
export const checkEsxLimits = (
  action: ActionName,
  field: string,
  { kind, name, host }: EsxObject,
): Refusal | null => {
  const verdict = VERDICTS[kind][action] ?? 'not-for-esx';
  if (verdict === 'works') return null;
  if (verdict === 'credentials')
    return host?.esx?.credentials === false ? limitedRefusal(host.name, field) : null;
  const facts = {
    name,
    is: WHAT[kind],
    what: hasJob(action) ? `The action "${jobLabel(action)}"` : 'This action',
  };
  return { ok: false, because: verdict, field, facts };
};
