import type { Scenario } from './scenario.ts';

/** Whether a datacenter holds the user's own data, so that every export of it offers neutral names first. */
export const hasRealNames = ({ assumptions }: Pick<Scenario, 'assumptions'>): boolean =>
  assumptions !== undefined;

/** The same for the datacenter in a drill file. */
export const drillHasRealNames = (file: unknown): boolean =>
  hasRealNames(new Object(Reflect.get(new Object(file), 'datacenter')));
