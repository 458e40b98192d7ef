/** What Learn adds to the window. Each piece is loaded when it is first needed. */
import type { DialogRows, Slots } from '../console/routing/slots.ts';
import { lazyComponent } from '../console/ui/loading/lazy.tsx';
import { FILE_HOOKS } from './pages/file-hooks.ts';
import { learnDialogAt, learnDialogOf, SETUP_AGENDA, type LearnDialog } from './pages/learn-dialog.ts';

export type { LearnDialog };

const Learn = lazyComponent(async () => (await import('./pages/learn.tsx')).Learn);
const OnCall = lazyComponent(async () => (await import('./pages/on-call.tsx')).OnCall);
const DisasterDrill = lazyComponent(async () => (await import('./pages/disaster-drill.tsx')).DisasterDrill);
const NewAgenda = lazyComponent(async () => (await import('./pages/agenda/new-agenda.tsx')).NewAgenda);
const Results = lazyComponent(async () => (await import('./pages/trainer/results.tsx')).Results);

export const learnDialogs: DialogRows<LearnDialog> = {
  learn: {
    title: 'Learn',
    render: ({ asked, watched }, tools) => <Learn key={asked} {...{ asked, watched }} {...tools} />,
  },
  'on-call': { title: 'On call', render: (_, tools) => <OnCall {...tools} /> },
  'disaster-drill': {
    title: 'Practice it',
    render: (opened, tools) => <DisasterDrill {...opened} {...tools} />,
  },
  agenda: {
    title: 'Agenda',
    render: ({ isForSetup }, tools) => <NewAgenda isForSetup={isForSetup} {...tools} />,
  },
  results: { title: 'Results', render: (_, tools) => <Results {...tools} /> },
};

const sharedCourse = () => import('./pages/shared-course.ts');

export const learn: Slots<LearnDialog> = {
  dialogAt: learnDialogAt,
  learnDialog: learnDialogOf,
  agendaDialog: SETUP_AGENDA,
  drillDialog: (setup, strike) => ({ kind: 'disaster-drill', setup, strike }),
  searchItems: async () => (await import('./pages/search-items.ts')).SEARCH_ITEMS,
  Glossary: lazyComponent(async () => (await import('./pages/glossary.tsx')).GlossaryWithLessons),
  Background: lazyComponent(async () => (await import('./questions/answer.tsx')).Answer),
  Side: lazyComponent(async () => (await import('./pages/side.tsx')).LearnSide),
  Stage: lazyComponent(async () => (await import('./pages/stage.tsx')).StageWithTopics),
  guardAction: async (state, action) => {
    if (state.isRedacted) await (await import('./views/drill/board/guard.tsx')).guardInDrill(state, action);
  },
  fileHooks: FILE_HOOKS,
  readContent: async (content) => (await import('./pages/incoming.tsx')).readLearnContent(content),
  sharedKinds: {
    drill: async () => (await sharedCourse()).sharedDrill,
    agenda: async () => (await sharedCourse()).sharedAgenda,
  },
};
