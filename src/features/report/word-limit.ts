/** Chooses what the page of a report has room for. The Markdown file has all of it. */
import { adviceDetail, adviceRows } from './report-text.ts';
import type { Page } from './report-parcels.ts';
import { headRows } from './report-head.ts';
import { sentence, isNamedIn } from './head-phrases.ts';
import { joined } from './harm-text.ts';
import type { Report, Remark } from '../../domain/outages/report.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';

type Content = Pick<Page, 'report' | 'text' | 'advice'>;

const MOST_WORDS = 325;
/** Headings, the key and the footer. */
const FIXED_WORDS = 36;
const UNPROTECTED = { least: 2, most: 5 };

const wordsIn = (...texts: readonly string[]): number => texts.join(' ').match(/\S+/g)?.length ?? 0;

/** A mark has its number twice, and its time in the list and perhaps on the axis. */
const wordsAround = ({ report, text, advice }: Content): number => {
  const { lanes, away, marks, stretches } = report.chronicle;
  return (
    FIXED_WORDS +
    3 * marks.length +
    (away.length > 0 ? 4 : 0) +
    Math.min(marks.length + 2, 6) +
    3 * (stretches.length - 1) +
    wordsIn(
      report.name,
      text.period,
      text.headline,

      ...text.figures.flatMap(({ label, value, caption }) => [label, value, caption]),
      ...[...lanes, ...away].flatMap(({ name, result }) => [name, result]),
      ...marks.map((it) => it.text),
      ...(advice
        ? [
            advice.title,
            adviceDetail(advice, report),
            ...adviceRows(advice, report).flatMap((it) => [it.label, it.text]),
          ]
        : []),
    )
  );
};

/** Without the lines that only repeat a cause of the headline. Those that mostly repeat the head come last. */
const warningsOf = (report: Report): Remark[] => {
  const down = joined(report).filter(
    ({ importance, causes }) => importance === 'stillDown' && causes.length === 1,
  );
  const faults = new Map(report.openFaults.map(({ state, event }) => [sentence(state), event]));
  const faultOf = ({ title, detail }: Remark) => (detail ? undefined : faults.get(title));
  const isRepeated = (it: Remark) =>
    Number(
      (report.down + report.frozen.length === 0 && !report.nextLoss && faultOf(it) !== undefined) ||
        (report.nextLoss !== null && isNamedIn(down, faults.get(it.title) ?? -1)),
    );
  const all = report.unprotected
    .filter((it) => !isNamedIn(down, faultOf(it) ?? -1))
    .sort((a, b) => isRepeated(a) - isRepeated(b));
  // While nothing is down, the head lists the open faults.
  const isListed = report.down + report.frozen.length === 0 && faults.size <= 3;
  const news = all.filter((it) => !isListed || faultOf(it) === undefined);
  return news.length > 0 ? news : all.slice(0, 1);
};

const without = (text: string, told: string): string =>
  told ? sentences(...text.split(told).map((it) => it.trim())) : text;

/** Leaves out what the head has word for word, so that the room goes to other facts. */
const newsAmong = (warnings: readonly Remark[], { report: { nextLoss, risk }, text }: Content): Remark[] => {
  const told = new Set([...text.lead, ...text.now]);
  const why = nextLoss && [...told].some((it) => it.includes(nextLoss.why)) ? sentence(nextLoss.why) : '';
  const isHeadline = (title: string) =>
    risk && title === sentence(risk.result) && text.headline.includes(risk.result);
  return warnings
    .filter(({ title, detail }) =>
      detail ? !told.has(sentences(title, detail)) && !told.has(detail) : !isHeadline(title),
    )
    .map((it) => ({ ...it, detail: without(it.detail, why) }));
};

const fitted = (page: Content) => {
  const room = MOST_WORDS - wordsAround(page);
  const told = new Set(page.text.lead);
  const warnings = newsAmong(warningsOf(page.report), page);
  const unprotected = warnings.slice(0, UNPROTECTED.most);
  const head = structuredClone(page.text);
  const marks = page.report.chronicle.marks.map((it) => ({
    ...it,
    note: without(it.note ?? '', told.has(page.report.reason) && it.isCause ? page.report.reason : ''),
  }));
  const texts = () => [
    ...head.lead,
    ...headRows(head).flatMap(({ label, text }) => [label, text]),
    ...marks.map(({ note }) => note),
    ...unprotected.flatMap(({ title, detail }) => [title, detail]),
  ];
  const beyond =
    (least: number, list: unknown[], index = -1) =>
    () =>
      list.length > least && list.splice(index, 1);
  const dropAside = () => {
    const aside = head.asides.pop();
    const row = [head.now, head.others].find((it) => aside && it.includes(aside));
    return row?.splice(row.indexOf(aside!), 1);
  };
  // A short note only counts machines, as the lanes do. A long one explains something.
  const dropNote = (isAny: boolean) => () => {
    const mark = marks
      .filter(({ note, isCause }) => note && (isAny || !isCause))
      .sort((a, b) => a.note.length - b.note.length)
      .at(0);
    return mark && Object.assign(mark, { note: '' });
  };
  // In this order. The last sentence of the lead tells what keeps the machines down.
  const cuts = [
    beyond(UNPROTECTED.least, unprotected),
    dropAside,
    dropNote(false),
    () => {
      const index = head.lead.findLastIndex((it) => head.details.includes(it));
      return index >= 0 && head.lead.splice(index, 1);
    },
    beyond(1, unprotected),
    beyond(2, head.others),
    dropNote(true),

    () => head.toDo !== page.report.outlook && Object.assign(head, { toDo: page.report.outlook }),
    beyond(2, head.lead, -2),
    beyond(1, head.others),
    beyond(1, head.now),
    beyond(0, unprotected),
    beyond(0, head.others),
    beyond(0, head.now),
    beyond(0, head.lead),
  ];
  for (const cut of cuts) while (wordsIn(...texts()) > room) if (!cut()) break;
  return {
    lead: head.lead.join(' '),
    rows: headRows(head),
    unprotected,
    warnings: warnings.length,
    advice: page.advice,
    marks,
  };
};

/** Advice on the past gives way to the worst risk of the present. */
export const withinLimit = (page: Content) => {
  const whole = fitted(page);
  return page.advice && whole.warnings > 0 && whole.unprotected.length === 0
    ? fitted({ ...page, advice: null })
    : whole;
};
