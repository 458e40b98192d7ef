/** Moves the setup of an import between VMware and Hyper-V. Its hosts are simulated with Hyper-V on both. */
import type { EvidenceTopic, ImportEvidence } from '../../domain/import/evidence.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { businessFor } from '../../domain/setup/business-for.ts';
import { followNames } from '../../scenario/references.ts';
import { hasImportedHosts } from '../../domain/import/findings.ts';

const OF_HA = new Set<EvidenceTopic>(['ha-off', 'monitoring-off']);
const OF_VMWARE = new Set<EvidenceTopic>(['vmware', 'admission-off', ...OF_HA]);

export const isOfVmware = ({ topic, product }: ImportEvidence): boolean =>
  OF_VMWARE.has(topic) || product?.split(' ')[0] === 'ESXi';

export const isOnVmware = ({ evidence = [] }: Pick<Scenario, 'evidence'>): boolean =>
  evidence.some(({ topic }) => topic === 'vmware');

/** No export marks the appliance, so its name decides. */
const VCENTER = /^(.*[-_])?(vcsa|vcenter)[-_]?\d*$/i;

/** The machines that only VMware needs. A datacenter that has no others keeps them. */
export const vCentersIn = (setup: Scenario): string[] => {
  const names = isOnVmware(setup) ? setup.vms.flatMap(({ name }) => (VCENTER.test(name) ? name : [])) : [];
  return names.length < setup.vms.length ? names : [];
};

export const withoutMachines = (setup: Scenario, names: readonly string[]): Scenario => {
  if (names.length === 0) return setup;
  const rest = structuredClone({ ...setup, vms: setup.vms.filter(({ name }) => !names.includes(name)) });
  Object.assign(rest, businessFor(rest, rest));
  followNames(rest, 'vm', new Map(names.map((name) => [name, null])));
  return rest;
};

export const movedToHyperV = (setup: Scenario): Scenario => {
  const rest = withoutMachines(setup, vCentersIn(setup));
  // Even an empty list would mark a design of Plan as an import.
  return { ...rest, evidence: rest.assumptions && rest.evidence?.filter((it) => !isOfVmware(it)) };
};

/** The shortest interval of vSphere Replication without a further subscription. */
export const VSPHERE_REPLICATION_SECONDS = 300;

/** VMware HA is turned on. A host that `today` lacks has one socket, because VMware bills a minimum for each. */
export const keptOnVmware = (setup: Scenario, today: Scenario): Scenario => {
  const { evidence = [], clusters, hosts, vms } = setup;
  const present = new Set(today.hosts.map(({ name }) => name));
  const marks = (clusters.length > 0 ? clusters : [{ name: undefined }]).map(
    ({ name }): ImportEvidence =>
      today.evidence?.find(
        (it) => it.topic === 'vmware' && it.cluster === name && hasImportedHosts(setup),
      ) ?? { topic: 'vmware', ...(name && { cluster: name }) },
  );
  return {
    ...setup,
    evidence: [...evidence.filter(({ topic }) => !OF_HA.has(topic)), ...(isOnVmware(setup) ? [] : marks)],
    hosts: hosts.map((it) => (present.has(it.name) ? it : { ...it, cpu: { ...it.cpu, sockets: 1 } })),
    vms: vms.map((vm) =>
      vm.replica && vm.replica.frequencySeconds < VSPHERE_REPLICATION_SECONDS
        ? { ...vm, replica: { ...vm.replica, frequencySeconds: VSPHERE_REPLICATION_SECONDS } }
        : vm,
    ),
  };
};
