/** Joins the four parts to the window. No other file of the page imports them. */
import type { ConsoleDialog } from '../console/routing/console-dialog.ts';
import type { Slots } from '../console/routing/slots.ts';
import { learn, learnDialogs, type LearnDialog } from '../learn/index.tsx';
import { plan, planDialogs, type PlanDialog } from '../plan/index.tsx';
import { powerShell } from '../powershell/index.tsx';
import { present } from '../present/index.tsx';

export type OpenedDialog = ConsoleDialog | PlanDialog | LearnDialog;

export const PART_DIALOGS = { ...planDialogs, ...learnDialogs };

export const PARTS: readonly Slots<OpenedDialog>[] = [plan, present, learn, powerShell];

/** For the slots that take one piece. The later part wins, so Learn adds its topics to the stage of Present. */
export const SLOTS: Slots<OpenedDialog> = Object.assign({}, ...PARTS);
