/** The learner's run above the solution's, on one time axis. In a narrow window the axis runs downward. */
import type { CSSProperties, KeyboardEvent } from 'react';
import type { Lane, LanePart, Review } from '../../../simulation/domain/exercise/review.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { useTimeText, type ClockText } from '../../../console/store/clock.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { useWidth } from '../../../console/ui/layout/use-width.ts';
import { wholeFigures } from '../../../console/ui/text/whole-figures.ts';
import {
  changeTimesIn,
  debriefMarksOf,
  MAX_TICKS,
  debriefScaleOf,
  type Mark,
  disasterScaleOf,
} from './debrief-layout.ts';
import { wordsIn } from './debrief-notes.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import './debrief-axis.css';

type AxisProps = {
  review: Review;
  /** What the lanes of the learner and of the solution are called. */
  name: string;
  model: string;
  start: SimMs;
  /** The axis counts the time since a disaster at `start`. */
  isDisaster: boolean;
  end: SimMs;
  onShow: (at: SimMs) => void;
};

type TimeTextProps = { timeText: ClockText };

const useAxisTimeText = (start: SimMs, isDisaster: boolean): ClockText => {
  const timeText = useTimeText();
  return isDisaster ? (at) => (at > start ? spanText(at - start) : '0') : timeText;
};

const LABELED_PARTS = 2;
const PX_PER_CHARACTER = 9;

/** Returns the most words that the axis needs apart from the labels of its pins. */
export const wordsOfAxis = ({ own, solution, flags, limit }: Review, name: string): number =>
  MAX_TICKS +
  wordsIn(name, 'Solution', limit?.text, ...flags.map(({ text, note }) => `1 ${text} ${note}`)) +
  wordsIn(
    ...[own, solution].flatMap(({ total, parts }) => [
      total,
      'Available',
      ...labeled(parts).map(({ label }) => label),
    ]),
  );

const labeled = (parts: readonly LanePart[]): LanePart[] =>
  parts.toSorted((a, b) => b.to - b.from - (a.to - a.from)).slice(0, LABELED_PARTS);

const placed = (values: Record<string, number>): CSSProperties =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [`--${name}`, value]));

const rowsOf = (marks: readonly Mark[]): number =>
  Math.max(1, ...marks.map(({ row, flag }) => row + (flag ? 2 : 1)));

const MOVES: Partial<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** The axis is one tab stop, and the arrow keys move between its marks. */
const moveFocus = ({ key, currentTarget }: KeyboardEvent<HTMLElement>) => {
  const marks = [...currentTarget.querySelectorAll('button')];
  marks[marks.indexOf(document.activeElement as HTMLButtonElement) + (MOVES[key] ?? NaN)]?.focus();
};

type CellMark = Pick<Mark, 'flag' | 'label' | 'isReturn'>;

const classOf = ({ flag, isReturn }: CellMark): string =>
  `debrief-mark${flag ? ' debrief-flag' : isReturn ? ' debrief-return' : ''}`;

function MarkText({ mark: { flag, label, isReturn } }: { mark: CellMark }) {
  return (
    <>
      <i>{isReturn ? <Icon name="check" size={12} /> : flag?.number}</i>
      {label && (
        <span>
          {wholeFigures(label)} {flag && <small>{wholeFigures(flag.note)}</small>}
        </span>
      )}
    </>
  );
}

function Marks({ marks, onShow, timeText }: { marks: Mark[]; onShow?: AxisProps['onShow'] } & TimeTextProps) {
  const Tag = onShow ? 'button' : 'span';
  return (
    <div
      className={onShow ? 'debrief-above' : 'debrief-below'}
      style={placed({ rows: rowsOf(marks) })}
      {...(onShow &&
        marks.length > 0 && {
          role: 'toolbar',
          'aria-label': 'Show a step in the console',
          onKeyDown: moveFocus,
        })}
    >
      {marks.map((mark, index) => {
        const tip = `${timeText(mark.at)} ${mark.isReturn ? 'Back: ' : ''}${mark.text}`;
        return (
          <Tag
            key={index}
            className={classOf(mark)}
            data-flipped={mark.isFlipped || undefined}
            style={placed({ at: mark.place, row: mark.row })}
            title={tip}
            aria-label={
              mark.flag ? undefined : mark.label && mark.label !== mark.text ? `${mark.label}: ${tip}` : tip
            }
            {...(onShow
              ? { tabIndex: index === 0 ? 0 : -1, onClick: () => onShow(mark.at) }
              : { role: 'img' })}
          >
            <MarkText mark={mark} />
          </Tag>
        );
      })}
    </div>
  );
}

function LaneName({ name, lane }: { name: string; lane: Lane }) {
  return (
    <p className="debrief-name">
      <strong>{name}</strong> {wholeFigures(lane.total)}
    </p>
  );
}

