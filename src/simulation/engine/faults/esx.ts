/** Which faults can happen to ESX. Those of hardware, networks and guests apply as they do to Hyper-V. */
import { FAULT_CATALOGUE, faultValues, isTarget, type Fault, type FaultKind } from '../../domain/faults.ts';
import type { Refusal } from '../../domain/refusals.ts';
import { esxObject } from '../hardware/esx-object.ts';
import { isPlugged } from '../hardware/network.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { refuseFault } from './fault-rule.ts';

const NO_CLUSTER_SERVICE = 'has no cluster service';
const NO_SIDES = 'is not part of a failover cluster. Cut the host off, or fail its adapter';

/** Completes "… does not apply to ESX01, which …". */
const INAPPLICABLE: Partial<Record<FaultKind, string>> = {
  clusterServiceKill: `runs VMware ESX and ${NO_CLUSTER_SERVICE}`,
  clusterServiceHang: `runs VMware ESX and ${NO_CLUSTER_SERVICE}`,
  heartbeatJitter: `runs VMware ESX and ${NO_CLUSTER_SERVICE}`,
  split: `runs VMware ESX and ${NO_SIDES}`,
  trunkLoss: `runs VMware ESX and ${NO_SIDES}`,
  mixedVersionJoin: 'runs VMware ESX instead of Windows Server',
  patchDrift: 'runs VMware ESX and gets no Windows updates',
  vmmsStop: 'runs VMware ESX and has no Virtual Machine Management service',
  resourceHang: 'is a virtual machine of VMware ESX and has no cluster resource',
  vmConfigCorrupt: 'is a virtual machine of VMware ESX and has no configuration resource',
  liveMigrationRefused: 'runs VMware ESX and moves virtual machines by VMotion',
  checkpointLeft: 'is a virtual machine of VMware ESX, whose snapshots are not simulated',
  reservationStolen: 'is a VMFS datastore: ESX locks files, and keeps no persistent reservation',
  dirtyVolume: 'is a VMFS datastore: it has a journal, and Chkdsk never runs on it',
};

const checkPair = (
  world: ReadWorld,
  fault: Extract<Fault, { kind: 'pairLoss' | 'routeLoss' }>,
): Refusal | null => {
  const [host, other] = [world.hosts[fault.host], world.hosts[fault.other]];
  if (host.id === other.id) return refuseFault('same-host', 'other', { host: host.name });
  const { label } = FAULT_CATALOGUE[fault.kind];
  if (host.esx?.virtualCenter !== other.esx?.virtualCenter) {
    const is = `exchanges no heartbeats with ${host.name}`;
    return refuseFault('not-for-esx', 'other', { what: `The fault "${label}"`, name: other.name, is });
  }
  if (fault.kind === 'pairLoss') return null;
  const unplugged = [host, other].find(({ id }) => !isPlugged(world, id, fault.network));
  const network = world.networks[fault.network].name;
  return unplugged ? refuseFault('no-such-adapter', 'network', { host: unplugged.name, network }) : null;
};

/**
 * Returns undefined to defer to the fault's own check. Faults that cut hosts apart are decided here, because their own
 * checks require cluster nodes.
 */
export const checkEsxFault = (world: ReadWorld, fault: Fault): Refusal | null | undefined => {
  const target = faultValues(fault)
    .flatMap(([name, field, value]) =>
      isTarget(field) ? [value].flat().map((id) => ({ name, it: esxObject(world, field.is, id) })) : [],
    )
    .find(({ it }) => it !== null);
  if (!target?.it) return undefined;
  const is = INAPPLICABLE[fault.kind];
  const what = `The fault "${FAULT_CATALOGUE[fault.kind].label}"`;
  if (is !== undefined) return refuseFault('not-for-esx', target.name, { what, name: target.it.name, is });
  if (fault.kind === 'pairLoss' || fault.kind === 'routeLoss') return checkPair(world, fault);
  return fault.kind === 'partition' ? null : undefined;
};
