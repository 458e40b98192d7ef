/** The result on the stage: the room beside the runbook. */
import { Button } from '../../../console/ui/controls/button.tsx';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { limitText, spanText } from '../../../simulation/domain/targets/time-text.ts';
import { clockAt, midnightsUntil } from '../model/clock.ts';
import type { Ending, ResultBar, ServiceEnding } from '../model/ending.ts';
import type { TabletopStep } from '../model/tabletop.ts';
import type { Keeping } from './stage.tsx';

type EndingProps = { ending: Ending; step: TabletopStep; keeping: Keeping };

const SHOWN = { services: 3, decisions: 2, days: 14 };
/** A target is marked unless it would squeeze the bars. */
const MAX_TARGET_SHARE = 1.6;
/** A shorter bar has its text beside it. */
const FOR_TEXT = 0.52;

const percent = (share: number) => `${100 * share}%`;

function ResultLine({
  label,
  bar,
  scaleMs,
  showsLoss,
}: {
  label: string;
  bar: ResultBar;
  scaleMs: number;
  showsLoss: boolean;
}) {
  const share = (bar.ms ?? scaleMs) / scaleMs;
  const isInside = share >= FOR_TEXT;
  const text = (
    <>
      <span>{label}</span> <b>{bar.text + (showsLoss ? `, loses ${bar.lost}` : '')}</b>
    </>
  );
  return (
    <p data-never={bar.ms === null || undefined}>
      <span style={{ width: percent(share) }}>{isInside && text}</span>
      {!isInside && text}
    </p>
  );
}

function Bars({ services, step }: { services: ServiceEnding[]; step: TabletopStep }) {
  const longestMs = Math.max(1, ...services.flatMap(({ ours, planned }) => [ours.ms ?? 0, planned.ms ?? 0]));
  const markOf = ({ allowedMs }: ServiceEnding) =>
    allowedMs !== null && allowedMs <= MAX_TARGET_SHARE * longestMs ? allowedMs : 0;
  const hasNever = services.some(({ ours, planned }) => ours.ms === null || planned.ms === null);
  const scaleMs = Math.max(longestMs, ...services.map(markOf)) * (hasNever ? 1.2 : 1);
  const midnights = midnightsUntil(step, scaleMs * 0.93);
  return (
    <div className="tabletop-bars">
      <div aria-hidden="true">
        {(midnights.length <= SHOWN.days ? midnights : []).map((ms) => (
          <span key={ms} style={{ left: percent(ms / scaleMs) }}>
            {clockAt(step, ms).weekday.slice(0, 3)}
          </span>
        ))}
      </div>
      {services.map((service) => {
        const { name, ours, planned, hasOtherLoss: showsLoss, difference, allowedMs, isMissed } = service;
        return (
          <section key={name} aria-label={name}>
            <h2 data-may-cut>{name}</h2>
            <div>
              <ResultLine label="Our decisions" bar={ours} {...{ scaleMs, showsLoss }} />
              <ResultLine label="Runbook" bar={planned} {...{ scaleMs, showsLoss }} />
              {markOf(service) > 0 && <i style={{ left: percent(markOf(service) / scaleMs) }} />}
            </div>
            <p data-tone={isMissed ? 'error' : undefined}>
              <b>{difference}</b> {allowedMs !== null && <span>Allowed: {limitText(allowedMs)}</span>}
            </p>
          </section>
        );
      })}
    </div>
  );
}

function Decisions({ ending, keeping }: Omit<EndingProps, 'step'>) {
  const more = ending.decisions.length - SHOWN.decisions;
  return (
    <table aria-label="Decisions">
      <thead>
        <tr>
          <th>Where we differed from the runbook{more > 0 && ` (${more} more in the record)`}</th>
          <th>Extra cost</th>
        </tr>
      </thead>
      <tbody>
        {ending.decisions.slice(0, SHOWN.decisions).map(({ answer, consequence, extraCost }) => {
          const keep = keeping.of(answer);
          return (
            <tr key={answer.id}>
              <th scope="row">
                <b data-may-cut>{answer.done}</b> <span data-may-cut>{consequence}</span>
              </th>
              <td>{extraCost}</td>
              <td>
                {typeof keep === 'function' ? (
                  <Button onClick={keep}>Keep in the runbook</Button>
                ) : keep ? (
                  'Kept in the runbook'
                ) : (
                  answer.action && 'Becomes an action'
                )}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function Waits({ step: { waits } }: Pick<EndingProps, 'step'>) {
  const longest = waits.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs)).slice(0, SHOWN.services);
  return (
    <table aria-label="Assumed waits">
      <thead>
        <tr>
          <th colSpan={2}>We followed the runbook. It assumes these waits</th>
        </tr>
      </thead>
      <tbody>
        {longest.map(({ text, fromMs, toMs }) => (
          <tr key={text}>
            <th scope="row">
              <b data-may-cut>{text}</b>
            </th>
            <td>~{spanText(toMs - fromMs)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function EndingBoard({ ending, step, keeping }: EndingProps) {
  return (
    <div className="tabletop-ending">
      <Bars services={ending.services.slice(0, SHOWN.services)} step={step} />
      <div>
        {ending.decisions.length > 0 ? <Decisions {...{ ending, keeping }} /> : <Waits step={step} />}
        {keeping.problem && <p role="alert">{keeping.problem}</p>}
      </div>
      <table className="tabletop-recorded" aria-label="Recorded">
        <thead>
          <tr>
            <th colSpan={2}>Recorded, not simulated</th>
          </tr>
        </thead>
        <tbody>
          {ending.recorded.map(({ scene, text, isLate }) => (
            <tr key={scene.id}>
              <th scope="row">{scene.title}</th>
              <td data-tone={isLate ? 'warning' : undefined}>
                {isLate && <Icon name="warning" />} {text}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
