/** Chooses the changes that a report tests. */
import { changesAgainst, changesToTry, distinct } from '../../explain/advice/changes-to-try.ts';
import { CHANGES, type Change } from '../../domain/runs/changes.ts';
import type { FactName } from '../../domain/facts.ts';
import type { Report } from '../../domain/outages/report.ts';
import type { Tables } from '../../store/datacenter-store.ts';

/** Each change costs a run of the whole history. */
const MOST_CHANGES = 8;

/**
 * A faster boot and a smaller machine shorten an outage without touching its cause. An evacuated node stays on, so a virtual
 * machine that cannot leave it would count as saved.
 */
const NO_ADVICE: ReadonlySet<Change['kind']> = new Set(['serverCore', 'lessMemory', 'evacuation']);

/** They would make up for almost any mistake in operation, which is no reason to buy them. */
const MORE_ROOM: ReadonlySet<Change['kind']> = new Set(['oneMoreNode', 'moreMemory']);

/** A quicker move escapes a fault only by chance. */
const OF_MOVES: ReadonlySet<Change['kind']> = new Set(['liveMigration', 'fasterStorage']);

const isNarrow = ({ kind }: Change): number => Number(CHANGES[kind].of === 'vms');

type Told = Report['longest'][number];

const SHORTAGES: ReadonlySet<FactName> = new Set(['vmStartFailed', 'groupStranded', 'clusterDown']);

/** The history ended while at most half of the nodes were still deciding about quorum. */
const isUndecided = ({ outage, reasons }: Told, { clusters }: Tables): boolean => {
  const blocker = reasons.at(0)?.blocker;
  if (outage.to !== null || blocker?.kind !== 'deciding') return false;
  return 2 * blocker.nodes <= (clusters.get(blocker.cluster)?.nodes.length ?? 0);
};

/** Where neither room nor votes were short, another node only spreads the machines differently, and helps by chance. */
const wasShort = (told: Told, tables: Tables): boolean =>
  isUndecided(told, tables) ||
  [...told.causes, ...told.outage.circumstances, ...told.recovery].some(({ kind }) => SHORTAGES.has(kind));

/** The changes that Why? tries, those against reasons first. Those that concern a single virtual machine come last. */
export const changesFor = (
  {
    longest,
    needsOnlyStarts,
    wasWeakened,
    harms,
    chronicle,
    longestOutage,
    stopped,
    blocker,
    services,
  }: Report,
  tables: Tables,
): Change[] => {
  // Beside a service that failed, or a broken part, a shorter planned downtime misses the point.
  if (
    harms.length === 0 &&
    chronicle.lanes.some(({ bars }) => bars.some(({ kind }) => kind === 'failure' || kind === 'broken'))
  )
    return [];
  // So does a shorter failure beside a longer planned downtime.
  if (harms.at(0)?.importance === 'outage' && longestOutage?.planned) return [];
  // And any advice beside machines that an administrator has taken down.
  if (
    stopped &&
    (harms.length === 0
      ? stopped.done || !stopped.action
      : harms[0].importance === 'outage' && (blocker || services.some(({ isOpen }) => isOpen)))
  )
    return [];
  const present = longest.filter(({ vm }) => tables.vms.has(vm));
  const all = [
    ...present.flatMap(({ vm, reasons }) => changesAgainst(reasons, tables.vms.get(vm)!, tables)),
    ...present.flatMap((told) =>
      changesToTry(told, tables.vms.get(told.vm)!, tables).filter(({ kind }) =>
        kind === 'oneMoreNode' ? wasShort(told, tables) : told.outage.planned || !OF_MOVES.has(kind),
      ),
    ),
  ];
  return distinct(
    all.filter(
      ({ kind }) =>
        !NO_ADVICE.has(kind) &&
        !(kind === 'separateLun' && longest.length > 2) &&
        !((needsOnlyStarts || wasWeakened) && MORE_ROOM.has(kind)),
    ),
  )
    .toSorted((a, b) => isNarrow(a) - isNarrow(b))
    .slice(0, MOST_CHANGES);
};
