/**
 * Schemas for playback of the simulation clock (published as `Transport`). Playback belongs to the lab and is not part
 * of the datacenter's history.
 */
import { MAX_SPEED } from '../../simulation/domain/film/pace.ts';
import { rangeText } from '../../simulation/domain/text/ranges.ts';
import { DAY } from '../../simulation/domain/units.ts';
import { z } from './schema.ts';

const speed = z
  .union([z.literal(1), z.literal(5), z.literal(20), z.literal(100), z.literal('max')], {
    error: '1, 5, 20, 100 or "max"',
  })
  .meta({
    description: 'Simulated seconds per second',
    'x-words': { 1: '1×', 5: '5×', 20: '20×', 100: '100×', max: 'As fast as possible' },
  });

export const playbackStateSchema = z
  .object({
    mode: z.enum(['paused', 'playing']),
    speed,
    filmSpeed: z
      .number()
      .optional()
      .meta({ description: 'While a film plays: the speed that replaces `speed`' }),
    reached: z
      .number()
      .meta({ description: 'Measured speed in simulated seconds per second; 0 when paused' }),
  })
  .meta({ id: 'Transport' });

/** The reply to a playback command. */
export const playbackReplySchema = playbackStateSchema.extend({
  nothingDue: z
    .literal(true)
    .optional()
    .meta({ description: 'After a step: no event is due, so the clock did not advance' }),
});

/** The longest advance per request, so that one request cannot keep the simulation busy for years. */
const MAX_ADVANCE_MS = 30 * DAY;
const range = { min: 1, max: MAX_ADVANCE_MS, unit: 'simulated milliseconds', whole: true };
const error = `${rangeText(range)} (30 days)`;
const advanceMs = z.int({ error }).min(range.min, { error }).max(range.max, { error });

/** More than the scenes of an update of the largest cluster. */
const MAX_LEGS = 2_000;
const ofEnd = { error: rangeText({ min: 0, max: Number.MAX_SAFE_INTEGER, whole: true }) };
const ofSpeed = { error: rangeText({ min: 1, max: MAX_SPEED, whole: false }) };
const leg = z.strictObject({
  to: z.int(ofEnd).min(0, ofEnd),
  speed: z.number(ofSpeed).min(1, ofSpeed).max(MAX_SPEED, ofSpeed),
});
const legs = z.array(leg).max(MAX_LEGS);

export const playbackCommandSchema = z
  .discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('pause') }).meta({ title: 'Pause the clock' }),
    z.strictObject({ kind: z.literal('play') }).meta({ title: 'Start the clock' }),
    z.strictObject({ kind: z.literal('speed'), speed }).meta({ title: 'Change the speed' }),
    z.strictObject({ kind: z.literal('pace'), legs }).meta({
      title: 'Pace the clock',
      'x-form': false,
      description:
        'The clock runs at each speed until its time, and then at 1×. An action or a new speed ends this',
    }),
    z.strictObject({ kind: z.literal('step') }).meta({
      title: 'Step to the next event',
      description: 'The clock advances to the next event and pauses there',
    }),
    z.strictObject({ kind: z.literal('advance'), ms: advanceMs }).meta({
      title: 'Advance the clock',
      description: 'The clock advances by this much simulated time at once',
    }),
  ])
  .meta({ id: 'TransportOrder' });

export type PlaybackCommand = z.infer<typeof playbackCommandSchema>;
