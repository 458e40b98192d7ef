/** Chooses what the page of a report has room for. The Markdown file has all of it. */
import { headOf } from './report-head.ts';
import { adviceDetail, adviceRows } from './report-text.ts';
import type { Page } from './report-parcels.ts';

const MOST_WORDS = 325;
/** Headings, the key and the footer. */
const FIXED_WORDS = 36;
const UNPROTECTED = { least: 2, most: 5 };

const wordsIn = (...texts: readonly string[]): number => texts.join(' ').match(/\S+/g)?.length ?? 0;

/** A mark has its number twice, and its time in the list and perhaps on the axis. */
const wordsAround = ({ report, text, advice }: Page): number => {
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
      report.outlook,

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

/** The last warnings are the first to go, then the notes of the events, and only then the end of the lead. */
export const withinLimit = (page: Page) => {
  const room = MOST_WORDS - wordsAround(page);
  const unprotected = page.report.unprotected.slice(0, UNPROTECTED.most);
  const lead = headOf(page.report).slice(1);
  const marks = page.report.chronicle.marks.map((it) => ({ ...it, note: it.note ?? '' }));
  const texts = () => [
    ...lead,
    ...marks.map(({ note }) => note),
    ...unprotected.flatMap(({ title, detail }) => [title, detail]),
  ];
  while (wordsIn(...texts()) > room) {
    const noted = marks.findLast(({ note, isCause }) => note && !isCause) ?? marks.find(({ note }) => note);
    if (unprotected.length > UNPROTECTED.least) unprotected.pop();
    else if (noted) noted.note = '';
    else if (lead.pop() === undefined) break;
  }
  return { lead: lead.join(' '), unprotected, marks };
};
