import { DATACENTER_PANES } from './datacenter.tsx';
import { GUIDED_PANES } from './guided.tsx';
import { HARDWARE_PANES } from './hardware.tsx';
import { MACHINE_PANES } from './machines.tsx';
import type { Pane } from './pane.ts';
import { PLAYING_PANES } from './plays.tsx';
import { powershell } from './powershell.tsx';
import { TRAINER_PANES } from './trainer.tsx';

export const PANES: Record<string, Pane> = {
  ...MACHINE_PANES,
  ...HARDWARE_PANES,
  ...DATACENTER_PANES,
  ...PLAYING_PANES,
  ...GUIDED_PANES,
  ...TRAINER_PANES,
  powershell,
};
