/** The record of a class: the verdicts with a line for each signature, then the scores of all learners. */
import { Table } from '../../../console/components/paper/table.tsx';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { columnKey, type ClassColumn } from '../../model/class-grid.ts';
import {
  agendaNamesOf,
  readyHeadline,
  realTitleOf,
  verdictText,
  type JudgedItem,
  type JudgedLearner,
} from '../../model/readiness.ts';
import { handedInOf, remarkOn, scoreOf } from './learner-sheets.tsx';
import { Facts, Signature } from '../../../console/components/paper/facts.tsx';
import { Grounds, sheetsOf, type RecordSheet } from './sheet.tsx';

const PER_SHEET = { signatures: 15, scores: 20, items: 20 };

function Verdicts({ learners }: { learners: JudgedLearner[] }) {
  return (
    <div className="record-verdicts">
      <Table head={['Learner', 'Handed in', 'Verdict', 'Signature']}>
        {learners.map((learner) => (
          <tr key={learner.key}>
            <th scope="row">{learner.name}</th>
            <td>{handedInOf(learner)}</td>
            <td>
              <Icon name={learner.verdict === 'ready' ? 'check' : 'warning'} />
              {verdictText(learner)}. {remarkOn(learner)}
            </td>
            <td aria-label="Line to sign" />
          </tr>
        ))}
      </Table>
    </div>
  );
}

const LESSON_MARKS = { completed: 'C', watched: 'W' };

const markOf = (item: JudgedItem) => (item.done ? LESSON_MARKS[item.done] : (scoreOf(item) ?? '–'));

const isShort = ({ isCounted, shortfall }: JudgedItem) => isCounted && shortfall !== null;

function Score({ learner, column }: { learner: JudgedLearner; column: ClassColumn }) {
  const items = learner.items.filter((one) => columnKey(one) === columnKey(column));
  const item = items.find(isShort) ?? items.at(0);
  return <td>{item && (isShort(item) ? <b>{markOf(item)}</b> : markOf(item))}</td>;
}

function Scores({
  learners,
  columns,
  from,
}: {
  learners: JudgedLearner[];
  columns: JudgedItem[];
  from: number;
}) {
  return (
    <>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It must be possible to scroll by keyboard. */}
      <div className="record-scores" role="group" aria-label="Scores" tabIndex={0}>
        <Table head={['Item', ...columns.map((_, index) => String(from + index))]}>
          {learners.map((learner) => (
            <tr key={learner.key}>
              <th scope="row">{learner.name}</th>
              {columns.map((column) => (
                <Score key={columnKey(column)} learner={learner} column={column} />
              ))}
            </tr>
          ))}
        </Table>
      </div>
      <ol className="record-key" start={from}>
        {columns.map((column) => (
          <li key={columnKey(column)}>{realTitleOf(column)}</li>
        ))}
      </ol>
    </>
  );
}

const KEY =
  'A frame marks what misses the rule. C: lesson completed. W: watched. –: not done, or no verified score that counts. Empty: not on the agenda.';

const sheetsOfAgenda = (learners: JudgedLearner[], rule: string): RecordSheet[] => {
  const agenda = agendaNamesOf(learners[0]);
  const items = learners.flatMap((learner) => learner.items);
  const columns = Array.from(
    Map.groupBy(items, columnKey).values(),
    (alike) => alike.find(({ attempt }) => attempt?.check.played) ?? alike[0],
  );
  // Other drills have datacenters of their own, which the record of each learner names.
  const played = new Set(
    items.flatMap(({ attempt }) => (attempt?.check.played?.role && attempt.check.played.datacenter) ?? []),
  );
  return [
    ...sheetsOf(learners, PER_SHEET.signatures).map((shown) => ({
      headline: readyHeadline(learners),
      detail: '',
      body: (
        <>
          <Facts facts={{ Agenda: agenda, Datacenter: [...played].join('; ') }} />
          <Verdicts learners={shown} />
          <Grounds rule={rule} />
          <Signature of="Trainer" />
        </>
      ),
    })),
    ...sheetsOf(learners, PER_SHEET.scores).flatMap((shown) =>
      sheetsOf(columns, PER_SHEET.items).map((some, index) => ({
        headline: 'Scores',
        detail: KEY,
        body: <Scores learners={shown} columns={some} from={1 + index * PER_SHEET.items} />,
      })),
    ),
  ];
};

/** Each agenda has its own sheets, so that nobody signs under the datacenter of another. */
export const classSheets = (learners: readonly JudgedLearner[], rule: string): RecordSheet[] =>
  [...Map.groupBy(learners, agendaNamesOf).values()].flatMap((group) => sheetsOfAgenda(group, rule));
