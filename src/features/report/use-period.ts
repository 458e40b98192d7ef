import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { call } from '../../client/call.ts';
import { useClient } from '../../client/client.tsx';
import { shownIncident } from '../../domain/outages/incidents.ts';
import type { SimMs } from '../../domain/units.ts';
import { useOpeningState } from '../../store/hooks.tsx';
import { enteredOf, firstChoice, periodOf, readPeriod, type Choice } from './periods.ts';

/** The chosen period, or null while there is none. The history ends where it was when the dialog was opened. */
export const usePeriod = (wanted: SimMs | undefined) => {
  const { transporter } = useClient();
  const { datacenter, branch, at, past, incidents: told } = useOpeningState();
  const clock = { startsAt: datacenter!.startsAt, now: past?.now ?? at };
  // If the list cannot be loaded, times can still be entered.
  const { data: incidents = [], isPending } = useQuery({
    queryKey: ['incidents', datacenter!.run, branch, clock.now],
    queryFn: async ({ signal }) => {
      const view = { branch, asOf: clock.now };
      const { items } = await call(transporter, 'incidents', { view, signal });
      return items.map((incident) => periodOf(incident, clock.now));
    },
    gcTime: 0,
  });
  const [own, onChange] = useState<Choice | null>(null);
  const whole = { from: 0, to: clock.now };
  const choice = own ?? firstChoice(incidents, wanted, shownIncident(told)) ?? whole;
  const entered = 'entered' in choice ? choice.entered : enteredOf(choice, clock.startsAt);
  // The fields have whole seconds, which would add what happened just before or after an incident.
  const read = 'entered' in choice ? readPeriod(entered, clock) : { from: choice.from, to: choice.to };
  return {
    period: isPending || 'field' in read ? null : read,
    incident: incidents.find((incident) => incident === choice),
    fields: { incidents, clock, choice, entered, problem: 'field' in read ? read : null, onChange },
  };
};
