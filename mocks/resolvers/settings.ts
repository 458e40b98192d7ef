/** Reads settings with their ETag, and changes them only if the ETag in the request still matches. */
import type { SettingsOperationName } from '../../src/api/contract/operation.ts';
import { etagOf, matches } from '../http/etag.ts';
import type { Resolvers } from '../http/resolver.ts';
import { problem } from '../http/problem.ts';
import { orRefused, orUnknown } from './answers.ts';

export const settings: { [N in SettingsOperationName]: Resolvers[N] } = {
  groupSettings: async ({ ask, params: { group } }) =>
    orUnknown(await ask('groupSettings', { group }), 'group', group),
  resourceSettings: async ({ ask, params: { resource } }) => {
    const found = await ask('resourceSettings', { resource });
    return orUnknown(
      found && { possibleOwners: found.possibleOwners, ...found.policies },
      'resource',
      resource,
    );
  },
  memorySettings: async ({ ask, params: { vm } }) => orUnknown(await ask('memorySettings', { vm }), 'vm', vm),
  vmProperties: async ({ ask, params: { vm } }) => orUnknown(await ask('vmProperties', { vm }), 'vm', vm),
  placementSettings: ({ ask }) => ask('placementSettings', {}),
  hostReserves: async ({ ask, params: { host } }) =>
    orUnknown(await ask('hostReserves', { host }), 'host', host),
  clusterReserve: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('clusterReserve', { cluster }), 'cluster', cluster),
  roleSettings: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('roleSettings', { cluster }), 'cluster', cluster),
  proSettings: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('proSettings', { cluster }), 'cluster', cluster),
  replicationSettings: async ({ ask, params: { array } }) =>
    orRefused(await ask('replicationSettings', { array })),
  replicaSettings: async ({ ask, params: { vm } }) => orRefused(await ask('replicaSettings', { vm })),
  quorum: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('quorum', { cluster }), 'cluster', cluster),
  heartbeat: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('heartbeat', { cluster }), 'cluster', cluster),
  networkRole: async ({ ask, params: { network } }) =>
    orUnknown(await ask('networkRole', { network }), 'network', network),
  money: ({ ask }) => ask('money', {}),
  powerPlan: async ({ ask, params: { host } }) => orUnknown(await ask('powerPlan', { host }), 'host', host),
  driveLetter: async ({ ask, params: { lun } }) => orUnknown(await ask('driveLetter', { lun }), 'lun', lun),
};

/** Throws if the settings have changed since they were read. */
export const checkUnchanged = async (present: SettingsOperationName, call: { ifMatch: string | null }) => {
  // The read and the change have the same path, so they take the same parameters.
  const read = settings[present] as unknown as (call: object) => Promise<unknown>;
  if (call.ifMatch !== null && !matches(call.ifMatch, etagOf(await read(call))))
    throw problem('changed-meanwhile', {
      detail: 'These settings have changed since they were read.',
      field: 'If-Match',
    });
};
