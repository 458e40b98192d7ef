/** The exports of a report: CSV, Markdown, print and the replay link. */
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { renamedTexts, type Rename } from '../../../../lib/format/renamer.ts';
import {
  textExportRequest,
  type ExportContent,
  type NeutralExportContent,
  type ExportRequest,
} from '../../../ui/export/export-request.ts';
import { reportCsvOf, markdownOf } from './files.ts';
import { LINK_LABEL, NO_LINK } from './text.ts';
import type { IncidentPage, ReportTools } from './use-report.ts';

const WITH_LINK =
  'Its replay link contains the whole datacenter and all its actions, including text that was typed in Connect.';

export const csvExport = ({ report: { name, machines, ...report } }: IncidentPage): ExportRequest =>
  textExportRequest('reportCsv', (rename) => ({
    title: `${rename(name)} report`,
    file: new Blob([reportCsvOf({ ...report, machines: renamedTexts(machines, rename) })], {
      type: 'text/csv',
    }),
    extension: 'csv',
  }));

/**
 * Builds an export of the page. Names cannot be replaced inside a link, so a neutral export gets a new link with the
 * neutral names.
 */
const pageExport =
  (
    kind: 'reportMarkdown' | 'reportPrint',
    pack: (page: IncidentPage, rename: Rename, link: IncidentPage['link']) => ExportContent,
  ) =>
  (page: IncidentPage, { neutralLinkTo }: ReportTools): ExportRequest => {
    const hasLink = typeof page.link === 'string';
    const exportRequest = textExportRequest(kind, async (rename, isNeutral) => {
      if (!isNeutral || !hasLink) return pack(page, rename, page.link);
      const { link, warning } = await neutralLinkTo(page.replay);
      return { ...pack(page, rename, link), warning };
    });
    return { ...exportRequest, also: hasLink ? WITH_LINK : undefined };
  };

export const markdownExport = pageExport('reportMarkdown', (page, rename, link) => ({
  title: `${rename(page.report.name)} report`,
  file: new Blob([markdownOf({ ...page, link }, rename)], { type: 'text/markdown' }),
  extension: 'md',
}));

const incidentPrint = pageExport('reportPrint', (page, rename, link) => ({
  print: (text) => {
    if (text === page.link) return typeof link === 'string' ? link : '';
    return text === LINK_LABEL && link !== null && typeof link === 'object'
      ? NO_LINK[link.because]
      : rename(text);
  },
}));

/** `page` is the Incident section, if it is printed. `others` has the titles of the other sections. */
export const printExport = (
  page: IncidentPage | null,
  others: readonly string[],
  tools: ReportTools,
): ExportRequest => {
  if (page === null) return textExportRequest('print', (rename) => ({ print: rename }));
  const exportRequest = incidentPrint(page, tools);
  const more = others.length > 0 && `It also has ${listed(others)}, with names from the whole datacenter.`;
  return { ...exportRequest, also: [exportRequest.also, more].filter(Boolean).join(' ') };
};

export const neutralReplayLink = async (
  { replay }: IncidentPage,
  { neutralLinkTo }: ReportTools,
): Promise<NeutralExportContent> => {
  const { link, ...rest } = await neutralLinkTo(replay);
  if (typeof link === 'object') throw new Error(NO_LINK[link.because]);
  return { ...rest, text: link };
};
