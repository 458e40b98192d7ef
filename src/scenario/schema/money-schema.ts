/** Schemas of the figures of money in a datacenter file, and of the action that changes them. */
import { z } from 'zod';
import {
  CURRENCY_PATTERN,
  CURRENCY_WORDS,
  FIGURE_NAMES,
  FIGURES,
  VM_AMOUNT,
} from '../../domain/money/figures.ts';
import { COMPANY_FIGURES, type Assumed, type FigureName } from '../../domain/money/money.ts';
import { duration, measure, name, whole } from './fields.ts';

const figure = (field: FigureName) => {
  const { label, unit, least, most, usual, today } = FIGURES[field];
  const description = `${label}${unit === 'percent' ? ', in percent' : ''}; default: ${usual}${today ? `, with the prices of 2025: ${today}` : ''}`;
  return (unit === 'count' ? whole : measure)(least, most).meta({ description }).optional();
};

const error = `${CURRENCY_WORDS} is needed`;
const figures = {
  ...(Object.fromEntries(FIGURE_NAMES.map((field) => [field, figure(field)])) as Record<
    FigureName,
    z.ZodOptional<z.ZodNumber>
  >),
  currency: z
    .string({ error })
    .regex(CURRENCY_PATTERN, { error })
    .meta({ description: 'Written in front of amounts; default: $' })
    .optional(),
};

const amount = measure(VM_AMOUNT.least, VM_AMOUNT.most);

export const amountsPerHour = z
  .record(name, amount)
  .meta({ description: 'A fixed amount for each hour of downtime, by the name of the virtual machine' });

const assumed = z
  .strictObject(
    Object.fromEntries(COMPANY_FIGURES.map((field) => [field, figures[field]])) as Pick<
      typeof figures,
      keyof Assumed
    >,
  )
  .meta({ description: 'Other defaults for this company, in US dollars. They are shown as assumptions' });

const sizedFor = whole(1, 50_000).meta({
  description:
    'The number of virtual machines to which the default employees and sales are scaled; default: 16',
});

export const money = z
  .strictObject({
    ...figures,
    perHour: amountsPerHour.optional(),
    assumed: assumed.optional(),
    sizedFor: sizedFor.optional(),
  })
  .meta({ description: 'The figures from which the cost of downtime and of the design is calculated' });

export const moneyOrder = z.strictObject({
  at: duration.meta({ description: 'Simulated time since the start' }),
  do: z.literal('configureMoney'),
  ...figures,
  restoreDefaults: z.boolean().optional(),
  vm: name.optional(),
  perHour: amount.optional().meta({ description: 'The fixed amount of "vm" for each hour of downtime' }),
});
