/** What Plan adds to the window. Each piece is loaded when it is first needed. */
import type { DialogRows, Slots } from '../console/routing/slots.ts';
import { lazyComponent } from '../console/ui/loading/lazy.tsx';
import type { PlanDialog } from './import/import-dialog.ts';

export type { PlanDialog };

const Import = lazyComponent(async () => (await import('./import/import.tsx')).Import);

export const planDialogs: DialogRows<PlanDialog> = {
  import: {
    title: 'Import',
    render: ({ given, isAgain }, { files, goTo, onClose }) => (
      <Import {...{ given, isAgain, files, goTo, onClose }} />
    ),
  },
};

export const plan: Slots<PlanDialog> = {
  views: {
    'weak-points': lazyComponent(async () => (await import('./risks/risks.tsx')).Risks),
    continuity: lazyComponent(async () => (await import('./runbook/runbook.tsx')).Runbook),
    cost: lazyComponent(async () => (await import('./cost/cost.tsx')).Cost),
    assessment: lazyComponent(async () => (await import('./assessment/assessment.tsx')).Assessment),
  },
  importDialog: { kind: 'import' },
  reportSections: {
    risks: lazyComponent(async () => (await import('./risks/risks.tsx')).RisksInReport),
    cost: lazyComponent(async () => (await import('./cost/decision.tsx')).DecisionView),
    continuity: lazyComponent(async () => (await import('./runbook/in-report.tsx')).ContinuityInReport),
  },
  Background: lazyComponent(async () => (await import('./import/lost-import.ts')).LostImport),
  readContent: async (content) => (await import('./import/incoming.tsx')).readInventory(content),
  planCost: async (state) => (await import('./cost/worker/client.ts')).planCost(state),
};
