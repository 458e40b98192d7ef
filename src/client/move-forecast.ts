/** Loads what the move of a virtual machine with its files would do, and keeps it up to date. */
import type { MoveChoice } from '../domain/machines/vm-move.ts';
import { call } from './call.ts';
import { useClient } from './client.tsx';
import { usePacedForecast } from './paced-forecast.ts';

/** Undefined until the answer for this choice is there, and null if the request failed. `records`: what it depends on. */
export const useMoveForecast = (choice: MoveChoice, records: () => readonly unknown[]) => {
  const { transporter, view } = useClient();
  const { vm, ...rest } = choice;
  const query = Object.fromEntries(Object.entries(rest).map(([name, value]) => [name, value ?? undefined]));
  return usePacedForecast({
    key: ['moveForecast', choice],
    records,
    load: (signal) => call(transporter, 'moveForecast', { params: { vm }, query, view, signal }),
  });
};
