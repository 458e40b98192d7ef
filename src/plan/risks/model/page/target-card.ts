/** The card of a tile whose failure is compared with a target. */
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { same } from '../../../../lib/same.ts';
import { lostWorkText, noWayBackText, outcomeTimeText } from '../../../cost/model/cell-text.ts';
import { roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import { type FailureOutcome, hasNoWayBack } from '../../../cost/model/table.ts';
import type { Analysis } from '../analysis.ts';
import { fixScriptOf } from '../script.ts';
import {
  reasonText,
  titleOf,
  fixLabelsOf,
  type RiskCardData,
  type CardFix,
  isOfSingleHost,
  CLUSTERING,
} from './card.ts';
import type { FixOffer } from './offers.ts';
import type { RiskRow } from './rows.ts';
import type { TargetResult } from './target-page.ts';

/** Returns the index of the case with the same failure; null if the analysis has none, or has not played it yet. */
export const caseIndexOfTarget = (
  { cases, cells }: Analysis,
  { outcome: { shown, kind } }: TargetResult,
): number | null => {
  const place = cases.findIndex(
    (one) => one.kind === shown?.failure.kind && same(one.faults, shown.failure.faults),
  );
  return kind !== 'patching' && cells[place] ? place : null;
};

const impactText = (outcome: TargetResult['outcome']): string => {
  const { downtimeMs, lostWorkMs, note } = outcome;
  if (downtimeMs === null) return `The result is unknown${note ? `: ${note}` : ''}.`;
  if (hasNoWayBack(outcome)) return `There is ${noWayBackText(outcome)}, because ${outcome.cause}.`;
  if (downtimeMs === 0) return `No ${outcome.service ? 'service with a target' : 'machine'} goes down.`;
  const lost = lostWorkMs > 0 ? `, and up to ${roundedTimeText(lostWorkMs)} of work is lost` : '';
  return `${outcome.service ? `${outcome.service} is down for` : 'The longest outage lasts'} ${outcomeTimeText(outcome, 'about ')}${lost}.${outcome.keepsData ? ' The array keeps its data.' : ''}`;
};

const headingOf = ({ outcome: { kind, shown }, tile }: TargetResult): string => {
  if (kind === 'patching') return 'While the hosts are patched';
  if (!shown) return tile.title;
  if (kind === 'storage' && shown.cell.recovery && shown.failure.kind === 'array')
    return `If ${shown.failure.subject} is destroyed`;
  return shown.failure.kind === 'drive' ? `If ${shown.failure.subject} fail` : titleOf(shown.failure);
};

const causeOf = ({ kind, shown, downtimeMs, overload, cause, excess }: FailureOutcome): string => {
  if (excess) return `The machines restart, but that leaves ${excess.text}.`;
  if (overload) return 'The machines restart, but overload the processors until the repair.';
  if (!downtimeMs) return '';
  if (!shown || kind === 'patching') return cause ? `Machines stop, because ${cause}.` : '';
  if (shown.cell.failover && shown.cell.reasons.length === 0)
    return 'An administrator must fail over to the copies.';
  return shown.cell.recovery ? '' : reasonText(shown.cell.reasons);
};

const figureOf = (outcome: FailureOutcome) => ({
  value: outcomeTimeText(outcome),
  unit: '',
  note: outcome.lostWorkMs > 0 ? `loses ${lostWorkText(outcome.lostWorkMs)}` : '',
});

const fixOfOffer = (
  analysis: Analysis,
  row: RiskRow,
  today: FailureOutcome,
  { trial, after }: FixOffer,
): CardFix => ({
  ...fixLabelsOf(analysis, row, trial),
  ...(trial.changes.length === 1 && after.shown?.cell.failover && { text: 'The failover is manual.' }),
  trial,
  remedy: { found: trial, tried: [], advice: '' },
  script: fixScriptOf(trial, analysis, row.cluster),
  change: { today: figureOf(today), fixed: figureOf(after) },
});

const STATUS_PARTS = {
  met: { heading: 'Within your target', texts: ['No fix is needed.'] },
  accepted: { heading: 'You accept this risk', texts: ['To protect against it, set a target in Cost.'] },
  missed: {
    heading: 'No tested fix meets the target',
    texts: ['Compare other designs in Cost, or ease the target there.'],
  },
  ofService: {
    heading: 'No tested fix meets the target',
    texts: ['Compare other designs in Cost, or ease the service’s target in Setup.'],
  },
  left: {
    heading: 'Continuity has the verdict',
    texts: ['It judges each service, and says what to buy first.'],
  },
  unknown: {
    heading: 'This counts as missed',
    texts: ['Compare other designs in Cost, or accept the risk there.'],
  },
};

/** `isComplete`: all fixes have been played. */
export const targetCardOf = (
  analysis: Analysis,
  row: RiskRow,
  aim: TargetResult,
  isComplete: boolean,
): RiskCardData => {
  const { outcome, offer } = aim;
  const status = aim.isLeft ? 'left' : outcome.status;
  const place = caseIndexOfTarget(analysis, aim);
  const [heading, reason] = [headingOf(aim), causeOf(outcome)];
  const known =
    status === 'missed' && analysis.imported && isOfSingleHost(outcome.shown?.failure)
      ? CLUSTERING
      : STATUS_PARTS[status === 'missed' && outcome.target.isOwn ? 'ofService' : status];
  const details = status === 'missed' && !isComplete ? { heading: 'Testing fixes…', texts: [] } : known;
  return {
    // With an offer, the figures of the fix already show the downtime.
    parts: offer
      ? [{ heading, texts: [reason || impactText(outcome)] }]
      : [{ heading, texts: [sentences(reason, impactText(outcome))] }, details],
    place,
    fix: offer && fixOfOffer(analysis, row, outcome, offer),
    needsFiles: false,
    question: null,
  };
};
