/** The forecast of the move of a virtual machine with its files. */
import type { Refusal } from '../domain/refusals.ts';
import type { MoveChoice, MoveForecast } from '../domain/machines/vm-move.ts';

export type StorageQueries = {
  /** A refusal only if the virtual machine, the host or the LUN does not exist. */
  moveForecast: { args: MoveChoice; answer: MoveForecast | Refusal };
};
