/** What will be played in a datacenter, and what will not. */
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { Survey } from '../model/analysis.ts';
import { unavailableIn } from '../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { blockerOf } from '../../../simulation/engine/answers/diagnosis/machines.ts';

import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { brokenPartsIn } from './broken.ts';
import { capacitiesIn } from './capacity.ts';
import { doubleCases } from './double-cases.ts';
import { realCases } from './imported.ts';
import { isHighlyAvailable } from '../../../simulation/replay/play/failures/reasons.ts';
import { singleCases } from './single-cases.ts';
import type { Testbed } from './testbed.ts';
import { hasReplicas } from '../../../simulation/engine/manage/replica/ends.ts';
import { sourcesIn } from '../../../simulation/engine/hardware/array-pair.ts';

const ONLY_AFTER_LOSSES =
  'An administrator fails over only after the loss of a site, an array or a host without a cluster. Where copies are sent at intervals, that loss is judged just before one arrives.';

/** `at` is the analyzed moment. */
export const surveyOf = ({ world, imported, origins }: Testbed, at: SimMs, singlesOnly: boolean): Survey => {
  const available = Object.values(world.vms).filter(isServing);
  const unavailable = unavailableIn(world).map((id) => world.vms[id]);
  const alreadyDown = unavailable
    .filter((vm) => blockerOf(world, vm).kind !== 'stopped')
    .map(({ name }) => name);
  const stopped = unavailable.length - alreadyDown.length;
  const singles = singleCases(world);
  const broken = brokenPartsIn(world, singles.broken);
  const real = realCases(singles.cases, world, imported?.evidence);
  const doubles = singlesOnly
    ? { cases: [], notes: ['Only single failures are played.'] }
    : doubleCases(world);
  const notes = [
    (hasReplicas(world) || sourcesIn(world).length > 0) && ONLY_AFTER_LOSSES,
    world.now > at &&
      `The datacenter is still changing, so each case begins ${formatDuration(world.now - at)} later, when it is at rest.`,
    singles.broken.length > 0 && `Already off or broken, and not played: ${listed(singles.broken, 8)}.`,
    alreadyDown.length > 0 && `Already down, and not counted: ${listed(alreadyDown, 8)}.`,
    stopped > 0 &&
      `Not counted: ${formatQuantity(stopped, 'virtual machine that is', 'virtual machines that are')} off, saved or paused from the start.`,
    ...real.notes,
  ];
  return {
    at,
    startsAt: world.now,
    cases: [...real.cases, ...doubles.cases],
    machines: available.length,
    highlyAvailable: available.filter((vm) => isHighlyAvailable(world, vm)).length,
    alreadyDown,
    ...(broken.length > 0 && { broken }),
    notes: [...notes.filter((note) => note !== false), ...doubles.notes],
    ...(imported && { imported, capacities: capacitiesIn(world, imported.evidence, origins) }),
    ...(origins.applied && { applied: origins.applied }),
  };
};
