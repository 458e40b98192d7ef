/** Renders the headline, Overview, list of outages, stage and Report, and reads their texts about the current incident. */
import { QueryClientProvider } from '@tanstack/react-query';
import { cleanup, render, screen, waitFor } from '@testing-library/react';
import type { ApiFetch } from '../../api/client/call.ts';
import { ClientProvider, createQueryClient } from '../../console/api-hooks/client.tsx';
import { useHeadlineAnswers } from '../../console/api-hooks/film.ts';
import { useBusinessImpact } from '../../console/api-hooks/impact.ts';
import { readPresentStatus } from '../../console/features/overview/present.ts';
import { useReport, type ReportTools } from '../../console/features/report/incident/use-report.ts';
import { HeadlineBand } from '../../console/components/headline-band.tsx';
import { IncidentLine } from '../../console/features/outages/incident-line.tsx';
import { Figures } from '../../console/features/overview/figures.tsx';
import { useCaption } from '../../present/views/use-caption.ts';
import { LIVE } from '../../simulation/protocol/frames.ts';
import { startWhatIf } from '../../simulation/what-if/client.ts';
import { DatacenterProvider } from '../../console/store/hooks.tsx';
import type { Play } from '../actions/gestures.ts';

const REPORT_TOOLS: ReportTools = {
  start: startWhatIf,
  presentOf: readPresentStatus,
  linkTo: async () => '',
  neutralLinkTo: () => Promise.reject(new Error('not part of this test')),
};

function DefaultReport() {
  const text = useReport(true, REPORT_TOOLS).page?.text;
  return text && [...text.status, ...text.figures].map(({ label, value }) => `${label}: ${value}; `);
}

const Stage = () =>
  useCaption(false, useBusinessImpact()).figures.map(({ label, value }) => `${label}: ${value}; `);

type Observation = Pick<Awaited<ReturnType<Play['look']>>, 'api' | 'store'>;

export const apiFetchOf =
  ({ api }: Observation): ApiFetch =>
  (path, { method = 'GET' } = {}) =>
    api.send(`${method} ${path}`);

export const drawn = async (observation: Observation) => {
  const parts = {
    headline: <OpenBand />,
    figures: <Figures goTo={() => {}} />,
    line: <IncidentLine />,
    stage: <Stage />,
    report: <DefaultReport />,
  };
  render(
    <DatacenterProvider store={observation.store}>
      <QueryClientProvider client={createQueryClient()}>
        <ClientProvider client={{ apiFetch: apiFetchOf(observation), view: LIVE, run: 1 }}>
          {Object.entries(parts).map(([name, part]) => (
            <div key={name} data-testid={name}>
              {part}
            </div>
          ))}
        </ClientProvider>
      </QueryClientProvider>
    </DatacenterProvider>,
  );
  const read = (name: keyof typeof parts) => screen.getByTestId(name).textContent.replace(/\s+/g, ' ');
  await waitFor(() => {
    if (read('report') === '' || /…|–(?! ?not known)/.test(read('figures'))) throw new Error('still loading');
  });
  const texts = {
    headline: read('headline'),
    figures: read('figures'),
    line: read('line'),
    stage: read('stage'),
    report: read('report'),
  };
  cleanup();
  return texts;
};

function OpenBand() {
  return <HeadlineBand answers={useHeadlineAnswers()} />;
}
