/** Advice on the choices of the form that the loss of a host does not show. */
import { formatPercent } from '../../../lib/format/format.ts';
import { MODEL_NAMES } from '../clusters/quorum.ts';
import { isPoolTooSmall } from './file.ts';
import { placedMachinesOf, planned } from './machines.ts';
import { peakLoadOf, poolCarries } from './peak-load.ts';
import { recommendedQuorum, SAS_HOSTS, STORAGE, type FormValues } from './values.ts';

/** From this share of a host's processors, work on them takes at least twice as long as at rest. */
const OVERLOADED = 1.25;

const processorWarning = (values: FormValues): string | false => {
  const running = placedMachinesOf(values).filter(({ runs }) => runs);
  const loads = Array.from(
    Map.groupBy(running, ({ on }) => on).values(),
    (own) => peakLoadOf(own).processors,
  );
  const share = Math.max(0, ...loads) / values.processors;
  return (
    share > OVERLOADED &&
    `In the busiest hour, virtual machines need ${formatPercent(share)} of a host’s processors. Add hosts or processors.`
  );
};

export const formWarningsOf = (values: FormValues): string[] => {
  const { hosts, quorum, storage, os, pool, bare } = values;
  if (bare) return [];
  return [
    pool !== undefined &&
      isPoolTooSmall(planned(values), hosts, pool) &&
      'The disks of the virtual machines do not fit into the pool. Choose more or larger drives.',
    pool !== undefined &&
      !poolCarries(values, pool) &&
      'The pool is too slow for the busiest hour. Choose flash, or more drives or hosts.',
    processorWarning(values),
    quorum === 'DO' &&
      `If the witness disk fails, the whole cluster stops. Choose ${MODEL_NAMES[recommendedQuorum(hosts, os)]}.`,
    storage === 'sas' &&
      hosts > SAS_HOSTS.redundant &&
      `With ${hosts} hosts, each host has only one cable to the array and loses its disks if that cable fails. Choose ${STORAGE.iscsi.label} or ${STORAGE.fibreChannel.label} for two paths.`,
  ].filter((warning) => warning !== false);
};
