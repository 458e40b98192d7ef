/**
 * The icon, phrase and synonyms of each command and fault. The phrase names the action with its objects, on its button
 * and in the search: `{field}` is the object in that field, and a part in brackets is omitted while its field is empty.
 * Synonyms are terms that users know from other products. If two actions share a synonym, the one that the contract
 * lists first wins.
 */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import type { CommandName } from '../../api-hooks/run-action.tsx';
import { FAULT_FORM_LABELS } from '../../../simulation/domain/faults/form-labels.ts';
import { PROVISIONING_VOCABULARY } from './provisioning-vocabulary.ts';
import type { IconName } from '../../ui/controls/icons.tsx';
import { INFRASTRUCTURE_VOCABULARY } from './infrastructure-vocabulary.ts';
import { LIFECYCLE_VOCABULARY } from './lifecycle-vocabulary.ts';
import { DATA_PROTECTION_VOCABULARY } from './data-protection-vocabulary.ts';
import { STORAGE_VOCABULARY } from './storage-vocabulary.ts';
import { VMWARE_VOCABULARY } from './vmware-vocabulary.ts';
import { REPLICA_VOCABULARY } from './replica-vocabulary.ts';

type VocabularyEntry = readonly [phrase: string, synonyms: string];
type Row = readonly [icon: IconName, ...VocabularyEntry];

