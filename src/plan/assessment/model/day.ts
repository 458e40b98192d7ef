/** The load of several servers over a day. Curves are added, not peaks, because peaks fall in different hours. */
import { CURVES, multiplierAt } from '../../../simulation/domain/load/curves.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { equivalentProcessorsOf, type MeasuredServer } from './server.ts';

export type LoadQuantity = 'processors' | 'iops' | 'mbps';

export const averageLoadOf = (server: MeasuredServer, quantity: LoadQuantity): number => {
  if (quantity === 'processors') return (equivalentProcessorsOf(server) * server.cpuAverage) / 100;
  return quantity === 'iops' ? server.iopsAverage : server.mbps;
};

/** The load in each of the 24 hours. */
export const hourlyLoadOf = (
  servers: readonly MeasuredServer[],
  quantity: LoadQuantity,
  isWeekend: boolean,
): number[] => {
  const curves = Array.from(
    Map.groupBy(servers, ({ curve }) => curve),
    ([curve, some]) => ({
      curve,
      average:
        sumOf(some, (server) => averageLoadOf(server, quantity)) * (isWeekend ? CURVES[curve].weekend : 1),
    }),
  );
  return Array.from({ length: 24 }, (_, hour) =>
    sumOf(curves, ({ curve, average }) => average * multiplierAt(curve, (hour + 0.5) * HOUR)),
  );
};

export type BusiestHour = { amount: number; hour: number; isWeekend: boolean };

/** The busiest hour of a week. */
export const busiestOf = (servers: readonly MeasuredServer[], quantity: LoadQuantity): BusiestHour => {
  const hours = [...hourlyLoadOf(servers, quantity, false), ...hourlyLoadOf(servers, quantity, true)];
  const amount = Math.max(...hours);
  const place = hours.indexOf(amount);
  return { amount, hour: place % 24, isWeekend: place >= 24 };
};
