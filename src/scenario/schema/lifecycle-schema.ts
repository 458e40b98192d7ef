/** Schema of the devices of a virtual machine, and of the timed actions that change or delete one. */
import { z } from 'zod';
import { cleanMac, MAC_PATTERN, MAC_RULE, MOST_ADAPTERS } from '../../domain/machines/mac-addresses.ts';
import { LARGEST } from '../../domain/versions.ts';
import { LONGEST_START_DELAY_SECONDS } from '../../domain/machines/vm-settings.ts';
import { duration, list, name, oneOf, whole } from './fields.ts';
import { memorySettings, ramMB } from './memory.ts';

const MAC_WORDS = { error: `${MAC_RULE} is needed` };

const adapter = z.strictObject({
  macType: oneOf(['static', 'dynamic']).default('static'),
  mac: z.string(MAC_WORDS).overwrite(cleanMac).regex(MAC_PATTERN, MAC_WORDS).nullable().default(null).meta({
    description: 'A static MAC address; null: the present static one, or else one from the pool',
  }),
  dhcpReservation: z
    .boolean()
    .default(false)
    .meta({ description: 'The IP address of the guest is reserved for the MAC address' }),
  connected: z.boolean().default(true),
});

const shared = {
  adapters: list(adapter, MOST_ADAPTERS, 1).optional().meta({
    description:
      'All network adapters; a virtual machine without this field has one, with a static MAC address',
  }),
  dvd: z
    .strictObject({
      iso: name.meta({ description: 'The name of an ISO image in the library' }),
      source: oneOf(['library', 'host']).default('library').meta({
        description: 'library: shared from there; host: a copy on the local disk of its present host',
      }),
    })
    .nullable()
    .optional()
    .meta({ description: 'The ISO image in the DVD drive; null: none' }),
  startDelaySeconds: whole(0, LONGEST_START_DELAY_SECONDS, 'seconds').optional().meta({
    description: 'Time between the boot of its host and its automatic start',
  }),
};

/** Fields of a virtual machine. */
export const vmDevices = {
  ...shared,
  startsIfRunning: z.boolean().optional().meta({
    description:
      'Start the virtual machine with its host if it was running when the host stopped; only if it is not clustered',
  }),
};

const service = z.boolean().optional();

const at = duration.meta({ description: 'Simulated time since the start' });

export const lifecycleOrders = [
  z.strictObject({
    at,
    do: z.literal('configureVm'),
    vm: name,
    name: name.optional().meta({ description: 'Its new name, which later actions and expectations use' }),
    vcpus: whole(1, LARGEST.vmCpus).optional(),
    cpuCompatibility: z.boolean().optional(),
    liveMigration: z.boolean().optional(),
    ramMB: ramMB.optional(),
    dynamicMemory: z
      .strictObject(memorySettings)
      .nullable()
      .optional()
      .meta({ description: 'null: static memory' }),
    ...shared,
    integrationServices: z
      .boolean()
      .optional()
      .meta({ description: 'Whether the integration components are installed' }),
    integration: z
      .strictObject({
        shutdown: service,
        timeSync: service,
        dataExchange: service,
        heartbeat: service,
        backup: service,
      })
      .optional()
      .meta({ description: 'The integration services to turn on or off' }),
    startAction: oneOf(['never', 'ifRunning', 'always']).optional(),
    offlineAction: oneOf(['turnOff', 'save', 'shutDown', 'shutDownForced']).optional(),
  }),
  z.strictObject({
    at,
    do: z.literal('deleteVm'),
    vm: name,
    keepLuns: z.boolean().default(false).meta({
      description: 'Keep the LUNs that nothing else uses, empty; otherwise they are deleted too',
    }),
  }),
] as const;
