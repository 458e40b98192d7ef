/** The panes that simulate copies of the datacenter or navigate its history. */
import { Compare, ProvedAdvice } from '../../../app/dialogs/compare.tsx';
import { RisksInReport, Risks } from '../../../plan/pages/risks.tsx';
import type { PlayYears } from '../../../plan/years/model/forecast.ts';
import { readPresentStatus } from '../../../console/features/overview/present.ts';
import { ReportDialog } from '../../../console/features/report/report-dialog.tsx';
import { BranchesDialog } from '../../../console/features/time-strip/branches-dialog.tsx';
import { ContinueDialog } from '../../../console/features/time-strip/continue-dialog.tsx';
import { TimeStrip } from '../../../console/features/time-strip/time-strip.tsx';
import { WhyPane } from '../../../console/features/why/why-pane.tsx';
import { YearsAhead } from '../../../plan/years/views/years-ahead.tsx';
import { playYears } from '../../../plan/years/worker/client.ts';
import { startWhatIf } from '../../../simulation/what-if/client.ts';
import { AROUND, nothing, type Pane } from './pane.ts';
import { Options } from '../../../plan/pages/options.tsx';
import { ProposalInReport } from '../../../plan/pages/proposal.tsx';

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
  cost: (_, __, files) => <Options {...AROUND} files={files} />,
  risks: (_, __, files) => <Risks {...AROUND} files={files} />,
  'risks-paper': () => <RisksInReport {...AROUND} />,
  proposal: (_, __, files) => <ProposalInReport files={files} {...AROUND} />,
  years: () => <YearsAhead play={playFewYears} />,
  timeline: () => <TimeStrip {...AROUND} isOpen undo={{ id: 'undo', label: 'Undo', run: nothing }} />,
  branches: () => <BranchesDialog {...AROUND} />,
  continue: () => <ContinueDialog {...AROUND} />,
};
