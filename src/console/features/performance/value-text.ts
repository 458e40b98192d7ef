/** Formats chart values with their units, and rounds the top of a scale. */
import { formatCount, formatMB, formatQuantity, formatRate } from '../../../lib/format/format.ts';
import type { ChartUnit } from './chart-specs.ts';

export const chartValueText = (unit: ChartUnit, value: number): string => {
  if (unit === 'MB') return formatMB(value);
  if (unit === 'MB/s') return formatRate(value);
  if (unit === 'VMs') return formatQuantity(value, 'VM');
  return `${value < 10 ? Number(value.toFixed(1)) : formatCount(value)} ${unit}`;
};

/** Rounds up to one significant digit. Returns 100 for a chart without any value. */
export const roundedUp = (max: number): number => {
  if (max <= 0) return 100;
  const power = 10 ** Math.floor(Math.log10(max));
  return Math.ceil(max / power) * power;
};
