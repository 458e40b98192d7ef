/** The debrief's second page: every text, point and step. */
import type { ReactNode } from 'react';
import {
  STEP_OUTCOMES,
  takenStepText,
  type DrillVerdict,
  type VerdictRow,
  shortfallOf,
  type ComparedService,
  type ServiceFigures,
  excess,
} from '../../../simulation/domain/exercise/attempt.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useClockText, useTimeText } from '../../../console/store/clock.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { StatusShape } from '../../../console/ui/controls/status-badge.tsx';
import { Marked, Prose } from '../prose.tsx';
import { laneNamesOf, type Note } from './debrief-notes.ts';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import { GRACE_MS } from '../../../simulation/domain/exercise/drill.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';

type TopicProps = { title: string; isDangerous?: boolean | undefined; link?: ReactNode; children: ReactNode };

export function Topic({ title, isDangerous, link, children }: TopicProps) {
  return (
    <section className="debrief-topic" data-dangerous={isDangerous}>
      <div>
        <h3>
          <Marked text={title} />
        </h3>
        {link}
      </div>
      {children}
    </section>
  );
}

const figuresText = ({ downtimeMs, lostWorkMs }: ServiceFigures): string => {
  if (lostWorkMs === null) return 'No copy';
  // The lost work of a service that is down depends on the copy that it will get.
  if (downtimeMs === null) return 'Still down';
  const time = downtimeMs === 0 ? 'No downtime' : spanText(downtimeMs);
  return lostWorkMs > 0 ? `${time}, loses ${spanText(lostWorkMs)}` : time;
};

/** Beside days, the rounded times would hide a delay of minutes. */
const lateText = ({ downtimeMs, runbook }: ComparedService): string => {
  const ms = excess(downtimeMs, runbook.downtimeMs);
  return ms > GRACE_MS && ms < Infinity ? ` (${spanText(ms)} later)` : '';
};

type ServicesProps = { services: ComparedService[]; drill: ShownDrill; max?: number; link?: ReactNode };

/** Compares the services with the solution. With `max`, only those that differ most are listed. */
export function Services({ services, drill, max, link }: ServicesProps) {
  const timeText = useTimeText();
  const [{ name, model }, failsAt] = [laneNamesOf(drill), drill.disaster!.at];
  const worst = services
    .toSorted((a, b) => (shortfallOf(b) > shortfallOf(a) ? 1 : shortfallOf(b) < shortfallOf(a) ? -1 : 0))
    .slice(0, max);
  return (
    <Topic
      title={worst.length < services.length ? `${worst.length} of ${services.length} services` : 'Services'}
      link={link}
    >
      <table className="debrief-services">
        <thead>
          <tr>
            <th>Service</th>
            <th>{name}</th>
            <th>{model}</th>
          </tr>
        </thead>
        <tbody>
          {services
            .filter((it) => worst.includes(it))
            .map((it) => (
              <tr key={it.name}>
                <th scope="row">{it.name}</th>
                <td>
                  {shortfallOf(it) > GRACE_MS && (
                    <StatusShape status="error" title={`Worse than the ${model.toLowerCase()}`} />
                  )}{' '}
                  {figuresText(it)}
                  {lateText(it)}
                </td>
                <td>{figuresText(it.runbook)}</td>
              </tr>
            ))}
        </tbody>
      </table>
      <small className="ui-muted">The failure struck at {timeText(failsAt).slice(0, 'hh:mm'.length)}.</small>
    </Topic>
  );
}

function Row({ text, points, of, reason }: VerdictRow) {
  const [status, title] =
    points >= of
      ? (['good', 'All points'] as const)
      : points > 0
        ? (['warning', 'Some points'] as const)
        : (['error', 'No points'] as const);
  return (
    <li>
      <StatusShape status={points < 0 ? 'info' : status} title={points < 0 ? 'Deducted' : title} />
      <div>
        <Marked text={text} />
        <Prose text={reason} />
      </div>
      <b>{points < 0 ? `−${-points}` : `${points} of ${of}`}</b>
    </li>
  );
}

type DetailsProps = { drill: ShownDrill; verdict: DrillVerdict; notes: Note[]; onShow: (at: SimMs) => void };

export function Details({ drill, verdict, notes, onShow }: DetailsProps) {
  const clockText = useClockText();
  const { cause, missed, rows, steps, remaining = [], applications = [], alternatives = [] } = verdict;
  const texts = [
    { title: 'The hidden cause', text: cause },
    ...notes,
    { title: 'Still not repaired at the end', text: remaining.join(' ') },
    {
      title: 'Applications',
      text: applications
        .map(({ name, downtime }) => `The application of ${name} was unavailable for ${downtime}.`)
        .join(' '),
    },
    ...alternatives.map((way) => ({ title: 'Another way that passes', text: way.join('\n\n') })),
  ].filter(({ text }) => text);
  return (
    <div className="debrief-columns">
      <div>
        {verdict.services?.length ? <Services services={verdict.services} drill={drill} /> : null}
        {texts.map(({ text, ...topic }, index) => (
          <Topic key={index} {...topic}>
            <Prose text={text} />
          </Topic>
        ))}
        <Topic title="Steps taken">
          {steps.length === 0 && <p>No action was taken.</p>}
          <ol>
            {steps.map((step, index) => (
              <li key={index}>
                <LinkButton onClick={() => onShow(step.at)}>{clockText(step.at)}</LinkButton>
                <div>
                  <Marked text={takenStepText(step)} />
                  {step.outcome && <Prose text={STEP_OUTCOMES[step.outcome]} />}
                </div>
              </li>
            ))}
          </ol>
        </Topic>
      </div>
      <div>
        {missed && (
          <Topic title="Essential, and missed">
            <ul>
              {missed.map(({ text, reason }, index) => (
                <li key={index}>
                  <StatusShape status="error" title="Missed" />
                  <div>
                    <Marked text={text} />
                    <Prose text={reason} />
                  </div>
                </li>
              ))}
            </ul>
          </Topic>
        )}
        <Topic title="Points">
          <ul>
            {rows.map((row, index) => (
              <Row key={index} {...row} />
            ))}
          </ul>
        </Topic>
      </div>
    </div>
  );
}
