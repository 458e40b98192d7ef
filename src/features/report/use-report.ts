import { useState } from 'react';
import { call } from '../../client/call.ts';
import { useClient } from '../../client/client.tsx';
import { fetchHistory } from '../../client/history.ts';
import type { NoLink, Period, Report } from '../../domain/outages/report.ts';
import { SECOND } from '../../domain/units.ts';
import type { Replacement } from '../../format/renamer.ts';
import { useOpeningState } from '../../store/hooks.tsx';
import { useWhatIf, type StartWhatIf } from '../../store/use-what-if.ts';
import { reportText, type ReportText } from './report-text.ts';
import { changesFor } from './report-changes.ts';
import type { ServiceOutage } from '../../domain/services/status.ts';

export type NeutralLink = { link: string | NoLink; names: Replacement[]; warning: string | undefined };

/** `replay` is the period that `link` plays. */
export type ReportDraft = {
  report: Report;
  text: ReportText;
  services: ServiceOutage[];
  replay: Period;
  link: string | NoLink;
};

export type ReportTools = {
  start: StartWhatIf;
  /** A link that replays a period of the current branch, or the reason why none can. */
  linkTo: (period: Period) => Promise<string | NoLink>;
  /** The same link with neutral names. */
  neutralLinkTo: (period: Period) => Promise<NeutralLink>;
};

/** `draft` is the report while the changes are still being tested. The history ends where it was when the dialog was opened. */
export const useReport = (isWanted: boolean, { start, linkTo }: ReportTools) => {
  const { transporter } = useClient();
  const { branch, tables, past, at } = useOpeningState();
  const to = past?.now ?? at;
  const [draft, setDraft] = useState<ReportDraft>();
  const state = useWhatIf(start, String(isWanted), async (whatIf, onProgress) => {
    if (!isWanted) return null;
    const asked = { query: { from: 0, to }, view: { branch, asOf: to } };
    const cost = await call(transporter, 'cost', asked);
    const { items: services } = await call(transporter, 'serviceOutages', asked);
    const history = await fetchHistory(transporter, branch, to);
    const names = Object.fromEntries(Array.from(tables.vms.values(), ({ id, name }) => [id, name]));
    const report = await whatIf.ask('report', { history, names }, onProgress);
    const replay = { from: Math.max(0, (report.chronicle.marks.at(0)?.at ?? 0) - SECOND), to };
    setDraft({ report, text: reportText(report, cost), services, replay, link: await linkTo(replay) });
    const advice = await whatIf.ask('advice', { history, changes: changesFor(report, tables) }, onProgress);
    whatIf.close();
    return advice;
  });
  return { state, draft: isWanted ? draft : undefined };
};
