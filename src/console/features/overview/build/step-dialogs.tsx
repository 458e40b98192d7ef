/** The dialogs of the guided build. The view owns them, because its news pane remounts when the window gets narrow. */
import { FormatStep, LunsStep } from './disk-steps.tsx';
import { HostsStep } from './hosts-step.tsx';
import { MachineStep } from './machine-step.tsx';
import type { BuildStepProps } from './step-dialog.tsx';

const DIALOGS = { hosts: HostsStep, luns: LunsStep, format: FormatStep, machine: MachineStep };

export type DialogStep = keyof typeof DIALOGS;

export function StepDialogs({ step, onClose }: BuildStepProps & { step: DialogStep }) {
  const Opened = DIALOGS[step];
  return <Opened onClose={onClose} />;
}
