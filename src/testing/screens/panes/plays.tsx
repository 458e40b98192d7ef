/** The panes that simulate copies of the datacenter or navigate its history. */
import { Compare, ProvedAdvice } from '../../../app/dialogs/compare.tsx';
import { Cost } from '../../../app/views/cost.tsx';
import { DecisionView } from '../../../app/views/decision.tsx';
import { RisksInReport, Risks } from '../../../app/views/risks.tsx';
import type { PlayYears } from '../../../domain/years/forecast.ts';
import { readPresentStatus } from '../../../features/overview/present.ts';
import { ReportDialog } from '../../../features/report/report-dialog.tsx';
import { BranchesDialog } from '../../../features/time-strip/branches-dialog.tsx';
import { ContinueDialog } from '../../../features/time-strip/continue-dialog.tsx';
import { TimeStrip } from '../../../features/time-strip/time-strip.tsx';
import { WhyPane } from '../../../features/why/why-pane.tsx';
import { YearsAhead } from '../../../features/years/years-ahead.tsx';
import { playYears } from '../../../analysis/years/client.ts';
import { startWhatIf } from '../../../analysis/what-if/client.ts';
import { AROUND, nothing, type Pane } from './pane.ts';

/** Links are stubbed: a real one is compressed in another thread, which these tests cannot wait for. */
const REPORT_TOOLS = {
  start: startWhatIf,
  presentOf: readPresentStatus,
  linkTo: async () => 'http://lab.test/',
  neutralLinkTo: () => Promise.reject(new Error('not part of these tests')),
};

const playFewYears: PlayYears = (job, watch) => playYears({ ...job, years: 20 }, watch);

export const PLAYING_PANES: Record<string, Pane> = {
  compare: (words, store) => (
    <Compare
      key={store.getState().at}
      {...AROUND}
      request={words.length > 0 ? { practice: words.join(' ') as never } : {}}
    />
  ),
  advice: ([id]) => (
    <WhyPane
      {...AROUND}
      vm={id}
      proofs={(examined, changes) => <ProvedAdvice {...AROUND} examined={examined} changes={changes} />}
    />
  ),
  'incident-report': () => <ReportDialog {...AROUND} tools={REPORT_TOOLS} draw={nothing} />,
  cost: (_, __, files) => <Cost {...AROUND} files={files} />,
  risks: (_, __, files) => <Risks {...AROUND} files={files} />,
  'risks-paper': () => <RisksInReport {...AROUND} />,
  'decision-paper': (_, __, files) => <DecisionView files={files} {...AROUND} />,
  years: () => <YearsAhead play={playFewYears} />,
  timeline: () => <TimeStrip {...AROUND} isOpen undo={{ id: 'undo', label: 'Undo', run: nothing }} />,
  branches: () => <BranchesDialog {...AROUND} />,
  continue: () => <ContinueDialog {...AROUND} />,
};
