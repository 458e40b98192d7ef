/** The steps that bring equipment back, and the services that wait for each. */
import { limitText } from '../../../../domain/targets/time-text.ts';
import { listed } from '../../../../domain/text/listed.ts';
import type { Recovery } from './recovery.ts';
import type { PlayedStep } from '../../../../domain/failures/outcome.ts';

const OUTSIDE_ONLY = 'Only for outside services: the servers stay isolated.';

/** Equipment that returns at the same time shares a step. The earliest is first. */
export const equipmentSteps = ({ before, outcome: { failsAt, breakIn }, events }: Recovery): PlayedStep[] => {
  const returned = events.filter(({ kind }) => kind === 'equipmentReturned');
  return Array.from(
    Map.groupBy(returned, ({ at }) => at - failsAt),
    ([toMs, all]) => {
      const machines = all.map(({ ids }) => before.servers[ids.server!].name);
      const names = listed(machines);
      const step = { kind: 'equipment', toMs, isAssumed: true, machines, services: [] as string[] } as const;
      if (breakIn)
        return {
          ...step,
          text: `Reconnect ${names}`,
          role: 'administrator',
          fromMs: toMs,
          assumption: null,
          hint: OUTSIDE_ONLY,
        };
      const assumption = { label: `Replacing ${names} takes`, value: limitText(toMs) };
      return { ...step, text: `Replace ${names}`, role: 'supplier', fromMs: 0, assumption };
    },
  );
};
