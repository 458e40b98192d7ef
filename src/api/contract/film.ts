/** The film in the API: what follows from the last action. */
import { FILM_OUTCOMES, MOVE_WAYS, type Film } from '../../simulation/domain/film/film.ts';
import { PART_KINDS } from '../../simulation/domain/services/business-impact.ts';
import { hostId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { RECOVERY_TAG } from './recovery-operations.ts';
import { z, about } from './schema.ts';
import { incidentEndingSchema } from './services.ts';

const ways = z.object({
  vm: vmId,
  taken: z.enum(['live', 'quick']),
  liveMs: z.int(),
  quickMs: z.int(),
  hasLive: about(z.boolean(), 'Whether the version of its cluster can migrate live'),
});

const ending = incidentEndingSchema.pick({ parts: true, machine: true, afterServices: true }).extend({
  from: simMs,
  at: simMs,
  ms: about(z.int(), 'The sum of the parts'),
  cost: about(z.number().nullable(), 'null if nothing that it stopped has a price'),
  moves: z.array(z.object({ vm: vmId, from: hostId, to: hostId, how: z.enum(MOVE_WAYS) })),
  ways: about(ways.nullable(), 'After a migration: its downtime, and that predicted for the other way'),
  returns: about(
    z.array(z.object({ service: z.string(), at: simMs, lastFor: vmId.nullable() })),
    'After a disaster: when each service is back, and the machine that it waited for last',
  ).optional(),
});

const film = z
  .object({
    because: about(z.int(), 'The event of the last action'),
    steps: about(
      z.array(z.object({ id: z.int(), at: simMs })),
      'The events of the steps that a plan has yet to take',
    ),
    from: simMs,
    to: about(simMs, 'After this, nothing more happens without an administrator'),
    scenes: z.array(z.object({ label: z.string(), kind: z.enum(PART_KINDS), from: simMs, to: simMs })),
    outcome: z.enum(FILM_OUTCOMES),
    returnsAt: about(z.array(simMs), 'The end of each of its incidents that ends'),
    ending: about(
      ending.nullable(),
      'null if people wait for an administrator, or if no recorded work accounts for the time',
    ),
  })
  .meta({ id: 'Film' }) satisfies z.ZodType<Film>;

export const filmOperations = {
  film: operation({
    method: 'GET',
    path: '/film',
    tag: RECOVERY_TAG,
    summary:
      'The consequences of the last action without a further one, as they were played on a copy of the datacenter',
    answer: {
      status: 200,
      schema: z.object({
        film: about(film.nullable(), 'null before the first action, or if too much happens to play it ahead'),
      }),
    },
  }),
};
