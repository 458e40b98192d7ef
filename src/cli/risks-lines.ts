/** Formats a risk analysis as text, and as lines of JSON. */
import { sentences } from '../simulation/domain/diagnosis/wording.ts';
import { isSingle, stopsNothing, type Analysis, type Risk } from '../plan/risks/model/analysis.ts';
import { appliedLists } from '../plan/risks/model/applied.ts';
import { caveatsText } from '../plan/risks/model/caveats.ts';
import { checksOf } from '../plan/risks/model/checks.ts';
import { evidenceText, evidenceFixText } from '../plan/risks/model/evidence-text.ts';
import { footnoteOf, footnotesOf } from '../plan/risks/model/footnotes.ts';
import {
  doublesText,
  failsWithOneHost,
  headlineCaveats,
  risksHeadlineOf,
  restOfHeadline,
} from '../plan/risks/model/headline.ts';
import { marginsOf } from '../plan/risks/model/margin.ts';
import { caseOriginOf, originText } from '../plan/risks/model/origins.ts';
import { questionsOf } from '../plan/risks/model/in-risks.ts';
import { fixScriptOf } from '../plan/risks/model/script.ts';
import {
  caseTitle,
  caseCellText,
  freezeClause,
  KIND_LABELS,
  downReasonsText,
} from '../plan/risks/model/text.ts';
import {
  clusterSummaries,
  supportLines,
  verdictsSummary,
  type ClusterSummary,
} from '../plan/risks/model/summary.ts';
import { supportOf } from '../plan/risks/model/support.ts';
import { verdictsOf } from '../plan/risks/model/verdicts.ts';
import {
  fixFor,
  otherWeaknesses,
  remedyText,
  groupedRisks,
  riskEffect,
  riskTitle,
} from '../plan/risks/model/risk-text.ts';
import { formatCount } from '../lib/format/format.ts';
import { actionIn } from '../simulation/scenario/to-file.ts';

