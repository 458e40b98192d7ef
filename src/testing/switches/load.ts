/** Load and placement. */
import { NO_LOAD } from '../../domain/utilisation.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

export const LOAD_SWITCHES: readonly SwitchedOff[] = [
  off('R-880', 'hosts have no load', 'a-surge-of-load', ['load/present.ts', 'loadOfHost'], always(NO_LOAD)),
  off('F-60', 'a surge changes no load', 'a-surge-of-load', ['hyperv/surge.ts', 'setSurge'], idle),
];
