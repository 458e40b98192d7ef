/** The processor load on the hosts that take machines over in a case of Cost. */
import type { FailureCase } from '../../risks/model/analysis.ts';
import type { Testbed } from '../../risks/worker/testbed.ts';
import type { Strike } from '../../../simulation/domain/failures/strike.ts';
import { loadsAfterIn } from '../../../simulation/replay/play/failures/load.ts';

const strikeOf = ({ kind, hosts, faults: [{ site, array }] }: FailureCase): Strike => {
  if (kind === 'site') return { failure: 'site', subject: site === undefined ? null : String(site) };
  if (kind === 'array') return { failure: 'storage', subject: String(array) };
  return { failure: kind === 'host' ? 'host' : 'patching', subject: hosts.at(0) ?? null };
};

/** Returns a function that gives the highest share. Without a case, all hosts count. */
export const busyIn = ({ world, imported }: Pick<Testbed, 'world' | 'imported'>) => {
  const loadAfter = loadsAfterIn(world, imported ?? {});
  return (one?: FailureCase): number => loadAfter(one && strikeOf(one)).share;
};
