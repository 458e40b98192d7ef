import { useState } from 'react';
import { call } from '../../client/call.ts';
import { useClient } from '../../client/client.tsx';
import { fetchHistory } from '../../client/history.ts';
import type { NoLink, Period, Report } from '../../domain/outages/report.ts';
import { SECOND } from '../../domain/units.ts';
import type { Replacement } from '../../format/renamer.ts';
import { useStore } from '../../store/hooks.tsx';
import { useWhatIf, type StartWhatIf } from '../../store/use-what-if.ts';
import { failedLater, hasSequel } from './failed-later.ts';
import { changesFor } from './report-changes.ts';

export type NeutralLink = { link: string | NoLink; names: Replacement[]; warning: string | undefined };

/** `replay` is the period that `link` plays. */
export type ReportDraft = { report: Report; replay: Period; link: string | NoLink };

export type ReportTools = {
  start: StartWhatIf;
  /** A link that replays a period of the current branch, or the reason why none can. */
  linkTo: (period: Period) => Promise<string | NoLink>;
  /** The same link with neutral names. */
  neutralLinkTo: (period: Period) => Promise<NeutralLink>;
};

/** `draft` is the report while the changes are still being tested. */
export const useReport = (
  period: Period | null,
  incident: Report['incident'],
  { start, linkTo }: ReportTools,
) => {
  const { transporter } = useClient();
  const store = useStore();
  const key = JSON.stringify([period, incident?.planned]);
  // By period, because the link of a period that was left can arrive late.
  const [drafts, setDrafts] = useState<Partial<Record<string, ReportDraft>>>({});
  const state = useWhatIf(start, key, async (whatIf, onProgress) => {
    if (period === null) return null;
    const { branch, tables, facts, past, at } = store.getState();
    const asked = { query: period, view: { branch, asOf: past?.now ?? at } };
    const cost = await call(transporter, 'cost', asked);
    // Like the cost, this includes the time that services need after their virtual machines.
    const query = { ...period, to: period.to + cost.recoveryMs };
    const { items, total } = await call(transporter, 'serviceOutages', { ...asked, query });
    // What begins in that time belongs to the next incident.
    const own = items.filter(({ from }) => from <= period.to);
    const services = { items: own, total: total - items.length + own.length };
    const history = await fetchHistory(transporter, branch, period.to);
    const names = Object.fromEntries(Array.from(tables.vms.values(), ({ id, name }) => [id, name]));
    const replayed = await whatIf.ask('report', { history, period, names }, onProgress);
    const report = {
      ...replayed,
      moments: [...replayed.moments, ...failedLater(period, tables).toSorted((a, b) => a.at - b.at)],
      hasSequel: hasSequel(period, facts),
      cost,
      services,
      incident,
    };
    const replay = { from: Math.max(0, report.beganAt - SECOND), to: period.to };
    const link = await linkTo(replay);
    setDrafts((known) => ({ ...known, [key]: { report, replay, link } }));
    const changes = changesFor(report, tables);
    const withCauses = { ...period, beganAt: report.beganAt };
    const savings =
      changes.length === 0
        ? []
        : await whatIf.ask('savings', { history, period: withCauses, changes }, onProgress);
    whatIf.close();
    return savings;
  });
  return { state, draft: drafts[key] };
};
