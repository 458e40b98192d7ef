/** All commands. Each action is checked against the rules, and accepted or refused immediately (rule R-05). */
import { withGate } from '../checks/gates.ts';
import { checkFault, applyFault, heal } from '../faults/inject-and-heal.ts';
import { configureGroup, configureResource } from '../manage/clusters/configure.ts';
import { addNode } from '../manage/clusters/add-node.ts';
import { saveNote, writeNote } from '../manage/machines/connect.ts';
import { cancelJob } from './cancel-job.ts';
import { rebalanceLuns } from '../manage/storage/arrays.ts';
import { updateFirmware } from '../manage/storage/firmware.ts';
import { lunRules } from '../manage/storage/luns.ts';
import { backupActions } from '../manage/backup/rules.ts';
import { replicationActions } from '../manage/array-replication/actions.ts';
import { moveVm } from '../manage/moving/action.ts';
import { addDisk, removeDisk } from '../manage/machines/added-disks.ts';
import { convertDisk, expandDisk } from '../manage/machines/disks.ts';
import { configureMemory } from '../manage/machines/memory.ts';
import { lifecycleRules } from '../manage/machines/lifecycle.ts';
import { clearNode, evictNode } from '../manage/clusters/evict.ts';
import { moveGroup, offlineGroup, onlineGroup } from '../manage/clusters/groups.ts';
import { failOverApplication } from '../manage/clusters/guest-clusters.ts';
import { infrastructureCommands } from './infrastructure.ts';
import { siteActions } from '../manage/sites/actions.ts';
import { evacuateNode, startMaintenanceMode, stopMaintenanceMode } from '../manage/hosts/maintenance.ts';
import {
  nodeAction,
  restartHost,
  shutDownHost,
  startClusterService,
  startHost,
  stopClusterService,
} from '../manage/hosts/nodes.ts';
import { refuse, type CommandRule, type CommandRules } from '../checks/command-rule.ts';
import { changePowerPlan } from '../manage/hosts/power-plan.ts';
import { bringWitnessOnline, changeQuorum, forceQuorum } from '../manage/clusters/quorum.ts';
import { updateCluster } from '../manage/updates/update-cluster.ts';
import { proActions } from '../manage/pro/actions.ts';
import { serviceActions } from '../business/services/actions.ts';
import { changeCustomers } from '../business/customers/change.ts';
import { configureMoney } from '../business/figures/figures.ts';
import { setTargets, setProposal } from '../business/figures/targets.ts';
import { changeDriveLetter } from '../manage/storage/volumes.ts';
import { vmActions } from '../manage/machines/virtual-machines.ts';
import { provisioningActions } from '../manage/provisioning/actions.ts';
import { placementActions } from '../manage/placement/settings.ts';
import { configureRoles } from '../manage/roles/settings.ts';
import { checkEsxGate } from '../manage/vmware/gate.ts';
import { orVmotion, vmwareActions } from '../manage/vmware/actions.ts';
import { withPoolGate } from '../manage/pools/gate.ts';
import { poolActions } from '../manage/pools/actions.ts';
import { checkReplicaGate } from '../manage/replica/gate.ts';
import { replicaActions } from '../manage/replica/actions.ts';
import { upgradeHost } from '../manage/upgrades/upgrade-host.ts';
import { upgradeCluster } from '../manage/upgrades/upgrade-cluster.ts';
import { updateFunctionalLevel, updateStoragePool } from '../manage/upgrades/functional-level.ts';
import { setRunbook } from '../business/runbook.ts';
import { storeActions } from '../manage/backup/store-actions.ts';
import { recoveryActions } from '../manage/recovery/rules.ts';
import { checkDisasterGate } from '../manage/recovery/gate.ts';
import { strike } from '../manage/recovery/record.ts';
import { disastersIn, type ReadFault } from '../hardware/disasters.ts';
import { isDisaster } from '../../domain/faults/disaster-faults.ts';
import { FAULT_CATALOGUE } from '../../domain/faults.ts';

const injectFault: CommandRule<'injectFault'> = (ctx, { fault }) => {
  const refusal = checkFault(ctx.world, fault);
  if (refusal) return refusal;
  return {
    ok: true,
    value: { fault: (isDisaster(fault) ? strike : applyFault)(ctx, fault), at: ctx.world.now },
  };
};

const needsRecovery = ({ fault }: ReadFault) =>
  refuse('disaster-needs-recovery', 'fault', { fault: FAULT_CATALOGUE[fault.kind].label.toLowerCase() });

const healFault: CommandRule<'healFault'> = (ctx, { fault: id }) => {
  if (!Object.hasOwn(ctx.world.faults, id)) return refuse('unknown-fault', 'fault', { id });
  if (isDisaster(ctx.world.faults[id].fault)) return needsRecovery(ctx.world.faults[id]);
  heal(ctx, id);
  return { ok: true, value: { at: ctx.world.now } };
};

const healEverything: CommandRule<'healEverything'> = (ctx) => {
  const faults = Object.values(ctx.world.faults).flatMap(({ id, fault }) => (isDisaster(fault) ? [] : id));
  const [disaster] = disastersIn(ctx.world);
  if (faults.length === 0) return disaster ? needsRecovery(disaster) : refuse('nothing-to-heal', 'fault', {});
  // Repairing one fault may have ended another.
  for (const id of faults) if (Object.hasOwn(ctx.world.faults, id)) heal(ctx, id);
  return { ok: true, value: { at: ctx.world.now, healed: faults.length } };
};

/** One rule per command of the protocol. A missing one is a compile error. */
const rules: CommandRules = {
  ...vmActions,
  liveMigrate: orVmotion(vmActions.liveMigrate),
  ...vmwareActions,
  ...lifecycleRules,
  addDisk,
  removeDisk,
  convertDisk,
  expandDisk,
  ...provisioningActions,
  configureMemory,
  pauseNode: (ctx, { host }) => nodeAction(ctx, 'pauseNode', host),
  resumeNode: (ctx, { host, failback }) => nodeAction(ctx, 'resumeNode', host, failback),
  stopClusterService,
  startClusterService,
  startMaintenanceMode,
  stopMaintenanceMode,
  updateCluster,
  upgradeHost,
  upgradeCluster,
  updateFunctionalLevel,
  updateStoragePool,
  ...proActions,
  evacuateNode,
  addNode,
  evictNode,
  clearNode,
  restartHost,
  shutDownHost,
  startHost,
  changePowerPlan,
  ...placementActions,
  configureRoles,
  moveGroup,
  offlineGroup,
  onlineGroup,
  changeQuorum,
  bringWitnessOnline,
  configureGroup,
  configureResource,
  forceQuorum,
  ...infrastructureCommands,
  ...siteActions,
  failOverApplication,
  ...serviceActions,
  configureMoney,
  setTargets,
  setProposal,
  setRunbook,
  changeCustomers,
  changeDriveLetter,
  rebalanceLuns,
  updateFirmware,
  ...lunRules,
  ...poolActions,
  moveVm,
  ...replicationActions,
  ...backupActions,
  ...storeActions,
  ...recoveryActions,
  ...replicaActions,
  writeNote,
  saveNote,
  injectFault,
  healFault,
  healEverything,
  cancelJob,
};

export const commandRules = withGate(
  checkDisasterGate,
  withGate(checkEsxGate, withPoolGate(withGate(checkReplicaGate, rules))),
);
