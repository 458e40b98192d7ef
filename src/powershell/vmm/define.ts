/** Helpers that the VMM cmdlets share: the aliases from later VMM versions, and common parameters. */
import {
  GOAL_VALUES,
  labCmdlet,
  laterCmdlet,
  WITH_LAB_NAME,
} from '../../simulation/domain/terms/vmm-names.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import type { CommandInvocation, Cmdlet, CmdletDefinition, Parameters } from '../language/cmdlet.ts';
import { from, MODULE } from './objects/properties.ts';
import { ofVmm } from './objects/types.ts';

export type CmdletCall = CommandInvocation<Connection>;

/** Defines a cmdlet of VMM 2008, with its name in VMM 2012 as an alias unless it became a parameter there. */
export const vmmCmdlet = <const P extends Parameters>(
  definition: Omit<CmdletDefinition<P, Connection>, 'module'>,
): Cmdlet<Connection> => {
  const newerName = laterCmdlet(definition.name);
  const hasNewerName = !definition.name.includes('-SC') && !newerName.includes(' ');
  const aliases = [
    ...(hasNewerName ? [newerName] : []),
    ...(WITH_LAB_NAME.has(definition.name) ? [labCmdlet(definition.name)] : []),
  ];
  return cmdlet<P>({ module: MODULE, aliases, ...definition });
};

export const VmmServer = objectType<string>({
  ...ofVmm('Remoting.ServerConnection'),
  text: (name) => name,
  properties: {
    Name: (name) => name,
    IsConnected: () => true,
    ...from((c) => c.read('placementSettings'), {
      PlacementGoal: ({ goal }) => GOAL_VALUES[goal],
      CPUPriority: ({ cpuWeight }) => cpuWeight,
      MemoryPriority: ({ memoryWeight }) => memoryWeight,
      DiskIOPriority: ({ diskWeight }) => diskWeight,
      NetworkPriority: ({ networkWeight }) => networkWeight,
    }),
  },
});

export const SERVER = {
  VMMServer: {
    type: 'objectOrName',
    accepts: [VmmServer],
    help: 'One server manages the whole datacenter, so any name is accepted.',
  },
} as const;

export const JOB = {
  RunAsynchronously: { type: 'switch', help: 'Returns at once, while the job runs.' },
  JobVariable: { type: 'string', help: 'The name of a variable that gets the job, without $.' },
} as const;

export const JOB_GROUP = {
  JobGroup: {
    type: 'string',
    help: 'A GUID. Changes of devices wait for the Set-VM or New-VM with the same one.',
  },
} as const;

/** Any value is accepted, because the simulation has no accounts. */
export const CREDENTIAL = { Credential: { type: 'any', help: 'Not checked.' } } as const;

export const A_VM = { type: 'objectOrName', accepts: ['vms'], completes: 'vms' } as const;
export const A_HOST = { type: 'objectOrName', accepts: ['hosts', 'nodes'], completes: 'hosts' } as const;
export const A_CLUSTER = { type: 'objectOrName', accepts: ['clusters'], completes: 'clusters' } as const;
export const A_HOST_GROUP = {
  type: 'objectOrName',
  accepts: ['hostGroups'],
  completes: 'hostGroups',
} as const;

/** The options of the parameter for the object that a cmdlet changes. */
export const FIRST = { position: 0, mandatory: true, pipeline: 'value' } as const;

export const NAME = { type: 'string', position: 0, list: true } as const;
