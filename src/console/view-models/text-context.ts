import type { TextContext } from '../../simulation/domain/diagnosis/wording.ts';
import { momentText } from '../store/clock.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { nameOfIn } from '../store/name-of.ts';

/** The names and the clock of the datacenter that a window shows. */
export const textContextOf = (state: DatacenterState): TextContext => ({
  nameOf: nameOfIn(state.tables),
  // A getter, read only by texts that state the time left, so that other texts are not recomputed with every frame.
  get now() {
    return state.at;
  },
  clock: (time) => momentText(state.datacenter!.startsAt, time, state.at),
});
