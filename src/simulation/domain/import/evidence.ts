/** What the files of an import show beyond the design of the datacenter: weaknesses, their causes, and gaps in the files. */
import type { ImportSubject } from './assumptions.ts';

export const EVIDENCE_TOPICS = [
  /** The cluster runs VMware today. Its hosts use `neededMB`, and `hasMB` are left without the largest one. */
  'vmware',
  /** The files do not say that the cluster runs Hyper-V today. */
  'other-platform',
  'ha-off',
  'admission-off',
  /** `count` nodes are left to vote; none if the witness has the only vote. */
  'witness-failed',
  /** `hosts` have a dead storage path, and `count` that work. */
  'dead-path',
  /** `hosts` were built with one storage path. */
  'one-path',
  /** `hosts` have `count` working adapters, at most one, on the virtual switch `network`. `vms` use it, if not all do. */
  'one-uplink',
  /** `vms` are highly available, but have a file on `volume`, which only their host has. */
  'local-disk',
  /** `vms` are not highly available, and have all files on storage of their host. */
  'local-only',
  /** `hosts` do not reach `volume`. */
  'reach',
  /** `hosts` lack the virtual switch `network`. */
  'no-switch',
  /** `vms` have an ISO file of their host mounted. */
  'local-iso',
  /** `vms` run on `volume`, which is not accessible. `hosts` could own them otherwise. */
  'volume-down',
  /** `vms` run in reality, but start turned off. All that run need `neededMB`, and the hosts have `hasMB`. */
  'no-room',
  /** The cluster counts `count` more hosts than the files name. */
  'missing-hosts',
  /** Rows, sheets or answers of nodes were lost. With `count`, only paths or lists are cut off; with `vms`, their owners. */
  'incomplete',
  /** The datacenter was imported by a version that kept no evidence. */
  'not-kept',
  /** `array` stands for drives inside the hosts, so it cannot fail. */
  'pool',
  /** The storage has a copy, which an import does not simulate. */
  'mirrored',
  /** The hosts are in several sites, and are simulated in one. If the files say which, site `count` has `hosts`. */
  'several-sites',
  /** `hosts` have no working path to `volume`, or no working adapter on the virtual switch `network`, which `vms` need. */
  'no-path',
  'no-uplink',
  /** The cluster network `network` is not up, and `count` others can do its work. */
  'network-down',
  /** `hosts` have a drive of Storage Spaces Direct that is not healthy. */
  'drive-unhealthy',
  /** `vms` restart with more memory than they have now. At worst all need `neededMB`, and `hasMB` are left without a host. */
  'startup-memory',
  /** Findings of the import's review that may make the real cluster weaker than the simulated one. */
  'values-differ',
  'unknown-volume',
  'rules',
  'host-joined',
  'hosts-started',
  'tiny-memory',
  /** What a verdict on the cluster has `checked`, what is `notInFiles`, and what is `notChecked` in any case. */
  'checked',
  /** `host` has `hasMB` and `cores` of `coreMHz`, and uses `neededMB` and `cpuPercent` of them. */
  'host-use',
  /** `hosts` run `product`. */
  'product',
  /** VMware HA is on, but does not respond to the failure of a host. */
  'monitoring-off',
  /** `vms` have a file on `volume`, a share that `host` serves. */
  'node-share',
  /** The file share witness is on `host`, or on its machine in `vms`. */
  'witness-inside',
  /** `hosts` lack the port group `network`. */
  'no-port-group',
  /** Only the host of `vms` has their virtual switch `network`. Another switch may have their port group elsewhere. */
  'lone-switch',
  /** `vms` have `count` processors, and `hosts` at most `cores`. */
  'few-processors',
  /** vCenter does not reach `vms`, or `count` hosts. */
  'disconnected',
  /** VMware HA should protect `vms`, but does not report that it does. */
  'unprotected',
  /** A rule of VMware keeps `vms` apart, and the loss of a host leaves too few hosts for that. */
  'kept-apart',
  /** The loss of a host leaves the processors `cpuPercent` busy, and `count` more hosts would end that. It is never stored. */
  'overloaded',
  /** `volume` of Storage Spaces Direct lacks some copies. */
  'volume-unhealthy',
  /** `vms` are on `volume` of Storage Spaces Direct, which was made without copies. */
  'no-redundancy',
  /** `hosts` did not answer the collector. */
  'silent',
  /** The other platform is Proxmox VE. */
  'proxmox',
] as const;

/** The checks that decide whether a cluster survives. `risks/checks.ts` has their texts. */
// prettier-ignore
export const CHECKS = [
  'memory', 'memory-use', 'processors', 'processor-use', 'machine-count', 'ha', 'monitoring', 'priorities', 'quorum',
  'roles', 'owners', 'storage', 'disks', 'paths', 'networks', 'switches', 'port-groups', 'rules', 'enforcement',
  'host-rules', 'reservations', 'devices', 'vlans', 'space',
  'host-states', 'protection', 'witness-state', 'witness-place', 'votes', 'resource-owners', 'isos', 'volume-states',
  'volume-hosts', 'resiliency', 'volume-health', 'drive-health', 'adapters', 'uplinks',
] as const;

export type Check = (typeof CHECKS)[number];

// prettier-ignore
export const PRODUCTS = [
  'ESXi 5.5', 'ESXi 6.0', 'ESXi 6.5', 'ESXi 6.7', 'ESXi 7.0', 'ESXi 8.0',
  'Windows Server 2012 R2', 'Windows Server 2016', 'Windows Server 2019', 'Windows Server 2022', 'Windows Server 2025',
] as const;

export type Product = (typeof PRODUCTS)[number];

export type EvidenceTopic = (typeof EVIDENCE_TOPICS)[number];

export type ImportEvidence = ImportSubject & {
  topic: EvidenceTopic;
  /** The only host on which `vms` can run. `hosts` are those on which they cannot. */
  host?: string | undefined;
  network?: string | undefined;
  array?: string | undefined;
  neededMB?: number | undefined;
  /** `count` counts storage adapters instead of paths. */
  ofAdapters?: boolean | undefined;
  cpuPercent?: number | undefined;
  cores?: number | undefined;
  coreMHz?: number | undefined;
  product?: Product | undefined;
  checked?: Check[] | undefined;
  notInFiles?: Check[] | undefined;
  notChecked?: Check[] | undefined;
};

/** Returns the machines that run in reality but did not fit on the imported hosts. */
export const vmsLackingCapacity = (evidence: readonly ImportEvidence[] = []): Set<string> =>
  new Set(evidence.flatMap(({ topic, vms = [] }) => (topic === 'no-room' ? vms : [])));
