/** Schemas of the figures of money in a datacenter file. */
import { z } from 'zod';
import { FIGURE_NAMES, FIGURES, VM_AMOUNT } from '../../domain/business-figures/figures.ts';
import {
  COMPANY_FIGURES,
  type AssumedFigures,
  type FigureName,
} from '../../domain/business-figures/money.ts';
import { TEXTS } from './action-fields.ts';
import { measureSchema, name, wholeSchema } from './fields.ts';

const figure = (field: FigureName) => {
  const { label, unit, min, max, defaultValue, today } = FIGURES[field];
  const description = `${label}${unit === 'percent' ? ', in percent' : ''}; default: ${defaultValue}${today ? `, with the prices of 2025: ${today}` : ''}`;
  return (unit === 'count' ? wholeSchema : measureSchema)(min, max).meta({ description }).optional();
};

const figures = {
  ...(Object.fromEntries(FIGURE_NAMES.map((field) => [field, figure(field)])) as Record<
    FigureName,
    z.ZodOptional<z.ZodNumber>
  >),
  currency: TEXTS.currency({}).meta({ description: 'Written in front of amounts; default: $' }).optional(),
};

const amount = measureSchema(VM_AMOUNT.min, VM_AMOUNT.max);

export const amountsPerHour = z
  .record(name, amount)
  .meta({ description: 'A fixed amount for each hour of downtime, by the name of the virtual machine' });

const assumed = z
  .strictObject(
    Object.fromEntries(COMPANY_FIGURES.map((field) => [field, figures[field]])) as Pick<
      typeof figures,
      keyof AssumedFigures
    >,
  )
  .meta({ description: 'Other defaults for this company, in US dollars. They are shown as assumptions' });

const sizedFor = wholeSchema(1, 50_000).meta({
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
