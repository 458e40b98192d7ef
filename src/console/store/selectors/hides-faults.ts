import type { DatacenterState } from '../datacenter-store.ts';

/** Whether a drill hides what has happened. One about a disaster withholds only advice. */
export const hidesFaults = ({ isRedacted, exercise }: DatacenterState): boolean =>
  isRedacted && !(exercise?.kind === 'drill' && exercise.disaster);
