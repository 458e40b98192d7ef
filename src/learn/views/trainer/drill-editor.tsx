/** The panel beside the console in which a trainer creates a drill step by step. */
import { ChecksStep } from './checks-step.tsx';
import { useDrillDraft } from './draft-store.ts';
import { BreakStep, MistakeStep, SolveStep } from './record-steps.tsx';
import { RepairsStep } from './repairs-step.tsx';
import { TextsStep } from './texts-step.tsx';
import { SendStep, TryStep } from './try-step.tsx';
import type { SendDrill, DrillEditorService } from './editor-service.ts';

const STEPS = {
  break: BreakStep,
  solve: SolveStep,
  repairs: RepairsStep,
  checks: ChecksStep,
  texts: TextsStep,
  try: TryStep,
  mistake: MistakeStep,
  send: SendStep,
};

export function DrillEditor({ workshop, Send }: { workshop: DrillEditorService; Send: SendDrill }) {
  const { draft } = useDrillDraft();
  if (draft === null) return null;
  const { recording, step } = draft;
  if (recording === null) return <BreakStep draft={draft} workshop={workshop} />;
  const Step = STEPS[step];
  return <Step draft={{ ...draft, recording }} workshop={workshop} Send={Send} />;
}
