/** What a user enters for the bills of Options and for the proposal. */
import { flag, group, list, number, text, allOptional } from '../actions/field.ts';

/** Without `unitPrice`, the sender of a copy has left the amount out. With `option`, it counts in that option only. */
export type TypedPrice = { item: string; unitPrice?: number | undefined; option?: string | undefined };

/** Without `option`, the line counts in all options but Today. */
export type OwnLine = TypedPrice & {
  quantity: number;
  yearly?: boolean | undefined;
};

export type ProposalEntries = {
  unitPrices?: TypedPrice[] | undefined;
  ownLines?: OwnLine[] | undefined;
  /** The hosts that every suggestion replaces. */
  oldHosts?: string[] | undefined;
  /** The summary on page 1. A neutral copy empties every field of this name. */
  description?: string | undefined;
  author?: string | undefined;
  /** The option that the summary is about. Without it, the summary stands on every proposal. */
  option?: string | undefined;
};

export const PROPOSAL_LIMITS = {
  item: 160,
  summary: 600,
  author: 80,
  lines: 40,
  amount: 1_000_000_000,
  quantity: 1_000_000,
};
const MAX = PROPOSAL_LIMITS;

const PRICE = {
  item: text('prose', { max: MAX.item, description: 'The item, as the bill names it' }),
  unitPrice: number([0, MAX.amount], { optional: true }),
};

const onlyIn = (otherwise: string) =>
  text('prose', {
    max: MAX.item,
    optional: true,
    description: `The only option in which it counts; default: ${otherwise}`,
  });

const OWN_LINE = group({
  ...PRICE,
  quantity: number([0, MAX.quantity], { defaultValue: 1 }),
  yearly: flag({ optional: true, description: 'Due each year, not once' }),
  option: onlyIn('all but Today'),
});

export const PROPOSAL_FIELDS = allOptional({
  unitPrices: list(group({ ...PRICE, option: onlyIn('all') }), [0, 1_000], {
    inForm: false,
    description: 'Prices that replace our estimates',
  }),
  ownLines: list(OWN_LINE, [0, MAX.lines], { inForm: false, description: 'Further lines of the bill' }),
  oldHosts: list(text('name'), [0, 10_000], {
    inForm: false,
    description: 'The hosts that every suggestion replaces',
  }),
  description: text('prose', {
    max: MAX.summary,
    title: 'Summary',
    description: 'Your summary on page 1 of the proposal',
  }),
  author: text('prose', { max: MAX.author, description: 'The name below the summary' }),
  option: text('prose', {
    max: MAX.item,
    inForm: false,
    description: 'The only option on whose proposal the summary stands; default: all',
  }),
});

/** Leaves out what is empty, and keeps one order of the fields, on which the hash depends. */
export const tidyProposal = (entries: ProposalEntries): ProposalEntries | undefined => {
  const filled = (Object.keys(PROPOSAL_FIELDS) as (keyof ProposalEntries)[]).filter(
    (key) => entries[key]?.length,
  );
  return filled.length > 0 ? Object.fromEntries(filled.map((key) => [key, entries[key]])) : undefined;
};

const NEUTRAL_TEXT = /^(Name\d+)?$/;

const ownTextsOf = ({ description, author, ownLines }: ProposalEntries): unknown[] => [
  description,
  author,
  ...(Array.isArray(ownLines) ? ownLines.map((it) => Reflect.get(new Object(it), 'item')) : []),
];

/** Searches plain data of any format for a proposal with its own texts, or for an action that enters one. */
export const hasProposalTexts = (data: unknown): boolean => {
  if (typeof data !== 'object' || data === null) return false;
  const [{ proposal, name, args, do: action }] = [data as Record<string, unknown>];
  const entries = action === 'setProposal' ? data : name === 'setProposal' ? args : proposal;
  const isPrivate = (text: unknown) => typeof text === 'string' && !NEUTRAL_TEXT.test(text);
  return ownTextsOf(new Object(entries)).some(isPrivate) || Object.values(data).some(hasProposalTexts);
};
