/**
 * Hooks for service problems, stopped work and the business impact. They read the frames, or call the API if the
 * frames omit these values.
 */
import { useState } from 'react';
import { useDatacenter, useStableValue } from '../store/hooks.tsx';
import { useClient } from './client.tsx';
import { useAnswer, type CurrentAnswer } from './use-current.ts';

/** When frames stop carrying a value, the last one stays until the API has answered. */
const useBridged = <T>(carried: T | undefined, { data, error }: CurrentAnswer<T>): T | undefined => {
  const { scope } = useClient();
  const [last, keep] = useState({ scope, carried });
  if (carried !== undefined && carried !== last.carried) keep({ scope, carried });
  return carried ?? data ?? (last.scope === scope && !error ? last.carried : undefined);
};

/** Returns the services that have problems, or undefined while loading. */
export const useServiceProblems = (enabled = true) => {
  const carried = useDatacenter(({ impact }) => impact?.services);
  const troubles = useBridged(carried, useAnswer('serviceTroubles', { enabled: enabled && !carried }));
  return enabled ? troubles : undefined;
};

/** Returns the work that has stopped, or undefined while loading. Equal values keep their identity. */
export const useWork = (enabled = true) => {
  const carried = useDatacenter(({ impact }) => impact?.work);
  const work = useStableValue(useBridged(carried, useAnswer('work', { enabled: enabled && !carried })));
  return enabled ? work : undefined;
};

/** Returns the business impact with the current incident, or undefined while loading. */
export const useBusinessImpact = (enabled = true) => {
  const carried = useDatacenter(({ impact }) => impact?.business);
  const impact = useBridged(carried, useAnswer('businessImpact', { enabled: enabled && !carried }));
  return enabled ? impact : undefined;
};
