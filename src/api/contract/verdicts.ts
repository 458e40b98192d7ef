/**
 * The operation that checks whether actions would be accepted. Each `offer` parameter names an action and its objects,
 * such as `startVm vm:1-5`.
 */
import { isAction, isDirect, ACTION_NAMES } from '../../simulation/domain/actions.ts';
import { FAULT_KINDS } from '../../simulation/domain/faults.ts';
import {
  FORM_ACTIONS,
  idsIn,
  idsText,
  MAX_OFFERS,
  type Offer,
  type OfferedAction,
  type OfferVerdict,
} from '../../simulation/domain/forecasts/offers.ts';
import { refusalSchema } from './answers.ts';
import { faultSchema } from './management.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

const MAX_PAIRS = 100_000;
const IDS = /^[a-zA-Z]+:\d{1,9}(-\d{1,9})?$/;
const OFFER =
  'an action and its objects, such as "startVm vm:1-5,vm:9" or "quickMigrate vm:1 host:2", or injectFault and a fault in JSON';

const RANGES = String.raw`[a-zA-Z]+:\d{1,9}(-\d{1,9})?(,[a-zA-Z]+:\d{1,9}(-\d{1,9})?)*`;
const DIRECT_ACTIONS = ACTION_NAMES.filter(isDirect);
/**
 * The pattern of an offer in the OpenAPI document. It cannot check the order and size of ranges, or the fields of a
 * fault.
 */
const PATTERN = `^(injectFault |choices |(${DIRECT_ACTIONS.join('|')}) ${RANGES}$|(${FORM_ACTIONS.join('|')}) ${RANGES}( ${RANGES})?$)`;

const isForm = (action: string): boolean => FORM_ACTIONS.some((name) => name === action);

const isOffered = (action: string): action is OfferedAction =>
  isForm(action) || (isAction(action) && isDirect(action));

/**
 * Counts the ids without listing them, because a short range can stand for a billion. Returns NaN if the text is not a
 * list of ids.
 */
const countIn = (text: string): number =>
  text.split(',').reduce((sum, ids) => {
    const [from, to = from] = ids.split(/[:-]/).slice(1).map(Number);
    return IDS.test(ids) && to >= from ? sum + to - from + 1 : Number.NaN;
  }, 0);

const choicesIn = (value: unknown): Offer => {
  const schema = z.strictObject({
    of: z.enum([...ACTION_NAMES, ...FAULT_KINDS.map((kind) => `fault:${kind}` as const)]),
    field: z.string(),
    given: z.record(z.string(), z.string()),
    only: z.string().optional(),
  });
  return { action: 'choices', ...schema.parse(value) };
};

const jsonOfferIn = (action: 'injectFault' | 'choices', json: string): Offer | null => {
  try {
    const value: unknown = JSON.parse(json);
    return action === 'choices' ? choicesIn(value) : { action, fault: faultSchema.parse(value) };
  } catch {
    return null;
  }
};

/** Parses an offer, or returns null if the text is invalid. */
export const offerIn = (text: string): Offer | null => {
  const [action, on = '', to, ...rest] = text.split(' ') as [string, string?, string?, ...string[]];
  if (action === 'injectFault' || action === 'choices') return jsonOfferIn(action, text.slice(action.length));
  const pairs = countIn(on) * (to === undefined ? 1 : countIn(to));
  const fits = pairs <= MAX_PAIRS && rest.length === 0 && (to === undefined || isForm(action));
  return fits && isOffered(action) ? { action, on: idsIn(on), to: idsIn(to) } : null;
};

export const shownVerdict = ({ accepted, targets, ...rest }: OfferVerdict) => ({
  accepted: rest.refused ? '' : idsText(accepted),
  count: accepted.length,
  targets: idsText(targets),
  ...rest,
});

const verdictSchema = z
  .object({
    accepted: z
      .string()
      .meta({ description: 'The objects for which it would be accepted, written as in the offer' }),
    count: z.int().meta({ description: 'Their number' }),
    targets: z.string().meta({ description: 'The targets that would be accepted and are not unfit' }),
    refusal: refusalSchema.nullable().meta({
      description: 'Why it would be refused for the first of the other objects, or why the fault would be',
    }),
    unfit: z.string().nullable().meta({
      description: 'Why a virtual machine would not run or not be reached on a target that would be accepted',
    }),
    refused: z.array(z.string()).optional().meta({
      description: 'Only for choices: the values that would be refused. `count` is the number of the others',
    }),
  })
  .meta({ id: 'Verdict' });

export const verdicts = operation({
  method: 'GET',
  path: '/verdicts',
  tag: 'Jobs',
  summary: 'Whether actions would be accepted now, and why not. Nothing is changed',
  query: z.strictObject({
    offer: z
      .array(
        z
          .string()
          .refine((text) => offerIn(text) !== null, {
            error: `${OFFER}; at most ${MAX_PAIRS.toLocaleString('en')} pairs of object and target`,
          })
          .meta({ pattern: PATTERN }),
        { error: OFFER },
      )
      .min(1, { error: OFFER })
      .max(MAX_OFFERS, { error: `at most ${MAX_OFFERS} offers` })
      .meta({
        description: `Can be repeated: ${OFFER}. Every action that takes nothing but its object can be asked about. These are refused only for a reason that holds for all values of their other fields: ${FORM_ACTIONS.join(', ')}. Unknown objects are left out. With \`choices {"of":"createGuestCluster","field":"members","given":{"kind":"file-server"}}\`, the answer lists the values of a field that would be refused however the other fields are filled in. \`of\` is an action, or \`fault:\` and a kind of fault; \`only\` asks about one value`,
      }),
  }),
  answer: {
    status: 200,
    schema: z.object({
      items: z.array(verdictSchema).meta({ description: 'One for each offer, in their order' }),
      total: z.int(),
      next: z.null(),
    }),
  },
});
