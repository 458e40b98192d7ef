/** The sites, with what their actions need to know about their copies. */
import type { ArrayId } from '../../../simulation/domain/ids.ts';
import type { Site } from '../../../simulation/domain/records/sites.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { siteReplicasIn } from '../../view-models/picture/replica-flows.ts';

export type SiteRow = Site & {
  /** Its arrays whose LUNs are replicated. */
  sources: { array: ArrayId; isSuspended: boolean }[];
  /** Whether a site failover uses Hyper-V Replica. */
  failsOverToReplicas: boolean;
};

export const siteRowsIn = ({ tables }: DatacenterState): SiteRow[] =>
  [...tables.sites.values()].map((site) => ({
    ...site,
    failsOverToReplicas: siteReplicasIn(tables, site.id).length > 0,
    sources: [...tables.arrays.values()].flatMap(({ id, site: of, replication }) =>
      of === site.id && replication ? [{ array: id, isSuspended: replication.suspended }] : [],
    ),
  }));
