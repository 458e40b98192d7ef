/** What is still wrong at the end of a report. The console shows stopped clusters and faults beside its warnings. */
import { warningLine, warningText, worstFirst } from '../../domain/diagnosis/warning-text.ts';
import type { Warning } from '../../domain/diagnosis/warnings.ts';
import { capitalized, type Words } from '../../domain/diagnosis/wording.ts';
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

/** Whether a warning says no more than the line of a fault that causes it. */
const repeats = (warning: Warning, kind: FaultKind): boolean => {
  switch (warning.kind) {
    case 'array':
      return warning.why === 'off' || warning.why === 'oneController';
    case 'storagePaths':
      return kind === (warning.up === 0 ? 'hostStorageLoss' : 'storagePathLoss');
    case 'witnessFailed':
      return kind === 'witnessDiskFail' || kind === 'witnessShareDown';
    case 'lunAccess':
      return (
        warning.luns.length === 1 &&
        (kind === 'witnessDiskFail' || (kind === 'lunLost' && warning.how === 'lost'))
      );
    default:
      return PER_HOST.has(warning.kind);
  }
};

/** While a fault is in the way, its own line tells that a node is cut off, and another attempt is of no use. */
const textOf = (warning: Warning, words: Words): string => {
  const isCutOff = 'obstacle' in warning && warning.obstacle === 'cutOff';
  if (warning.repairs.length === 0 || !(isCutOff || 'retryAt' in warning))
    return warningText({ ...warning, causes: [] }, words);
  const { name, text } = warningLine(warning, words);
  return `${capitalized(name)} ${text}.`;
};

/**
 * Stopped clusters and faults come first, because a report cuts the list. Each fault is told once, and not as the cause
 * of a warning, which can have several.
 */
export const warningsAtEnd = (world: World): string[] => {
  const [faults, words] = [Object.values(world.faults), wordsIn(world)];
  const isTold = (warning: Warning) => (it: ActiveFault) =>
    warning.causes.some(({ id }) => id === it.because) && repeats(warning, it.fault.kind);
  const alike = Map.groupBy(
    faults.flatMap(({ because }) => factOf(world.history, because) ?? []),
    (fact) => causeOf([fact], nameIn(world))!.text,
  );
  const lines = [
    ...Object.values(world.clusters).flatMap(({ name, component }) =>
      component === null ? `${name} is not running.` : [],
    ),
    ...Array.from(
      alike,
      ([text, { length }]) => `Not repaired: ${text}${length > 1 ? ` (${length} times)` : ''}.`,
    ),
    ...warningsIn(world)
      .filter((warning) => !faults.some(isTold(warning)))
      .toSorted((a, b) => worstFirst(warningLine(a, words), warningLine(b, words)))
      .map((warning) => textOf(warning, words)),
  ];
  return [...new Set(lines)];
};
