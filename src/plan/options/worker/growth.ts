/** Plans machines at the size that they have by the end of the term. */
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { growthScaleOf } from '../../../simulation/domain/hosts/proposed-memory.ts';
import { figuresIn } from '../../../simulation/engine/business/figures/figures.ts';
import type { Findings } from '../../../simulation/domain/import/findings.ts';
import { type WorkloadVm, machinesIn } from '../../bill/worker/machines.ts';

export const growthScaleIn = (world: World): number => growthScaleOf(figuresIn(world));

/** Only the demand grows. The machines of a design keep today's settings. */
export const grownMachinesIn = (
  world: World,
  imported: Findings | undefined,
  scale = growthScaleIn(world),
): WorkloadVm[][] =>
  machinesIn(world, imported).map((machines) =>
    machines.map((it) => ({
      ...it,
      ramMB: scale * it.ramMB,
      processors: scale * it.processors,
      diskMB: scale * it.diskMB,
    })),
  );
