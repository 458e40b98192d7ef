/** What is still wrong at the end of a report. The console shows stopped clusters and faults beside its warnings. */
import { toldWarnings } from '../../domain/diagnosis/told-warnings.ts';
import type { Warning } from '../../domain/diagnosis/warnings.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import type { ActiveFault } from '../../domain/records/management.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';

/** Warnings that only describe what a fault did to each host. */
const PER_HOST: ReadonlySet<Warning['kind']> = new Set(['noPower', 'noLink', 'drivesOut']);

/** Faults that their warning tells better. */
const TOLD_BY: Partial<Record<FaultKind, Warning['kind']>> = {
  nodePowerLoss: 'noPower',
  arrayDown: 'array',
  hostStorageLoss: 'storagePaths',
};

/** The fault has its own line, which also tells that a node is cut off. */
const withoutCauses = (warning: Warning): Warning =>
  'obstacle' in warning && warning.obstacle === 'cutOff' && warning.causes.length > 0
    ? { ...warning, obstacle: null, causes: [] }
    : { ...warning, causes: [] };

/**
 * Stopped clusters and faults come first, because a report cuts the list. Each fault is told once, and not as the cause
 * of a warning, which can have several.
 */
export const warningsAtEnd = (world: World): string[] => {
  const faults = Object.values(world.faults);
  const tells = ({ kind, causes }: Warning, { fault, because }: ActiveFault) =>
    TOLD_BY[fault.kind] === kind && causes.some(({ id }) => id === because);
  const repeats = ({ kind, causes }: Warning) =>
    PER_HOST.has(kind) && faults.some(({ because }) => causes.some(({ id }) => id === because));
  const warnings = warningsIn(world).filter((it) => faults.some((fault) => tells(it, fault)) || !repeats(it));
  return [
    ...Object.values(world.clusters).flatMap(({ name, component }) =>
      component === null ? `${name} is not running.` : [],
    ),
    ...faults
      .filter((fault) => !warnings.some((it) => tells(it, fault)))
      .flatMap(({ because }) => factOf(world.history, because) ?? [])
      .map((fact) => `Not repaired: ${causeOf([fact], nameIn(world))!.text}.`),
    ...toldWarnings(warnings.map(withoutCauses), wordsIn(world)).map(({ text }) => text),
  ];
};