const COMMANDS: Partial<Record<string, Row>> & Record<Exclude<CommandName, 'injectFault'>, Row> = {
  migrate: [
    'migrate',
    'Migrate {vm}[ to {to}]',
    'move, migrate, migration, relocate, fail over vm, failover vm',
  ],
  quickMigrate: ['migrate', 'Quick migrate {vm}[ to {to}]', 'quick migration'],
  liveMigrate: ['migrate', 'Live migrate {vm}[ to {to}]', 'live migration, vmotion, xenmotion'],
  startVm: ['play', 'Start {vm}', 'start, boot, power on, turn on'],
  shutDownVm: ['power', 'Shut down {vm}', 'shut down, shutdown, stop, halt'],
  turnOffVm: ['stop', 'Turn off {vm}', 'turn off, power off, poweroff, force stop, kill vm'],
  saveVm: ['saved', 'Save the state of {vm}', 'save, save state, suspend, hibernate'],
  pauseVm: ['pause', 'Pause {vm}', 'pause'],
  resumeVm: ['play', 'Resume {vm}', 'resume, unpause'],
  discardSavedState: ['remove', 'Discard the saved state of {vm}', 'delete saved state'],
  createCheckpoint: [
    'camera',
    'Create a checkpoint of {vm}',
    'checkpoint, snapshot, take snapshot, create snapshot',
  ],
  restoreCheckpoint: [
    'rewind',
    'Restore a checkpoint of {vm}',
    'revert, roll back, rollback, apply snapshot, restore snapshot',
  ],
  deleteCheckpoint: ['remove', 'Remove a checkpoint of {vm}', 'delete snapshot, merge, consolidate, avhd'],
  addDisk: ['add', 'Add a disk to {vm}', 'add disk, new disk, attach vhd, vmdk'],
  removeDisk: ['remove', 'Remove a disk from {vm}', 'remove disk, delete disk, detach vhd'],
  convertDisk: ['lun', 'Convert a disk of {vm}', 'thin, thick, fixed vhd, inflate'],
  expandDisk: ['lun', 'Expand a disk of {vm}', 'grow disk, resize disk, extend vhd'],
  ...PROVISIONING_VOCABULARY,
  configureMemory: [
    'settings',
    'Change the memory of {vm}',
    'memory, ram, add memory, increase memory, dynamic memory, balloon',
  ],
  resetVm: ['refresh', 'Reset {vm}', 'reset, reboot vm, restart vm'],
  ...LIFECYCLE_VOCABULARY,
  pauseNode: ['pause', 'Pause {host}', 'cordon'],
  resumeNode: ['play', 'Resume {host}', 'uncordon, unpause node'],
  stopClusterService: ['stop', 'Stop the cluster service on {host}', 'stop clussvc'],
  startClusterService: ['play', 'Start the cluster service on {host}', 'start clussvc, rejoin'],
  addNode: ['add', 'Add {host}[ to {cluster}]', 'join cluster, scale out'],
  clearNode: ['remove', 'Clear the cluster configuration of {host}', 'clean up, evicted node'],
  evictNode: ['remove', 'Evict {host}', 'remove node, delete node, decommission'],
  startMaintenanceMode: [
    'settings',
    'Start maintenance mode on {host}',
    'maintenance, maintenance mode, enter maintenance, patch window',
  ],
  evacuateNode: ['migrate', 'Evacuate {host}', 'drain, drain roles, empty node, move all vms off, patch'],
  updateCluster: ['refresh', 'Update {cluster}', 'rolling update, install updates, wsus, patch cluster, cau'],
  upgradeHost: ['refresh', 'Upgrade Windows on {host}', 'in-place upgrade, setup, next version'],
  upgradeCluster: [
    'refresh',
    'Upgrade {cluster}',
    'rolling upgrade, next version, end of support, mixed mode',
  ],
  updateFunctionalLevel: [
    'cluster',
    'Update the functional level of {cluster}',
    'end mixed mode, raise level',
  ],
  updateStoragePool: ['array', 'Update the storage pool of {cluster}', 'pool version'],
  implementTip: ['hint', 'Implement a PRO tip', 'apply recommendation, optimize, drs'],
  dismissTip: ['hint', 'Dismiss a PRO tip', 'ignore recommendation'],
  configurePro: ['settings', 'Change the PRO settings of {cluster}', 'dynamic optimization, automatic tips'],
  stopMaintenanceMode: [
    'settings',
    'Stop maintenance mode on {host}',
    'exit maintenance, end maintenance, leave maintenance',
  ],
  shutDownHost: ['power', 'Shut down {host}', 'shutdown, stop, power off, turn off'],
  startHost: ['play', 'Start {host}', 'start, boot, power on, turn on, wake'],
  restartHost: ['refresh', 'Restart {host}', 'reboot, restart, power cycle'],
  changePowerPlan: ['settings', 'Change the power plan of {host}', 'energy, core parking, watts'],
  configurePlacement: [
    'settings',
    'Change the placement settings',
    'placement goal, star ratings, weights, resource maximization, intelligent placement',
  ],
  configureHostReserves: [
    'settings',
    'Change the reserves of {host}',
    'host reserves, cpu reserve, memory reserve',
  ],
  configureRoles: [
    'settings',
    'Change the migration and balancing settings of {cluster}',
    'simultaneous migrations, compression, load balancing, node fairness, enforced anti-affinity',
  ],
  configureClusterReserve: [
    'settings',
    'Change the cluster reserve of {cluster}',
    'cluster reserve, slots, admission control, failover capacity',
  ],
  moveGroup: ['migrate', 'Move the group {group}[ to {to}]', 'move group, move role, change owner'],
  offlineGroup: ['stop', 'Take {group} offline', 'offline, stop role, stop group'],
  onlineGroup: ['play', 'Bring {group} online', 'online, start role, start group'],
  changeQuorum: [
    'settings',
    'Change the quorum of {cluster}',
    'quorum, change witness, majority, votes, tiebreaker, cloud witness, node weight, preferred site',
  ],
  bringWitnessOnline: ['play', 'Bring the witness of {cluster} online', 'start witness'],
  ...INFRASTRUCTURE_VOCABULARY,
  failOverSite: [
    'migrate',
    'Fail over {site}[ to {to}]',
    'site failover, disaster recovery, site failback, second site',
  ],
  addSite: [
    'add',
    'Add a second site to {cluster}',
    'new site, stretch cluster, multi-site, disaster recovery site',
  ],
  updateSiteAddresses: ['network', 'Update addresses and DNS in {site}', 'readdress, dns records, ttl'],
  configureGroup: [
    'settings',
    'Change the failover settings of {group}',
    'failback, preferred owners, anti-affinity, auto start, priority, start order, protected network',
  ],
  configureResource: [
    'settings',
    'Change the policies of {resource}',
    'possible owners, restart policy, health check, looksalive, isalive',
  ],
  failOverApplication: [
    'migrate',
    'Fail over {guestCluster}[ to {to}]',
    'failover, switchover, guest cluster',
  ],
  addService: ['add', 'Add the service', 'new service, users, dependency'],
  changeService: ['settings', 'Change the service', 'edit service, users, dependency'],
  removeService: ['remove', 'Remove the service', 'delete service'],
  changeCustomers: ['user', 'Change the number of customers', 'growth, slider, capacity, more load'],
  configureMoney: ['chart', 'Change the cost figures', 'money, prices, currency, employees, sales'],
  setTargets: ['chart', 'Change the targets', 'RTO, RPO, recovery objectives, already owned'],
  setProposal: ['chart', 'Change the proposal', 'summary, author, unit prices'],
  setRunbook: ['chart', 'Change the runbook', 'own steps, owners, phone numbers'],
  changeDriveLetter: ['lun', 'Change the drive letter of {lun}', 'mount point, guid path'],
  updateFirmware: ['array', 'Update the firmware of {array}', 'controller firmware, flash'],
  rebalanceLuns: ['array', 'Rebalance the LUNs of {array}', 'redistribute, preferred controller'],
  ...VMWARE_VOCABULARY,
  ...STORAGE_VOCABULARY,
  ...DATA_PROTECTION_VOCABULARY,
  writeNote: ['screen', 'Write the note in {vm}', 'type, text, notepad'],
  saveNote: ['screen', 'Save the note in {vm}', 'text, notepad'],
  ...REPLICA_VOCABULARY,
  forceQuorum: [
    'warning',
    'Force quorum on {host}',
    'fixquorum, forcequorum, force cluster start, disaster recovery',
  ],
  healFault: ['heart', 'Heal {fault}', 'heal, repair, fix'],
  healEverything: ['heart', 'Heal everything', 'heal all, repair all, fix all, clear faults'],
  cancelJob: ['stop', 'Cancel {job}', 'abort, stop task'],
  'orderTransport:pause': ['pause', 'Pause the clock', 'stop time'],
  'orderTransport:play': ['play', 'Start the clock', 'play, resume simulation'],
  'orderTransport:speed': ['clock', 'Change the speed', 'speed, faster, slower'],
  'orderTransport:step': ['step', 'Step to the next event', 'step'],
  'orderTransport:advance': ['clock', 'Advance the clock', 'skip, fast forward, jump ahead, wait'],
  openDatacenter: ['folder', 'Open datacenter', 'paste json, seed'],
  startAgain: ['refresh', 'Start over', 'start again, reset lab, reset datacenter'],
};

export const vocabularyOf = ({ id, fault, title }: ActionForm) => {
  const ofFault = fault && FAULT_FORM_LABELS[fault];
  const [icon, phrase, synonyms]: Row = ofFault
    ? ['bolt', ofFault.phrase, ofFault.synonyms]
    : (COMMANDS[id] ?? ['settings', title, '']);
  return { icon, phrase, synonyms };
};

/** Fills in the phrase with the names in the fields: "Evacuate HVNODE02". Returns null while a required name is missing. */
export const actionPhraseOf = (form: ActionForm, nameIn: (field: string) => string): string | null => {
  const FIELD = /\{(\w+)\}/g;
  const isComplete = (text: string) => [...text.matchAll(FIELD)].every(([, field]) => nameIn(field) !== '');
  const phrase = vocabularyOf(form).phrase.replace(/\[(.*)\]/, (_, part: string) =>
    isComplete(part) ? part : '',
  );
  return isComplete(phrase) ? phrase.replaceAll(FIELD, (_, field: string) => nameIn(field)) : null;
};
