/** What is still wrong at the end of a report. The console shows stopped clusters and faults beside its warnings. */
import { toldWarnings } from '../../domain/diagnosis/told-warnings.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';

/** Stopped clusters and the faults that no warning stands for come first, because a report cuts the list. */
export const warningsAtEnd = (world: World): string[] => {
  const warnings = warningsIn(world);
  const covered = new Set(warnings.flatMap(({ causes }) => causes.map(({ id }) => id)));
  const faults = Object.values(world.faults).flatMap(({ because }) =>
    covered.has(because) ? [] : (factOf(world.history, because) ?? []),
  );
  return [
    ...Object.values(world.clusters).flatMap(({ name, component }) =>
      component === null ? `${name} is not running.` : [],
    ),
    ...faults.map((fact) => `Still in effect: ${causeOf([fact], nameIn(world))!.text}.`),
    ...toldWarnings(warnings, wordsIn(world)).map(({ text }) => text),
  ];
};