const present = (lines: (string | null)[]): string[] => lines.filter((line): line is string => Boolean(line));

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${line}`)];

const scriptIn = ({ remedy, worst }: Risk, analysis: Analysis): string =>
  remedy?.found ? fixScriptOf(remedy.found, analysis, analysis.cases[worst].cluster) : '';

const indented = (text: string): string[] => present(text.split('\n')).map((line) => `  ${line}`);

const pointLines = (point: Risk, index: number, analysis: Analysis): string[] =>
  section(
    `${index + 1}. ${riskTitle(point, analysis.cases)}`,
    present([
      point.origin ? `${originText(analysis, point)}.` : null,
      riskEffect(point, analysis.cases),
      downReasonsText(point.reasons),
      point.remedy && remedyText(point.remedy),
      ...indented(scriptIn(point, analysis)),
      point.origin === 'assumed' ? caveatsText(point.caveats) : null,
    ]),
  );

const clusterLines = ({ title, margin, lines, checks }: ClusterSummary): string[] =>
  section(
    title,
    present([
      margin?.text ?? null,
      ...lines.flatMap(({ label, text, ifAssumed }) => [
        label ? `${label}: ${text}` : text,
        ifAssumed && `  As simulated, with our assumptions: ${ifAssumed}`,
      ]),
      ...checks,
    ]),
  );

/** Returns the headline. For an import, it also returns the summaries that a reader needs before the details. */
const headLines = (analysis: Analysis): string[] => {
  const clusters = clusterSummaries(analysis);
  if (clusters.length === 0) return present([risksHeadlineOf(analysis), doublesText(analysis)]);
  return [
    sentences(verdictsSummary(analysis), restOfHeadline(analysis)),
    ...clusters.flatMap(clusterLines),
    ...section('Support', supportLines(analysis)),
    '',
    'Details',
  ];
};

/** Lists the failures. Those that stop nothing are only counted, by kind. */
const failureLines = (analysis: Analysis): string[] => {
  const played = analysis.cases.flatMap((one, index) => {
    const cell = analysis.cells[index];
    if (!cell || !(isSingle(one) || cell.verdict === 'unknown')) return [];
    const mark = caseOriginOf(analysis, one, cell.reasons) === 'assumed' ? ' (assumed)' : '';
    return { one, cell, mark, isQuiet: stopsNothing(cell) && cell.remark === null };
  });
  const countedLine = (freezes: boolean) => {
    const quiet = played.filter(({ isQuiet, cell }) => isQuiet && freezes === (cell.frozen !== undefined));
    const byKind = Map.groupBy(quiet, ({ one, mark }) => KIND_LABELS[one.kind].toLowerCase() + mark);
    const counts = Array.from(byKind, ([kind, { length }]) => `${formatCount(length)} × ${kind}`);
    const clause = freezeClause(quiet.map(({ cell }) => cell));
    return counts.length > 0 ? `Nothing goes down${clause}: ${counts.join(', ')}.` : [];
  };
  return [
    ...played.flatMap(({ one, cell, mark, isQuiet }) =>
      isQuiet ? [] : `${caseTitle(one)}${mark}: ${caseCellText(cell)}`,
    ),
    ...[true, false].flatMap(countedLine),
  ];
};

/** Returns the text report. Pairs of failures can number thousands, so it has only their totals and risks. */
export const riskLines = (analysis: Analysis): string[] => {
  const { known, double, assumed } = groupedRisks(analysis);
  return [
    ...appliedLists(analysis).flatMap(({ title, items }) => [...section(`${title}:`, items).slice(1), '']),
    ...headLines(analysis),
    ...known.flatMap((point, index) => pointLines(point, index, analysis)),
    ...section(
      'Also in your files',
      otherWeaknesses(analysis).flatMap((it) => [
        `${it.cluster}: ${evidenceText(it)} This ends with ${evidenceFixText(it)}.`,
        ...indented(fixScriptOf(fixFor(it), analysis, it.cluster ?? null)),
      ]),
    ),
    ...[...double, ...assumed].flatMap((point, index) => pointLines(point, known.length + index, analysis)),
    ...section(
      'Questions',
      questionsOf(analysis).map(({ text, hint }) => `${text} ${hint}`.trim()),
    ),
    ...section('Failures', [
      ...failureLines(analysis),
      ...present([analysis.imported ? doublesText(analysis) : null]),
    ]),
    ...section('Footnotes', footnotesOf(analysis)),
    ...section('Notes', analysis.notes),
  ];
};

/** Returns one case as JSON. Its `orders` (timed actions) can be copied into the datacenter file. */
export const caseJson = (analysis: Analysis, index: number): string => {
  const [one, played] = [analysis.cases[index], analysis.cells[index]!];
  const { kind, subject, hosts, cluster } = one;
  const { steps: _, orders, ...cell } = played;
  const failure = { case: index, failure: kind, subject, hosts, cluster };
  return JSON.stringify({
    kind: 'case',
    ...failure,
    text: caseCellText(played),
    ...cell,
    orders: orders.map(actionIn),
    ...(analysis.imported && { origin: caseOriginOf(analysis, one, cell.reasons) }),
  });
};

/** The lines that follow those of the cases. */
export const summaryJson = (analysis: Analysis): string[] => {
  const { cases, cells, weakPoints, capacities: _, ...survey } = analysis;
  const points = weakPoints.map(({ kind, remedy, ...point }, index) => ({
    kind: 'weakPoint',
    failure: kind,
    title: riskTitle(weakPoints[index], cases),
    ...point,
    isFootnote: footnoteOf(analysis, weakPoints[index]) !== null,
    remedy: remedy && {
      text: remedyText(remedy),
      ...remedy,
      script: scriptIn(weakPoints[index], analysis) || undefined,
    },
  }));
  const total = {
    kind: 'total',
    text: risksHeadlineOf(analysis),
    failsWithOneHost: failsWithOneHost(analysis),
    cases: cases.length,
    played: cells.filter((cell) => cell !== null && cell.verdict !== 'unknown').length,
    weakPoints: points.length,
    caveats: headlineCaveats(analysis),
    ...survey,
    ...(survey.applied && { appliedText: appliedLists(analysis) }),
    ...(survey.imported && {
      verdicts: verdictsOf(analysis).map((it) => ({
        ...it,
        checks: checksOf(analysis, it.cluster),
        support: supportOf(analysis, it.cluster),
      })),
      margins: marginsOf(analysis),
      questions: questionsOf(analysis),
    }),
  };
  return [...points, total].map((line) => JSON.stringify(line));
};
