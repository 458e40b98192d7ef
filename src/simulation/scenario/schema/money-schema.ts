/** Schemas of the figures of money in a datacenter file. */
import { z } from 'zod';
import { BACKUP_HOURS } from '../../domain/backup/stores.ts';
import { FIGURE_NAMES, FIGURES, VM_AMOUNT } from '../../domain/business-figures/figures.ts';
import {
  COMPANY_FIGURES,
  type AssumedFigures,
  type FigureName,
} from '../../domain/business-figures/money.ts';
import { CLOCK_PATTERN, WEEKDAYS } from '../../domain/business-figures/working-hours.ts';
import { TEXTS } from './action-fields.ts';
import { listSchema, measureSchema, name, oneOf, wholeSchema } from './fields.ts';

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

const CLOCK_ERROR = 'a time of day such as "05:00" is needed';
const clock = z.string({ error: CLOCK_ERROR }).regex(CLOCK_PATTERN, { error: CLOCK_ERROR });

const workingHours = z
  .strictObject({
    from: clock,
    to: clock.meta({ description: 'If it is not later than "from", work ends on the next day' }),
    days: listSchema(oneOf(WEEKDAYS), WEEKDAYS.length, 1).default(WEEKDAYS.slice(0, 5)),
  })
  .meta({ description: 'When the employees work; default: an office day, busiest from 08:30 to 17:30' });

const headCounts = z.boolean().meta({
  description:
    'Whether the users of services are real people; default: false, they stand for shares of a company of 200',
});

export const money = z
  .strictObject({
    ...figures,
    backupHours: measureSchema(...BACKUP_HOURS.limits)
      .meta({ description: BACKUP_HOURS.description })
      .optional(),
    perHour: amountsPerHour.optional(),
    assumed: assumed.optional(),
    sizedFor: sizedFor.optional(),
    workingHours: workingHours.optional(),
    headCounts: headCounts.optional(),
  })
  .meta({ description: 'The figures from which the cost of downtime and of the design is calculated' });
