/** The additional fields of ESX hosts and of their virtual machines. */
import { ESX_VERSIONS, HA_STEPS } from '../../simulation/domain/vmware/esx.ts';
import { simMs } from './ids.ts';
import { z } from './schema.ts';

export const esxHost = z
  .object({
    version: z.enum(ESX_VERSIONS),
    virtualCenter: z.string().meta({ description: 'Name of the VirtualCenter server that manages the host' }),
    cluster: z.string().nullable().meta({ description: 'Name of its VMware cluster' }),
    ha: z.boolean().meta({ description: 'VMware HA is turned on for that cluster' }),
    credentials: z.boolean().meta({ description: 'false: the status of the host is OK (Limited)' }),
    isolated: z.boolean().meta({ description: 'The host runs, but is cut off from its management network' }),
  })
  .nullable()
  .meta({ description: 'Null for a Hyper-V host. On an ESX host, os, edition and install mean nothing' });

export const esxVm = z
  .object({
    restarts: z
      .boolean()
      .meta({ description: 'VMware HA, if it is turned on, restarts the virtual machine' }),
    restart: z
      .object({ step: z.enum(HA_STEPS), until: simMs })
      .nullable()
      .meta({ description: 'The restart that VMware HA has yet to carry out' }),
  })
  .nullable()
  .meta({ description: 'Null for a virtual machine of Hyper-V' });
