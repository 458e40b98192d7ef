/** What Plan adds to the window. Each piece is loaded when it is first needed. */
import type { DialogRows, Slots } from '../console/routing/slots.ts';
import { lazyComponent } from '../console/ui/loading/lazy.tsx';
import type { PlanDialog } from './pages/import-dialog.ts';

export type { PlanDialog };

const Import = lazyComponent(async () => (await import('./pages/import.tsx')).Import);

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
    'weak-points': lazyComponent(async () => (await import('./pages/risks.tsx')).Risks),
    continuity: lazyComponent(async () => (await import('./pages/runbook.tsx')).Runbook),
    cost: lazyComponent(async () => (await import('./pages/options.tsx')).Options),
    assessment: lazyComponent(async () => (await import('./pages/assessment.tsx')).Assessment),
  },
  importDialog: { kind: 'import' },
  reportSections: {
    risks: lazyComponent(async () => (await import('./pages/risks.tsx')).RisksInReport),
    cost: lazyComponent(async () => (await import('./pages/proposal.tsx')).ProposalInReport),
    continuity: lazyComponent(async () => (await import('./pages/in-report.tsx')).ContinuityInReport),
  },
  Background: lazyComponent(async () => (await import('./pages/lost-import.ts')).LostImport),
  readContent: async (content) => (await import('./pages/incoming.tsx')).readInventory(content),
  planCost: async (state) => (await import('./years/worker/averages/client.ts')).planCost(state),
};
