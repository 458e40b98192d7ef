/**
 * The closing board. It shows the same failure on two designs, each as a day that fills with red, beside its price and
 * its loss.
 */
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { closingAt, HOUR_RANGE, type Insurance } from '../../../simulation/domain/replay/insurance.ts';
import { outageDayOf } from './day.ts';
import './board.css';

const percent = (share: number): string => `${100 * share}%`;

/** Slider positions per power of ten. */
const STEPS = 20;
const positionOf = (hour: number): number => Math.round(STEPS * Math.log10(hour / HOUR_RANGE.min));
const hourAt = (position: number): number =>
  Number((HOUR_RANGE.min * 10 ** (position / STEPS)).toPrecision(2));
const DECADES = [0, 1, 2, 3].map((decade) => hourAt(decade * STEPS));

/** A bar that covers less of the day than this has no room for its text inside. */
const WIDE_BAR = 0.6;

type SliderProps = { hour: number; text: string; currency: string; onChange: (hour: number) => void };

function Slider({ hour, text, currency, onChange }: SliderProps) {
  return (
    <div className="closing-slider">
      <input
        type="range"
        aria-label="Cost of a working hour"
        aria-valuetext={text}
        min={0}
        max={positionOf(HOUR_RANGE.max)}
        value={positionOf(Math.max(hour, HOUR_RANGE.min))}
        onChange={(event) => onChange(hourAt(event.target.valueAsNumber))}
      />
      <p aria-hidden="true">
        {DECADES.map((amount) => (
          <span key={amount}>{amountText(amount, currency)}</span>
        ))}
      </p>
    </div>
  );
}

/** Without `onHour`, as in print, the board has no slider. */
type ClosingProps = { insurance: Insurance; hour?: number | undefined; onHour?: (hour: number) => void };

export function ClosingBoard({ insurance, hour = insurance.workingHour, onHour }: ClosingProps) {
  const closing = closingAt(insurance, hour);
  const { ticks, bars } = outageDayOf(insurance.outages);
  return (
    <div className="closing">
      <div className="closing-head" aria-hidden="true">
        <p className="closing-ticks">
          {ticks.map(({ at, label }) => (
            <span key={at} style={{ left: percent(at) }}>
              {label}
            </span>
          ))}
        </p>
        <b>Price a year</b> <b>This one outage</b>
      </div>
      {closing.rows.map(({ name, detail, waited, price, extra, loss, reason }, i) => (
        <section key={name} className="closing-row" aria-label={name}>
          <h2>
            {name} <small>{detail}</small>
          </h2>
          <div className="closing-day">
            <i style={{ left: percent(bars[i].from), width: percent(bars[i].length) }} />
            <p
              data-inside={bars[i].length > WIDE_BAR || undefined}
              style={{ left: percent(bars[i].from + (bars[i].length > WIDE_BAR ? 0 : bars[i].length)) }}
            >
              Back at work after <b>{waited}</b>
            </p>
          </div>
          <p data-label="Price a year">
            <span className="ui-visually-hidden">Price a year</span> <b>{price}</b> <small>{extra}</small>
          </p>
          <p data-label="This one outage" data-tone="error">
            <span className="ui-visually-hidden">This one outage</span> <b>{loss}</b> <small>{reason}</small>
          </p>
        </section>
      ))}
      <p className="closing-order">
        <b>We buy</b> {closing.bought}: <b>{closing.payment}.</b>
      </p>
      <div className="closing-hour">
        <h2>An hour costs us</h2>
        {onHour && <Slider hour={hour} text={closing.hour} currency={insurance.currency} onChange={onHour} />}
        <p aria-live="polite" aria-atomic="true">
          <b>{closing.hour}</b> <small>{closing.whose}</small>
        </p>
      </div>
      <p className="closing-odds">
        <b>{closing.odds}</b> {closing.average} <span>{closing.note}</span>
      </p>
    </div>
  );
}
