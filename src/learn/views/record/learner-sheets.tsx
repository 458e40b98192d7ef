/** The record of one learner: a sheet to sign, then further items, and the services in each disaster. */
import { Table } from '../../../console/components/paper/table.tsx';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { formatQuantity } from '../../../lib/format/format.ts';
import { verifiedScore } from '../../model/class-grid.ts';
import { agendaNamesOf, realTitleOf, type JudgedItem, type JudgedLearner } from '../../model/readiness.ts';
import { LESSON_STATES } from '../../model/result.ts';
import { localTime } from '../trainer/local-time.ts';
import { serviceSheets } from './service-sheets.tsx';
import { Facts, Signature } from '../../../console/components/paper/facts.tsx';
import { Grounds, sheetsOf, type RecordSheet } from './sheet.tsx';

const ITEMS = { first: 20, further: 32 };

/** Returns when the learner last saved a file, by the learner's clock. */
export const handedInOf = ({ agendas, results }: JudgedLearner): string =>
  [...agendas.flatMap(({ savedAt }) => savedAt ?? []), ...results.map(({ result }) => result.savedAt)]
    .map(localTime)
    .toSorted()
    .at(-1) ?? 'Not recorded';

/** Only a verified score is printed. */
export const scoreOf = ({ attempt }: JudgedItem): number | undefined => attempt && verifiedScore(attempt);

function Item({ item }: { item: JudgedItem }) {
  const { kind, done, attempt, shortfall, isCounted } = item;
  const title = realTitleOf(item);
  const number = attempt?.result.attempts;
  const playedOn = attempt?.check.played?.datacenter;
  const met = kind === 'lesson' ? 'Done' : `Passed${number ? ` in attempt ${number}` : ''}`;
  return (
    <tr data-short={(isCounted && shortfall !== null) || undefined}>
      <th scope="row">{title}</th>
      <td>{kind === 'lesson' ? "The lesson's sample" : playedOn === title ? "The drill's own" : playedOn}</td>
      <td>{done ? LESSON_STATES[done] : scoreOf(item)}</td>
      <td>
        {isCounted ? <Icon name={shortfall ? 'warning' : 'check'} /> : 'Not counted. '}
        {shortfall ?? met}
      </td>
    </tr>
  );
}

function Items({ items }: { items: JudgedItem[] }) {
  return (
    <div className="record-items">
      <Table head={['Exercised', 'Datacenter', 'Score', 'Result']}>
        {items.map((item, index) => (
          <Item key={index} item={item} />
        ))}
      </Table>
    </div>
  );
}

const leadOf = ({ name, verdict, missing, items }: JudgedLearner): Omit<RecordSheet, 'body'> => {
  const total = items.filter(({ isCounted }) => isCounted).length;
  if (verdict === 'unjudged') return { headline: `${name} was not judged.`, detail: `${missing[0]}.` };
  return verdict === 'ready'
    ? { headline: `${name} is ready.`, detail: `The rule is met in every item that counts (${total}).` }
    : {
        headline: `${name} is not ready yet.`,
        detail: `The rule is missed in ${missing.length} of ${formatQuantity(total, 'item')}.`,
      };
};

/** An edited score does not take away a verified one, but whoever signs must know of it. */
export const remarkOn = ({ results }: JudgedLearner): string => {
  const failed = results.filter(({ check }) => check.outcome === 'failed').length;
  return failed > 0 ? `${formatQuantity(failed, 'attempt')} failed the check.` : '';
};

export const learnerSheets = (learner: JudgedLearner, rule: string): RecordSheet[] => {
  const [first, ...further] = sheetsOf(learner.items, ITEMS.further, ITEMS.first);
  const agenda = agendaNamesOf(learner);
  const signed = (
    <>
      <Facts
        facts={{
          Agenda: agenda,
          'Handed in': handedInOf(learner),
          Remark: remarkOn(learner),
        }}
      />
      <Items items={first} />
      {further.length > 0 && <p>The list continues on the next page.</p>}
      <Grounds rule={rule} />
      <Signature of={`Learner: ${learner.name}`} />
      <Signature of="Trainer" />
    </>
  );
  return [
    { ...leadOf(learner), body: signed },
    ...further.map((items) => ({
      headline: `${learner.name}: further items`,
      detail: '',
      body: <Items items={items} />,
    })),
    ...serviceSheets(learner),
  ];
};
