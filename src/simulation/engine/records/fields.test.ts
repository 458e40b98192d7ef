import { describe, expect, it } from 'vitest';
import { newFlow } from '../kernel/flows.ts';
import stored from '../stored/shape.json' with { type: 'json' };
import { newCluster, newComponent, newNode } from './clusters.ts';
import { newGroup, newResource } from './groups.ts';
import { newGuestCluster, newGuestMember } from './guest-clusters.ts';
import { newArray, newHost, newHostGroup, newLun, newNetwork, newNic, newServer } from './hardware.ts';
import { newLibraryItem } from './library.ts';
import { newFault, newJob, newStep } from './management.ts';
import { newSite, newSiteLink } from './sites.ts';
import { newCheckpoint, newDisk, newMigration, newOutage, newVm } from './virtual-machines.ts';

/** What opening a stored datacenter passes its records through, by the name of their type. */
const MAKERS: Record<string, (input: never) => object> = {
  ActiveFault: newFault,
  Checkpoint: newCheckpoint,
  Cluster: newCluster,
  Component: newComponent,
  Flow: newFlow,
  Group: newGroup,
  GuestCluster: newGuestCluster,
  GuestMember: newGuestMember,
  Host: newHost,
  HostGroup: newHostGroup,
  Job: newJob,
  JobStep: newStep,
  LibraryItem: newLibraryItem,
  Lun: newLun,
  Migration: newMigration,
  Network: newNetwork,
  Nic: newNic,
  Node: newNode,
  Outage: newOutage,
  Resource: newResource,
  Server: newServer,
  Site: newSite,
  SiteLink: newSiteLink,
  StorageArray: newArray,
  Vm: newVm,
  VmDisk: newDisk,
};

const fieldsOf = (type: string): string[] => {
  const paths = Object.keys(stored.shape).filter((path) => path.startsWith(`${type}.`));
  return [...new Set(paths.map((path) => /\.(\w+)/.exec(path)![1]))];
};

/** Fields whose value decides what is kept. */
const VALUES: Record<string, unknown> = { os: '2025', generation: 2, gbits: 10, createdAt: 1 };

describe('a stored record', () => {
  // The compiler notices a required field that is left out, but not an optional one.
  it.each(Object.keys(MAKERS))(
    'given any %s with every field, when it is opened, then it keeps them all',
    (type) => {
      const fields = fieldsOf(type);
      const record = Object.fromEntries(fields.map((field) => [field, VALUES[field] ?? 'any']));

      const opened = MAKERS[type](record as never);

      expect(fields.length).toBeGreaterThan(1);
      expect(Object.keys(opened).toSorted()).toEqual(fields.toSorted());
    },
  );
});
