/** The sheets that compare each service in a learner's disasters with the runbook. */
import { Table } from '../../../console/components/paper/table.tsx';
import { formatDuration } from '../../../lib/format/format.ts';
import { attemptDowntimeText, type ServiceFigures } from '../../../simulation/domain/exercise/attempt.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { realTitleOf, type JudgedItem, type JudgedLearner } from '../../model/readiness.ts';
import { sheetsOf, type RecordSheet } from './sheet.tsx';

const ROWS = 28;

const downtimeText = (ms: SimMs | null) => (ms === null ? 'Not back' : attemptDowntimeText(ms));
const lossText = ({ downtimeMs, lostWorkMs }: ServiceFigures): string => {
  if (lostWorkMs === null) return 'All';
  if (downtimeMs === null) return 'Not known yet';
  return lostWorkMs === 0 ? 'None' : formatDuration(lostWorkMs);
};

const headingOf = (item: JudgedItem): string =>
  `${realTitleOf(item)} (failure at ${item.attempt!.check.played!.failureTime})`;

export const serviceSheets = ({ name, items }: JudgedLearner): RecordSheet[] => {
  const rows = items.flatMap((item) =>
    item.attempt?.check.outcome === 'verified'
      ? (item.attempt.check.played?.services ?? []).map((service) => ({ item, service }))
      : [],
  );
  if (rows.length === 0) return [];
  return sheetsOf(rows, ROWS).map((shown) => ({
    headline: `${name}: services after each disaster`,
    detail:
      "Simulated downtime and lost work in the attempt that counts, beside those of the drill's solution, its runbook.",
    body: Array.from(
      Map.groupBy(shown, ({ item }) => item),
      ([item, some], index) => (
        <div key={index} className="record-services">
          <Table head={[headingOf(item), 'Downtime', 'By the runbook', 'Work lost', 'By the runbook']}>
            {some.map(({ service: { name: service, runbook, ...own } }) => (
              <tr key={service}>
                <th scope="row">{service}</th>
                <td>{downtimeText(own.downtimeMs)}</td>
                <td>{downtimeText(runbook.downtimeMs)}</td>
                <td>{lossText(own)}</td>
                <td>{lossText(runbook)}</td>
              </tr>
            ))}
          </Table>
        </div>
      ),
    ),
  }));
};
