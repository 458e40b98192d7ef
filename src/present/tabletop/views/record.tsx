/** The record of an exercise, on two pages. */
import { Facts, Signature } from '../../../console/components/paper/facts.tsx';
import { Footer } from '../../../console/components/paper/footer.tsx';
import { PaperPage } from '../../../console/components/paper/page.tsx';
import '../../../console/components/paper/paper.css';
import { PaperFigures, Table } from '../../../console/components/paper/table.tsx';
import { limitText } from '../../../simulation/domain/targets/time-text.ts';
import { clockAt } from '../model/clock.ts';
import { actionsOf, endingOf, type Ending, type ResultBar } from '../model/ending.ts';
import { toldAfter } from '../model/tabletop.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { OFF_HOURS_SHARE } from '../../../simulation/domain/business-figures/work-week.ts';
import type { Room } from './room.ts';

const TITLE = 'Tabletop exercise';
/** The others differ less. */
const MAX_SERVICES = 10;

/** A day without a time is the same in every time zone. */
export const dateText = (iso: string): string =>
  new Date(iso.includes('T') ? iso : `${iso}T12:00`).toLocaleDateString('en-US', { dateStyle: 'long' });

const resultText = ({ text, lost }: ResultBar) => (
  <>
    {text} <span>loses {lost}</span>
  </>
);

function Results({ ending: { services, costs, decisions }, currency }: { ending: Ending; currency: string }) {
  const more = services.length - MAX_SERVICES;
  const rows = services
    .slice(0, MAX_SERVICES)
    .map(({ name, ours, planned, difference, allowedMs, isMissed, costPerHour }) => ({
      label: costPerHour > 0 ? `${name}, ${amountText(costPerHour, currency)} an hour` : name,
      cells: [
        resultText(ours),
        resultText(planned),
        difference,
        allowedMs === null ? 'no target' : `${limitText(allowedMs)}${isMissed ? ': missed' : ''}`,
      ],
      isSum: false,
    }));
  const sum = {
    label: 'Cost of the downtime',
    cells: [costs.ours ?? 'No amount', costs.planned ?? 'No amount', '', ''],
    isSum: true,
  };
  return (
    <>
      <PaperFigures
        head={['Back after', 'Our decisions', 'Runbook', 'Difference', 'Allowed']}
        rows={[...rows, sum]}
      />
      <p className="ui-muted">
        {more > 0 && `The ${more} other services differ less. `}A time with ~ rests on an assumed wait. Costs
        follow the clock: outside working hours, stopped work counts {100 * OFF_HOURS_SHARE} %, and a shop
        sells less. So the same wait costs less if it ends on a weekend. Lost work is the most that can be
        lost, and has no price here. Neither have hardware, helpers, fines or a ransom.
      </p>
      {decisions.length > 0 && (
        <Table head={['Where we differed from the runbook', 'Extra cost']}>
          {decisions.map(({ answer, consequence, extraCost }) => (
            <tr key={answer.id}>
              <th scope="row">
                <b>{answer.done}.</b> {consequence}.{answer.unseen && ` Not simulated: ${answer.unseen}.`}
              </th>
              <td>{extraCost}</td>
            </tr>
          ))}
        </Table>
      )}
    </>
  );
}

function Answers({ room: { step, tabletop }, ending }: { room: Room; ending: Ending }) {
  return (
    <Table head={['Scenes', 'Time']}>
      {step.past.map((scene) => {
        const { id, atMs, news, role, question, chosen } = scene;
        const note = tabletop.notes[scene.id]?.trim();
        const { day, time } = clockAt(step, atMs);
        const recorded = ending.recorded.find((it) => it.scene === scene);
        const outcome = recorded && (chosen.toldAt === undefined ? 'Recorded, not simulated' : recorded.text);
        return (
          <tr key={id}>
            <th scope="row">
              {news} {question} ({role}) <b>{chosen.label}.</b> {outcome && `${outcome}.`}
              {note && <q>{note}</q>}
            </th>
            <td>
              Day {day}, {time}
            </td>
          </tr>
        );
      })}
    </Table>
  );
}

export function RecordPages(room: Room) {
  const { step, tabletop } = room;
  const ending = endingOf(step, tabletop.deadlineHours);
  const actions = actionsOf(step, tabletop).filter(({ text }) => text.trim() !== '');
  const { deadlineHours: hours, strike } = tabletop;
  const footer = (page: number) => (
    <Footer page={page} pages={2}>
      Simulated by Failover Lab. This is no test of the backups, and no legal advice.
    </Footer>
  );
  return (
    <section className="report-page tabletop-pages" aria-label="Pages">
      <PaperPage
        title={TITLE}
        label="Results"
        subject={tabletop.name}
        headline={ending.headline}
        detail={`The exercise: ${step.title}. It compares the decisions of the room with the runbook.`}
      >
        <p className="paper-simulated">
          <b>This was a simulated exercise, and no test of the backups.</b> No real system was used, and no
          data were restored.
        </p>
        <Facts
          facts={{
            Held: dateText(tabletop.heldAt),
            Participants: tabletop.participants.trim() || <span className="tabletop-blank" />,
            Deadline: `${hours === null ? 'Unknown' : `${hours} h from the alarm`}, for the ${toldAfter(strike)}`,
            Recorded: ending.recorded.map(({ scene, text }) => `${scene.title}: ${text}.`).join(' '),
          }}
        />
        <Results ending={ending} currency={step.currency} />
        {footer(1)}
      </PaperPage>
      <PaperPage
        title={TITLE}
        label="Answers and actions"
        subject={tabletop.name}
        headline="What we decided, and what we do next"
        detail={`Day 1 is the day of the disaster, a ${clockAt(step, 0).weekday}.`}
      >
        <Answers {...{ room, ending }} />
        <Table head={['Actions', 'Owner', 'Date']}>
          {(actions.length > 0 ? actions : [{ id: '', text: 'None', owner: '', date: '' }]).map(
            ({ id, text, owner, date }) => (
              <tr key={id}>
                <th scope="row">{text}</th>
                <td>{owner}</td>
                <td>{date && dateText(date)}</td>
              </tr>
            ),
          )}
        </Table>
        <Signature of="Facilitator" />
        <Signature of="Management" />
        {footer(2)}
      </PaperPage>
    </section>
  );
}
