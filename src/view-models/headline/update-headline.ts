/** The headline while a cluster is being updated or upgraded. */
import { UPDATE_STAGES } from '../../domain/hosts/update-stages.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { updateStageOf } from '../../store/selectors/hosts/updating.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { listed } from '../../domain/text/listed.ts';

/** Returns null if no update is in progress, or if the node being updated has failed. `isAlone`: nothing else is wrong. */
export const updateLines = (
  { tables }: DatacenterState,
  isAlone: boolean,
): { sentence: string; doing: string } | null => {
  for (const { name, updateRun: run } of tables.clusters.values()) {
    if (run === null) continue;
    if (run.stage === 'returning')
      return { sentence: `All nodes of ${name} were updated.`, doing: 'Virtual machines are moving back.' };
    const host = tables.hosts.get(run.nodes[run.turn].host);
    const stage = host && updateStageOf(host, tables);
    if (!stage) continue;
    const [done, noun] = run.upgrade ? ['upgraded', 'upgrade'] : ['updated', 'update'];
    const sentence =
      tables.jobs.get(run.job)?.state === 'running'
        ? `${name} is being ${done}${isAlone && !run.cau?.failed.length ? ' as planned' : ''}: node ${run.turn + 1} of ${run.nodes.length}${run.cau?.failed.length ? `; the update of ${listed(run.cau.failed.map(nameOfIn(tables)), 2)} has failed` : ''}.`
        : `The ${noun} of ${name} was canceled, and ends after this node.`;
    return { sentence, doing: `${host.name} ${UPDATE_STAGES[stage].text}.` };
  }
  return null;
};
