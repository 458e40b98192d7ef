/** The commands and queries of services. */
import type { VmId } from '../domain/ids.ts';
import type { ServiceArgs } from '../domain/services/settings.ts';
import type { ServiceOutage, ServiceStatus, ServiceTroubles } from '../domain/services/status.ts';
import type { SimMs } from '../domain/units.ts';

type BadService =
  | 'service-name-taken'
  | 'service-without-machines'
  | 'circle-of-services'
  | 'dependency-twice'
  | 'amount-out-of-range'
  | 'unknown-service'
  | 'unknown-vm'
  | 'unknown-guest-cluster'
  | 'unknown-server';

export type ServiceCommands = {
  addService: { args: ServiceArgs['addService']; ok: { at: SimMs }; no: BadService | 'too-many-services' };
  changeService: {
    args: ServiceArgs['changeService'];
    ok: { at: SimMs };
    no: BadService | 'nothing-to-change';
  };
  removeService: {
    args: ServiceArgs['removeService'];
    ok: { at: SimMs };
    no: 'unknown-service' | 'service-is-needed';
  };
};

export type ServiceQueries = {
  services: {
    args: Record<string, never>;
    answer: { items: ServiceStatus[]; fromRoles: boolean; currency: string };
  };
  serviceTroubles: { args: Record<string, never>; answer: ServiceTroubles };
  /** With `vm`, the period is that of one of its outages. With `service`, the newest come first, otherwise the longest. */
  serviceOutages: {
    args: { from?: SimMs; to?: SimMs; vm?: VmId; service?: string };
    answer: { items: ServiceOutage[]; total: number };
  };
};