type BarProps = { lane: Lane; placeOf: (at: SimMs) => number; width: number; end: SimMs } & TimeTextProps;

function Bar({ lane: { parts }, placeOf, width, end, timeText }: BarProps) {
  const last = parts.at(-1);
  return (
    <div className="debrief-bar">
      {parts.map((part) => {
        const { from, to, kind, label } = part;
        const [at, length] = [placeOf(from), placeOf(to) - placeOf(from)];
        const tip = `${label}, ${timeText(from)} to ${timeText(to)}`;
        return (
          <b
            key={from}
            data-kind={kind}
            style={placed({ at, length })}
            role="img"
            aria-label={tip}
            title={tip}
          >
            {labeled(parts).includes(part) && length * width > (label.length + 1) * PX_PER_CHARACTER && label}
          </b>
        );
      })}
      {last && last.to < end && (
        <span style={placed({ at: placeOf(last.to) })}>
          <Icon name="check" /> Available
        </span>
      )}
    </div>
  );
}

/** `words` limits the labels of the steps without a flag. */
export function Axis({
  review,
  name,
  model,
  start,
  isDisaster,
  end,
  onShow,
  words,
}: AxisProps & { words: number }) {
  const timeText = useAxisTimeText(start, isDisaster);
  const [width, ref] = useWidth(980);
  const changes = changeTimesIn(review, start, end);
  const { placeOf, ticks, skips } = isDisaster ? disasterScaleOf(changes, timeText) : debriefScaleOf(changes);
  const marks = debriefMarksOf(review, { placeOf, width, words });
  const { own, solution, limit } = review;
  const digits = !isDisaster && ticks.every((at) => at % MINUTE === 0) ? 'hh:mm'.length : undefined;
  return (
    <section className="debrief-axis" aria-label="The attempt and the solution">
      <Marks marks={marks.own} {...{ onShow, timeText }} />
      <LaneName name={name} lane={own} />
      <Bar lane={own} {...{ placeOf, width, end, timeText }} />
      <LaneName name={model} lane={solution} />
      <Bar lane={solution} {...{ placeOf, width, end, timeText }} />
      <Marks marks={marks.solution} timeText={timeText} />
      <div className="debrief-ticks" ref={ref} style={placed({ rows: rowsOf(marks.solution) })}>
        {ticks.map((at) => (
          <time key={at} style={placed({ at: placeOf(at) })}>
            {timeText(at).slice(0, digits)}
          </time>
        ))}
        {skips.map((at) => (
          <i key={at} style={placed({ at })} title="Time without a change is skipped" />
        ))}
        {limit && <b style={placed({ at: placeOf(limit.at) })}>{limit.text}</b>}
      </div>
    </section>
  );
}

function Cell({
  lane,
  at,
  marks,
  onShow,
}: {
  lane: Lane;
  at: SimMs;
  marks: CellMark[];
  onShow?: AxisProps['onShow'];
}) {
  const part = lane.parts.find(({ from, to }) => from <= at && at < to);
  const Tag = onShow ? 'button' : 'p';
  return (
    <td data-kind={part?.kind}>
      {marks.map((mark, index) => (
        <Tag key={index} className={classOf(mark)} onClick={onShow && (() => onShow(at))}>
          <MarkText mark={mark} />
        </Tag>
      ))}
      {part
        ? part.from === at && <strong>{part.label}</strong>
        : lane.parts.some(({ to }) => to === at) && <strong>Available</strong>}
    </td>
  );
}

export function DownwardAxis({ review, name, model, start, isDisaster, end, onShow }: AxisProps) {
  const timeText = useAxisTimeText(start, isDisaster);
  const { own, solution, flags, limit } = review;
  const stepsAt = ({ steps, returns = [] }: Lane, at: SimMs) =>
    [...returns, ...steps].flatMap((step) =>
      step.at === at ? { label: step.text, isReturn: returns.includes(step) } : [],
    );
  const flagsAt = (at: SimMs) =>
    flags.flatMap(({ text, note, ...flag }, index) =>
      flag.at === at ? { label: text, flag: { number: index + 1, note } } : [],
    );
  return (
    <table className="debrief-downward" aria-label="The attempt and the solution">
      <thead>
        <tr>
          <th>Time</th>
          <th>
            <LaneName name={name} lane={own} />
          </th>
          <th>
            <LaneName name={model} lane={solution} />
          </th>
        </tr>
      </thead>
      <tbody>
        {changeTimesIn(review, start, end).map((at) => (
          <tr key={at}>
            <th scope="row">
              {wholeFigures(timeText(at))} {limit?.at === at && <strong>{wholeFigures(limit.text)}</strong>}
            </th>
            <Cell lane={own} at={at} marks={[...flagsAt(at), ...stepsAt(own, at)]} onShow={onShow} />
            <Cell lane={solution} at={at} marks={stepsAt(solution, at)} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}
