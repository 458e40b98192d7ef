/** A timeline chart: a red bar for each outage or loss, and a vertical line for each key instant. */
import { Fragment } from 'react';
import type { TimeLine } from '../../../simulation/domain/replay/story.ts';
import { spreadApart, type Box } from '../../../console/view-models/layout/geometry.ts';
import { type Pane, usePane } from '../../../console/features/map/use-pane.ts';
import './time-line.css';

const MARK = { h: 8, gap: 2 };
const LANE = { max: 24, text: 5, bar: 9 };
/** The font size of the labels, relative to the smallest font. */
const LABEL_SCALE = 1.2;
const MIN_BAR = 0.5;

/** Lengths are in units of `--u`. This is the smallest font in them, and a pixel of the text measure. */
const FONT_SIZE = 2.5;
const PIXEL = FONT_SIZE / 12;

const inUnits = (length: number): string => `calc(${length.toFixed(2)} * var(--u))`;

const positionStyleOf = ({ x, y, w, h }: Box) => ({
  left: inUnits(x),
  top: inUnits(y),
  width: inUnits(w),
  height: inUnits(h),
});

function Chart({ line: { lanes, marks }, pane }: { line: TimeLine; pane: Pane }) {
  const [w, h] = [pane.w, pane.h].map((length) => (length * FONT_SIZE) / pane.em);
  const textWidth = (text: string) => 1.03 * pane.measure(text, true) * PIXEL;
  const times = [
    ...lanes.flatMap(({ spans }) => spans.flatMap(({ from, to }) => [from, to])),
    ...marks.map(({ at }) => at),
  ];
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const xOf = (at: number) => w * (0.05 + (0.9 * (at - first)) / Math.max(1, last - first));
  const laneHeight = Math.min(LANE.max, (h - MARK.h - 2 * MARK.gap) / lanes.length);
  const top = (h - MARK.h - laneHeight * lanes.length) / 2;
  const axis = top + laneHeight * lanes.length;
  const labels = spreadApart(
    marks.map((mark) => {
      const width = LABEL_SCALE * Math.max(textWidth(mark.label), textWidth(mark.time));
      return { ...mark, x: xOf(mark.at) - width / 2, y: axis + 1, w: width, h: MARK.h };
    }),
    { x: 0, w },
    MARK.gap,
  );
  return (
    <>
      <i data-line="axis" style={positionStyleOf({ x: 0, y: axis, w, h: 0 })} />
      {lanes.map(({ label, text, spans }, i) => {
        const y = top + i * laneHeight + (laneHeight - LANE.text - LANE.bar) / 2;
        const width = Math.min(w, LABEL_SCALE * textWidth(`${label}: ${text}`));
        const x = Math.min(spans.length > 0 ? xOf(spans[0].from) + 1 : 0, w - width);
        return (
          <Fragment key={i}>
            <p data-lane style={positionStyleOf({ x, y: y - LANE.text, w: width, h: 2 * LANE.text })}>
              <span>
                <b>{label}:</b> {text}
              </span>
            </p>
            {spans.map(({ from, to }) => (
              <i
                key={from}
                data-span={label}
                style={positionStyleOf({
                  x: xOf(from),
                  y: y + LANE.text,
                  w: Math.max(MIN_BAR, xOf(to) - xOf(from)),
                  h: LANE.bar,
                })}
              />
            ))}
          </Fragment>
        );
      })}
      {labels.map((mark) => (
        <Fragment key={mark.at}>
          <i
            data-line={mark.label}
            style={positionStyleOf({ x: xOf(mark.at), y: top, w: 0, h: axis - top + 1 })}
          />
          <p style={positionStyleOf(mark)}>
            <b>{mark.label}</b> {mark.time}
          </p>
        </Fragment>
      ))}
    </>
  );
}

export function TimeLineChart({ line }: { line: TimeLine }) {
  const { ref, pane } = usePane();
  return (
    <div ref={ref} className="stage-picture stage-time-line">
      {pane && <Chart line={line} pane={pane} />}
    </div>
  );
}
