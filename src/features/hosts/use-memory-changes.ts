import { MINUTE } from '../../domain/units.ts';
import { useDatacenter } from '../../store/hooks.tsx';

/**
 * Returns a text that changes whenever the memory reserve of a cluster may have. Every change of a setting is a job, and
 * the demand of Dynamic Memory changes once a minute.
 */
export const useMemoryChanges = (): string =>
  useDatacenter(
    ({ versions: { hosts, nodes, jobs }, at }) => `${hosts} ${nodes} ${jobs} ${Math.floor(at / MINUTE)}`,
  );
