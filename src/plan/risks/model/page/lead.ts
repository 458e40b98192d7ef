/**
 * The headline of the Risks page for one cluster, and the line below it. Both must also be true while the analysis
 * runs.
 */
import { formatQuantity } from '../../../../lib/format/format.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { caseLossOf, type Analysis } from '../analysis.ts';
import { verdictScopeOf } from '../gaps.ts';
import { alreadyText, manualText } from '../headline.ts';
import { hostVerdictOf, hostVerdictText, partlyPlayedText, survivalOf } from '../host-verdict.ts';
import { isOverloaded } from '../margin.ts';
import { lostDisksText } from '../text.ts';
import { changedText } from '../verdicts.ts';
import { afterVsan } from '../verdicts/on-hyper-v.ts';
import { fixLabels } from './fix-text.ts';
import { fixOf, countsAsRisk, type RiskSummary } from './risk.ts';
import type { RiskRow } from './rows.ts';
import { importFindingsOf, sortedRisks } from './tiles.ts';
import { capitalizeFirst, spelled } from './wording.ts';

export type Lead = { sentence: string; detail: string };

/** `isNamed`: the headline names the cluster, because the page has other rows or is about an import. */
type LeadContext = {
  analysis: Analysis;
  row: RiskRow;
  risks: readonly RiskSummary[];
  isNamed: boolean;
  isRunning: boolean;
};

const pointsText = (count: number): string => `${spelled(count)} weak point${count === 1 ? '' : 's'}`;

const hostCells = ({ analysis: { cases, cells }, row }: LeadContext) =>
  row.places.flatMap((place) =>
    cases[place].kind === 'host' && cells[place] ? { subject: cases[place].subject, cell: cells[place] } : [],
  );

const outOfService = ({ analysis: { broken = [] }, row }: LeadContext) =>
  broken.filter(({ name, state }) => state && row.hosts.has(name));

/** Returns a sentence such as "HVNODE02 is already down." */
const outText = (context: LeadContext): string => {
  const out = outOfService(context);
  if (out.length === 0) return '';
  const [{ name, state }] = out;
  if (out.length === 1) return `${name} is already ${state}.`;
  return `${capitalizeFirst(spelled(out.length))} hosts are already ${out.every((it) => it.state === state) ? state : 'out of service'}.`;
};

/**
 * Mentions active faults, because the page's diagram shows none except a host that is down. An import lists its faults
 * among its findings instead.
 */
const faultsText = ({ broken = [], imported }: Analysis): string | false =>
  !imported &&
  broken.some(({ isFault, state }) => isFault && !state) &&
  'The results include active faults, which are not drawn.';

/** Returns the words that follow the name of the cluster. `count`: its other risks, or 0 while that is not known. */
const predicateOf = (context: LeadContext, host: RiskSummary, count: number): string => {
  const { verdict, margin, cluster } = context.row;
  if (verdict?.isOnlyShort) return 'is short of memory after the loss of a host';
  const cells = hostCells(context);
  // The verdict on an import also counts what its files show.
  const ofFiles = verdict && (verdict.survives ? survivalOf(cells) : { survives: false as const, lost: [] });
  const own = ofFiles ?? hostVerdictOf(cells, host.all);
  const text = hostVerdictText(own, {
    isPlural: cluster === null && context.isNamed,
    isOneDown: outOfService(context).some(({ state }) => state === 'down'),
  });
  if (!own.survives) return text;
  if (margin && isOverloaded(margin)) return `${text}, but with overloaded processors`;
  return count > 0 && own.unprotected === 0 ? `${text}, but has ${pointsText(count)}` : text;
};

/**
 * Advises doing the fix first if it includes repairs; otherwise empty. Whether another fix is worth its price depends
 * on the targets.
 */
const repairText = ({ analysis, row }: LeadContext, first: RiskSummary): string => {
  const fix = fixOf(first)!;
  return fix.repairs ? `${fixLabels(fix, row.hosts.size, analysis.broken).heading} first.` : '';
};

