/** Evidence, assumptions and changes name virtual machines as the datacenter file does. The user may have renamed them since. */
import { CHANGES } from '../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { ImportFindings } from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';

/**
 * Maps each name in the file to the machine's current name, or to null if it was deleted. Machines are numbered in file
 * order.
 */
export const namesToday = ({ vms }: World, designed: Scenario['vms']): Map<string, string | null> =>
  new Map(
    designed.map(({ name }, i) => [name, Object.hasOwn(vms, `vm:${i + 1}`) ? vms[`vm:${i + 1}`].name : null]),
  );

export const renamedIn = (today: ReadonlyMap<string, string | null>): ImportFindings['renamed'] =>
  [...today].flatMap(([inFiles, name]) => (name === null || name === inFiles ? [] : { name, inFiles }));

/** Fixes need no translation: they find their evidence without the names of machines. */
export const withNamesOfFile = (
  fixCandidate: FixCandidate,
  renamed: ImportFindings['renamed'],
): FixCandidate => {
  const names = new Map(renamed.map(({ name, inFiles }) => [name, inFiles]));
  const changes = fixCandidate.changes.map((it) =>
    CHANGES[it.kind].of === 'vms' && names.has(it.name!) ? { ...it, name: names.get(it.name!)! } : it,
  );
  return { ...fixCandidate, changes };
};
