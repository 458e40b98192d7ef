/** The actions whose purpose is to change how a datacenter is set up. The others operate it. */
import type { ActionName } from '../actions.ts';

// prettier-ignore
const CHANGES_SETUP: ReadonlySet<string> = new Set<ActionName>([
  'addDisk', 'removeDisk', 'convertDisk', 'expandDisk', 'createVm', 'cloneVm', 'deployVm', 'storeVm',
  'createTemplate', 'createHardwareProfile', 'createGuestProfile', 'removeLibraryItem', 'configureMemory',
  'configureVm', 'ejectDvd', 'reconnectVm', 'updateVmVersion', 'makeHighlyAvailable',
  'removeHighAvailability', 'deleteVm', 'addNode', 'evictNode', 'updateCluster', 'changePowerPlan',
  'configurePlacement', 'configureHostReserves', 'configureClusterReserve', 'configureRoles', 'configurePro',
  'changeQuorum', 'configureGroup', 'configureResource', 'addService', 'changeService', 'removeService',
  'configureMoney', 'setTargets', 'setProposal', 'setRunbook', 'changeCustomers', 'changeDriveLetter', 'addVirtualCenter',
  'enterCredentials', 'convertVm', 'createLun', 'extendLun', 'presentLun', 'deleteLun', 'moveVm', 'addDrive',
  'configureReplication', 'addReplicaBroker', 'configureReplicaServer', 'enableReplication',
  'startInitialReplication', 'configureVmReplication', 'removeVmReplication', 'deleteOtherCopy',
  'reverseVmReplication', 'configureHeartbeat', 'changeNetworkRole', 'createCluster', 'createGuestCluster',
  'addHost', 'addHostAdapter', 'removeHost', 'createHostGroup', 'renameHostGroup', 'deleteHostGroup',
  'moveHost', 'moveCluster', 'installFeatures', 'createVirtualSwitch', 'startIscsiService', 'claimIscsiDisks',
  'connectIscsi', 'prepareDisk', 'addSite', 'upgradeHost', 'upgradeCluster', 'updateFunctionalLevel',
  'updateStoragePool', 'setComputerPermission', 'prestageComputer',
]);

export const changesSetup = (name: ActionName): boolean => CHANGES_SETUP.has(name);
