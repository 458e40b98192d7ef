/** Schema of the devices of a virtual machine. */
import { z } from 'zod';
import { MAX_ADAPTERS } from '../../domain/machines/mac-addresses.ts';
import { LONGEST_START_DELAY_SECONDS } from '../../domain/machines/vm-settings.ts';
import { TEXTS } from './action-fields.ts';
import { listSchema, name, oneOf, wholeSchema } from './fields.ts';

const adapter = z.strictObject({
  macType: oneOf(['static', 'dynamic']).default('static'),
  mac: TEXTS.mac({}).nullable().default(null).meta({
    description: 'A static MAC address; null: the present static one, or else one from the pool',
  }),
  dhcpReservation: z
    .boolean()
    .default(false)
    .meta({ description: 'The IP address of the guest is reserved for the MAC address' }),
  connected: z.boolean().default(true),
});

/** Fields of a virtual machine. */
export const vmDevices = {
  adapters: listSchema(adapter, MAX_ADAPTERS, 1).optional().meta({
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
  startDelaySeconds: wholeSchema(0, LONGEST_START_DELAY_SECONDS, 'seconds').optional().meta({
    description: 'Time between the boot of its host and its automatic start',
  }),
  startsIfRunning: z.boolean().optional().meta({
    description:
      'Start the virtual machine with its host if it was running when the host stopped; only if it is not clustered',
  }),
};
