/** Virtual machines that are changed or deleted. */
import { always, idle, off, type SwitchedOff } from './off.ts';

export const LIFECYCLE_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-532',
    'a machine gets no group',
    'made-highly-available-and-back',
    ['hyperv/availability.ts', 'joinCluster'],
    idle,
  ),
  off(
    'R-533',
    'a machine keeps its group',
    'made-highly-available-and-back',
    ['hyperv/availability.ts', 'becomeStandalone'],
    idle,
  ),
  off('R-530', 'a deleted machine stays', 'a-machine-is-deleted', ['hyperv/removal.ts', 'removeVm'], idle),
  off(
    'R-531',
    'no LUN goes with it',
    'a-machine-is-deleted',
    ['hyperv/own-luns.ts', 'lunsGoingWith'],
    always([]),
  ),
];