/** Says how many risks have a tested fix. `isCounted`: the headline already gives the number of risks. */
const fixesText = (context: LeadContext, weak: readonly RiskSummary[], isCounted: boolean): string => {
  const fixed = weak.filter(fixOf);
  const isAll = fixed.length === weak.length;
  const some = fixed.length === 0 ? 'none' : isAll ? 'each' : spelled(fixed.length);
  const have = `${isAll || fixed.length < 2 ? 'has' : 'have'} a tested fix`;
  const count =
    weak.length === 1
      ? `${isCounted ? 'It' : 'This weak point'} has ${isAll ? 'a' : 'no'} tested fix.`
      : isCounted
        ? `${capitalizeFirst(some)} ${have}.`
        : isAll
          ? `${weak.length === 2 ? 'Both weak points' : `All ${pointsText(weak.length)}`} have a tested fix.`
          : `Of ${pointsText(weak.length)}, ${some} ${have}.`;
  return sentences(count, fixed.length > 0 && fixed[0].kind !== 'host' && repairText(context, fixed[0]));
};

/** About how many characters of reasons fit on the line. */
const MAX_CHARACTERS = 90;

const gapsText = ({ verdict }: RiskRow): string => {
  const all = [...new Set(verdict!.parts.gaps.map(({ lacks }) => lacks))];
  if (all.length === 0) return verdict!.parts.lead.at(0)?.text ?? '';
  const shown = all.filter((_, i) => i === 0 || all.slice(0, i + 1).join('; ').length <= MAX_CHARACTERS);
  const rest = all.length - shown.length;
  return `Why: ${shown.join('; ')}${rest > 0 ? `, and ${spelled(rest)} more reason${rest === 1 ? '' : 's'}` : ''}.`;
};

const answerOf = (context: LeadContext): Lead => {
  const { analysis, row, risks, isNamed, isRunning } = context;
  const host = risks.find(({ kind }) => kind === 'host');
  const always = sentences(faultsText(analysis), alreadyText(analysis), changedText(analysis));
  if (isRunning && (host?.state ?? 'waiting') === 'waiting')
    return { sentence: 'Playing the loss of each host…', detail: always };
  if (analysis.machines === 0)
    return { sentence: 'No virtual machine is available, so none can go down.', detail: always };
  if (!host) return { sentence: `No host of ${row.name} is running.`, detail: always };
  if (row.isEmpty)
    return {
      sentence: `No virtual machine is available on ${row.cluster === null ? 'the stand-alone hosts' : row.name}.`,
      detail: always,
    };
  if (host.state === 'unsure' && host.played < host.all)
    return {
      sentence: partlyPlayedText(host.played, host.all),
      detail: always,
    };
  const both = row.platform === 'both' && 'On VMware and Hyper-V alike.';
  if (row.verdict?.survives === null)
    return {
      sentence: `${analysis.imported!.isChanged ? 'Cannot' : 'Your files cannot'} tell whether ${row.cluster === null ? 'the stand-alone hosts survive' : `${row.name} survives`} the loss of a host.`,
      detail: sentences(gapsText(row), both, always),
    };
  const weak = analysis.isComplete ? sortedRisks(risks).filter(countsAsRisk) : [];
  const isCounted = host.state === 'fine' && weak.length > 0;
  const predicate = predicateOf(context, host, isCounted ? weak.length : 0);
  const findings = importFindingsOf(analysis, row).length;
  const isAllFine = analysis.isComplete && findings === 0 && risks.every(({ state }) => state === 'fine');
  return {
    sentence: `${isNamed ? `${row.name} ${predicate}` : capitalizeFirst(predicate)}.`,
    detail: sentences(
      lostDisksText(risks.map(({ cell }) => cell)),
      both,
      ...(row.platform === 'hyper-v' ? afterVsan(verdictScopeOf(analysis, row.cluster)) : []),
      weak.length > 0 && fixesText(context, weak, isCounted),
      findings > 0 &&
        weak.length === 0 &&
        `Your files show ${formatQuantity(findings, 'more thing')} to correct.`,
      isAllFine &&
        sentences(
          `No failure that was played leaves a machine down${analysis.cells.some((cell) => cell && caseLossOf(cell).down > 0) ? ' here, but some do elsewhere' : ''}.`,
          manualText(risks.map(({ cell }) => cell)),
        ),
      !analysis.isComplete && (isRunning ? 'Playing the other failures…' : 'The analysis was canceled.'),
      always,
    ),
  };
};

export const pageLeadOf = (context: LeadContext): Lead => {
  const { sentence, detail } = answerOf(context);
  return { sentence: sentences(outText(context), sentence), detail };
};
