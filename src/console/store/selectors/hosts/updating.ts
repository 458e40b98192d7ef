/** Finds the stage of a rolling update on a host, so that views can distinguish planned work from a failure. */
import { updateStageOn } from '../../../../simulation/domain/terms/console-status.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import type { Tables } from '../../datacenter-store.ts';

/** Returns null unless this host is being updated as planned. */
export const updateStageOf = (host: Host, tables: Tables): ReturnType<typeof updateStageOn> => {
  const run = host.cluster && tables.clusters.get(host.cluster)?.updateRun;
  return updateStageOn(host, run, tables.nodes.get(host.node!));
};
