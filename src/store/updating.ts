/** What a rolling update is doing with a host, for all places that must tell planned work from a failure. */
import { updateStageOn } from '../domain/console-status.ts';
import type { Host } from '../domain/records/hardware.ts';
import type { UpdateStage } from '../domain/hosts/updates.ts';
import type { Tables } from './datacenter-store.ts';

/** `word` is a status; `text` follows the name of the host. */
export const UPDATE_STAGES: Record<Exclude<UpdateStage, 'returning'>, { word: string; text: string }> = {
  emptying: { word: 'Emptying', text: 'is being emptied for its updates' },
  installing: { word: 'Updating', text: 'is installing updates' },
  restarting: { word: 'Restarting', text: 'is restarting to finish its updates' },
  joining: { word: 'Joining', text: 'is rejoining the cluster after its updates' },
  checking: { word: 'Checking', text: 'is being checked after its updates' },
  retrying: { word: 'Retrying', text: 'is back, and its update is about to be retried' },
  failingBack: { word: 'Failing back', text: 'is getting its roles back' },
};

/** null unless it is the turn of this host, and all goes as planned. */
export const updateStageOf = (host: Host, tables: Tables): { word: string; text: string } | null => {
  const run = host.cluster && tables.clusters.get(host.cluster)?.updateRun;
  const stage = run && updateStageOn(host, run, tables.nodes.get(host.node!));
  return stage ? UPDATE_STAGES[stage] : null;
};
