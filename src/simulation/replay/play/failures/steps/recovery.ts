/** A played recovery, with all that its steps are read from. */
import type { SimEvent } from '../../../../domain/events.ts';
import type { PlayedDisaster } from '../../../../engine/answers/recovery/play-disaster.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import type { Survivors } from './survivors.ts';
import type { StagedFailure } from '../cases.ts';
import type { VmId } from '../../../../domain/ids.ts';

export type Recovery = PlayedDisaster &
  StagedFailure & {
    before: World;
    survivors: Survivors;
    events: readonly SimEvent[];
    needed: ReadonlyMap<string, ReadonlySet<VmId>>;
  };
