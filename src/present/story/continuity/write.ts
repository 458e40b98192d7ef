/** Writes the talk about a continuity plan: the table, the worst disaster, and the same after the first purchase. */
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import { factsOf } from '../../../plan/risks/model/table/worst-fact.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { rangeText } from '../../../plan/risks/model/table/attack.ts';
import { playIn } from '../../../plan/risks/model/table/cause.ts';
import { headlineOf } from '../../../plan/risks/model/table/headline.ts';
import { cellsIn } from '../../../plan/risks/model/table/columns.ts';
import {
  gainOf,
  gainsDowntime,
  isSetting,
  purchaseText,
} from '../../../plan/risks/model/table/purchase-text.ts';
import { runbookOf } from '../../../plan/runbook/model/runbook.ts';
import {
  isSameStrike,
  strikeTitle,
  type RunbookStrike,
  FAILURE_LABELS,
} from '../../../simulation/domain/failures/strike.ts';
import type { RiskTable, Purchase } from '../../../plan/risks/model/table/table.ts';
import { ATTACK_CAVEAT, downtimeText } from '../../../plan/risks/model/table/text.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { STORY_FORMAT } from '../../../simulation/scenario/file-kind.ts';
import { fixed, MAX_SENTENCE, MAX_TITLE, notes } from '../beat-texts.ts';
import type { StoryInput } from '../schema.ts';
import { assumptionsBoard, purchaseBoard, resultsBoard } from './boards.ts';
import { stageStrike, type StagedStrike, type StrikeFile } from './stage.ts';
import { capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import { paperLeadOf } from '../../../plan/runbook/model/paper-lead.ts';
import { cellsOfPlay } from '../../../simulation/domain/failures/column.ts';
import { worstDisasterOf } from '../../../plan/risks/model/table/rows.ts';
import { OTHER_MACHINES } from '../../../simulation/domain/failures/rows.ts';

type Beat = StoryInput['beats'][number];

/** Returns the first sentence that fits a line. The last one must, so it has no names. */
export const fittingSentence = (...texts: string[]): string =>
  (texts.find(({ length }) => length <= MAX_SENTENCE) ?? texts.at(-1)!).replaceAll('{', '{{}');

/** Results without a copy come first, since a purchase may cure them all and still meet no more targets. */
const verdictText = (table: RiskTable): string => {
  const cells = cellsIn(table);
  const [lost, missed] = (['noCopy', 'missed'] as const).map(
    (it) => cells.filter(({ verdict }) => verdict === it).length,
  );
  const share = (count: number) => `${formatCount(count)} of ${formatCount(cells.length)}`;
  if (lost > 0) return `${share(lost)} results ${lost === 1 ? 'has' : 'have'} no copy to restore`;
  const worst = factsOf(table).at(0);
  if (worst === 'lost') return 'data outside our services has no copy to restore';
  if (worst === 'unknown') return 'the way back from a disaster is unknown';
  if (missed > 0)
    return `copies survive, but ${share(missed)} results ${missed === 1 ? 'falls' : 'fall'} short`;
  return cells.some(({ verdict }) => verdict === 'met')
    ? 'no result misses its target'
    : 'a copy is always left';
};

const resultsBeat = (title: string, when: string, table: RiskTable): Beat => {
  const { headline, cause } = headlineOf(table)!;
  return {
    title,
    screen: fittingSentence(`${when}, ${verdictText(table)}.`, `${capitalizeFirst(verdictText(table))}.`),
    table: resultsBoard(table),
    say: notes(
      headline,
      cause,
      'Each time is that of the worst failure of its kind for that service.',
      ...table.caveats,
    ),
  };
};

const MAX_FIGURES = 3;

/** How a failure ends, as its runbook says. */
const endingOf = (table: RiskTable, strike: RunbookStrike): Pick<Beat, 'result' | 'figures' | 'say'> => {
  const { headline, cause, steps, caveat, stranded } = runbookOf(table, strike);
  const cells = cellsOfPlay(table.services, playIn(table, strike));
  const back = cells.filter((cell) => !stranded.some(({ service }) => service === cell.service));
  const [last] = back.toSorted((a, b) => b.downtimeMs! - a.downtimeMs!);
  const { withoutCopy, unknown } = playIn(table, strike);
  if (unknown)
    return { result: fittingSentence(headline, 'The way back is unknown.'), say: notes(headline, cause) };
  const count = `${formatCount(back.length)} of ${formatCount(cells.length)}`;
  const missed = cells.filter(isMiss).length;
  const lostWorkMs = Math.max(0, ...back.map((cell) => cell.lostWorkMs ?? 0));
  const time = stranded.length === 0 && last.downtimeMs !== 0 && downtimeText(last, 'about ');
  return {
    result: fittingSentence(
      headline,
      ...(stranded.length === 0 && missed > 0
        ? [`${formatCount(missed)} of ${formatCount(cells.length)} services miss a target.`]
        : []),
      time && withoutCopy.length === 0
        ? `Every service is back within ${time}.`
        : `${count} services come back.`,
    ),
    // The figures are also shown while the disaster plays, so their labels must be true before its end.
    figures: fixed({
      'until all are back': time,
      'will come back': stranded.length > 0 && count,
      'of work lost': stranded.length === 0 && lostWorkMs > 0 && spanText(lostWorkMs),
      'without a copy': withoutCopy.length > 0 && formatQuantity(withoutCopy.length, 'machine'),
      // The notes have the range too, for when it does not fit.
      'in most real cases': time && rangeText([last]),
    }).slice(0, MAX_FIGURES),
    say: notes(headline, cause, caveat, ...steps.map(({ text }) => `${text}.`)),
  };
};

const struck = (strike: RunbookStrike, ...before: string[]): string =>
  fittingSentence(
    ...[strikeTitle(strike), FAILURE_LABELS[strike.failure]].map((it) => [...before, `${it}.`].join(' ')),
  );

const disasterBeats = (table: RiskTable, strike: RunbookStrike, staged: StagedStrike): Beat[] => {
  const [screen, ending] = [struck(strike), endingOf(table, strike)];
  const say =
    strike.failure === 'ransomware'
      ? 'It is Tuesday, 01:00. Every running machine is encrypted at once.'
      : 'It is Tuesday, 08:30.';
  const first = { title: 'Disaster', datacenter: 'today.json', screen, say, ...staged.strike };
  if (!staged.recovery) return [{ ...first, ...ending }];
  return [
    first,
    { title: 'Recovery', screen: 'We follow the recovery plan.', ...staged.recovery, ...ending },
  ];
};

/** A purchase may help one service and leave the end of the recovery as it was. The result then names that service. */
const endingWith = (table: RiskTable, { columns, changes }: Purchase, strike: RunbookStrike) => {
  const ending = endingOf({ ...table, columns: { ...table.columns, ...columns } }, strike);
  const change = changes.find(({ before, after }) =>
    [before, after].every((it) => isSameStrike(it.strike, strike)),
  );
  if (!change || ending.result !== endingOf(table, strike).result) return ending;
  const { service, downtimeMs } = change.after;
  const verb = gainsDowntime(change) ? (downtimeMs === 0 ? '' : 'is back in ') : 'loses ';
  const texts = [`${service} ${verb}${gainOf(change).gain}.`, `It helps ${service}.`];
  return texts.some(({ length }) => length <= MAX_SENTENCE)
    ? { ...ending, result: fittingSentence(...texts) }
    : ending;
};

const purchaseBeats = (
  table: RiskTable,
  purchase: Purchase,
  strike: RunbookStrike,
  staged: StagedStrike,
): Beat[] => {
  const { heading, effect, gain } = purchaseText(purchase, table);
  const after = { ...table, columns: { ...table.columns, ...purchase.columns } };
  const later = table.purchases.flatMap((it) =>
    it === purchase ? [] : `For another failure, ${purchaseText(it, table).heading}.`,
  );
  return [
    {
      title: 'Purchase',
      screen: isSetting(purchase)
        ? fittingSentence(`We would begin with ${purchase.title}.`, 'We would change this setting first.')
        : fittingSentence(`First, we would buy ${purchase.title}.`, 'We would buy this first.'),
      table: purchaseBoard(table, purchase),
      say: notes(`${heading}.`, `${effect} ${gain}.`, ...later),
    },
    {
      title: 'Same disaster',
      datacenter: 'purchase.json',
      screen: struck(strike, 'Again, after the purchase.'),
      ...staged.whole,
      ...endingWith(table, purchase, strike),
    },
    resultsBeat('After the purchase', 'With it', after),
  ];
};

/** `today` is `strike` on the setup, and `bought` the same after the first purchase, if there is one. */
export const continuityStory = (
  table: RiskTable,
  strike: RunbookStrike,
  today: StrikeFile,
  bought: StrikeFile | null,
): StoryInput => {
  const [open, proposal] = [stageStrike(today), bought && stageStrike(bought)];
  const title = `Continuity: ${table.name}`;
  const closing = {
    title: 'Assumptions',
    screen: 'Only a real test can confirm these times.',
    table: assumptionsBoard(table),
    say: notes(paperLeadOf(table).headline, `Ransomware: ${ATTACK_CAVEAT}`),
  };
  return {
    format: STORY_FORMAT,
    title: title.length <= MAX_TITLE ? title : 'Our continuity plan',
    takes: '5 minutes',
    audience: 'Those who answer for the business',
    shows: 'How long each service is down after a disaster, and what to buy first',
    datacenter: 'today.json',
    plain: true,
    beats: [
      {
        title: 'Today',
        screen: `We run ${formatQuantity(table.services.filter(({ name }) => name !== OTHER_MACHINES).length, 'service')} on ${formatQuantity(table.machines, 'machine')}.`,
        say: 'A service is what people do, such as taking orders. We simulated six failures, and the recovery from each.',
      },
      resultsBeat('Results', 'Today', table),
      ...disasterBeats(table, strike, open),
      ...(proposal ? purchaseBeats(table, worstDisasterOf(table)!.purchase!, strike, proposal) : []),
      ...(table.assumptions.length > 0 ? [closing] : []),
    ],
    files: { 'today.json': open.datacenter, ...(proposal && { 'purchase.json': proposal.datacenter }) },
  };
};
