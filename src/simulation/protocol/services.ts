/** The queries of services. */
import type { VmId } from '../domain/ids.ts';
import type { BusinessImpact } from '../domain/services/business-impact.ts';
import type { ServiceOutage, ServiceStatus, ServiceProblems } from '../domain/services/status.ts';
import type { WorkStatus } from '../domain/services/work.ts';
import type { SimMs } from '../domain/units.ts';

export type ServiceQueries = {
  services: {
    args: Record<string, never>;
    answer: { items: ServiceStatus[]; fromRoles: boolean; currency: string };
  };
  serviceTroubles: { args: Record<string, never>; answer: ServiceProblems };
  /** With `vm`, the period is that of one of its outages. With `service`, the newest come first, otherwise the longest. */
  serviceOutages: {
    args: { from?: SimMs; to?: SimMs; vm?: VmId; service?: string };
    answer: { items: ServiceOutage[]; total: number };
  };
};

/** Separate because their forecasts need the countdowns, so a higher level of the engine answers them. */
export type WorkQueries = {
  work: { args: Record<string, never>; answer: WorkStatus };
  businessImpact: { args: Record<string, never>; answer: BusinessImpact };
};
