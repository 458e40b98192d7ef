/** The operation that returns what a guest shows in the Connect window. */
import { GUEST_SCREENS, type GuestReading } from '../../simulation/domain/connect/guest.ts';
import { simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

const reading = z
  .object({
    at: simMs,
    screen: z.enum(GUEST_SCREENS),
    note: z.object({
      text: z.string().meta({ description: 'In memory' }),
      saved: z.string().meta({ description: 'On the system disk' }),
      fate: z
        .object({ kind: z.enum(['kept', 'lost']), wasSaved: z.boolean(), text: z.string() })
        .nullable()
        .meta({ description: 'What the last interruption did to the note, with the text that was lost' }),
    }),
    uptimeMs: simMs
      .nullable()
      .meta({ description: 'Running time of the guest; null: it is off, hangs or has crashed' }),
    bootedAt: simMs.nullable().meta({ description: 'null: before the start' }),
    pingGaps: z.array(z.object({ from: simMs, to: simMs.nullable(), lost: z.int() })).meta({
      description:
        'With one ping a second: from the first lost one to the next reply. All gaps of the last 2 minutes, and at least the last three',
    }),
  })
  .meta({ id: 'Guest' }) satisfies z.ZodType<GuestReading>;

export const guestOperation = operation({
  method: 'GET',
  path: '/virtual-machines/{vm}/guest',
  tag: 'Virtual machines',
  summary: 'The screen of a guest, its note, its uptime and the pings that it has lost',
  params: z.strictObject({ vm: vmId }),
  answer: { status: 200, schema: reading },
});
