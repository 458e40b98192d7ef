/** What the engine finds out about a datacenter before it is opened. */
import type { Tolerance } from '../clusters/tolerance.ts';
import type { Film } from '../film/film.ts';
import type { ClusterId } from '../ids.ts';
import type { SimMs } from '../units.ts';

export type DatacenterForecast = {
  /** The names of the virtual machines that do not run at the start. */
  off: string[];
  /** As the Overview asks for it. */
  tolerances: Partial<Record<ClusterId, Tolerance | null>>;
  /** The film of the power loss that the Overview offers first; null without one. `ms` is its ending's. */
  loss: { host: string; outcome: Film['outcome']; ms: SimMs } | null;
  memory: { host: string; usedMB: number; totalMB: number }[];
};
