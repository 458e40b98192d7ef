/** The course of a change: its rounds, the turns of the nodes, what is at risk, and the points of no return. */
import type { CSSProperties } from 'react';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import { OS_YEARS } from '../../../../simulation/domain/versions/cluster-os.ts';
import type { ChangePlan } from './plan.ts';
import { isUpgrade, pointsOfNoReturn, RISK_LABELS, planRisksOf, roughTime } from './text.ts';
import { turnsIn } from './turns.ts';

type Bar = { from: SimMs; ms: SimMs; text?: string };

/** Joins the bars that the page could not show apart. */
const joined = (bars: readonly Bar[], gapMs: SimMs): Bar[] => {
  const all: Bar[] = [];
  for (const { from, ms } of bars.toSorted((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    if (last && from <= last.from + last.ms + gapMs) last.ms = Math.max(last.ms, from + ms - last.from);
    else all.push({ from, ms });
  }
  return all;
};

/** With more turns, their names do not fit. */
const MAX_NAMED_TURNS = 4;

const lanesOf = (plan: ChangePlan): { label: string; look: string; bars: Bar[] }[] => {
  const { rounds, outages, ms, nameOf } = plan;
  const turns = rounds.flatMap(({ course }) => turnsIn(course));
  const versions = rounds.map(({ os, from }, i) => ({
    from,
    ms: (rounds[i + 1]?.from ?? ms) - from,
    text: `To ${OS_YEARS[os]}`,
  }));
  const named = turns.map((it) => ({ ...it, text: turns.length > MAX_NAMED_TURNS ? '' : nameOf(it.host) }));
  return [
    { label: 'Round', look: 'plain', bars: isUpgrade(plan) ? versions : [] },
    { label: 'Turns of the nodes', look: 'plain', bars: named },
    ...planRisksOf(plan).map(({ risk, spans }) => ({
      label: RISK_LABELS[risk],
      look: 'warning',
      bars: joined(spans, ms / 1_000),
    })),
    { label: 'Machines down', look: 'error', bars: joined(outages, ms / 1_000) },
  ].filter(({ bars }) => bars.length > 0);
};

export function Timeline({ plan }: { plan: ChangePlan }) {
  const points = pointsOfNoReturn(plan);
  // A mark that would cover the one before it moves aside.
  const follows = (i: number) => i > 0 && points[i].at - points[i - 1].at < plan.ms / 30;
  const share = (ms: SimMs) => `${Math.min(100, (100 * ms) / plan.ms)}%`;
  const placed = ({ from, ms }: Bar): CSSProperties => ({
    left: share(from),
    width: share(Math.min(ms, plan.ms - from)),
  });
  return (
    <div className="change-timeline" role="img" aria-label="Timeline of the turns and risks below">
      {lanesOf(plan).map(({ label, look, bars }) => (
        <div key={label} data-look={look}>
          <span>{label}</span>
          <div>
            {bars.map((bar, i) => (
              <i key={i} style={placed(bar)}>
                {bar.text}
              </i>
            ))}
          </div>
        </div>
      ))}
      <div className="change-axis">
        <span />
        <div>
          <span>Start</span>
          <span>{roughTime(plan.ms)}</span>
        </div>
      </div>
      <div className="change-points">
        <span />
        <div>
          {points.map(({ at }, i) => (
            <i key={i} style={{ left: share(at) }} data-follows={follows(i) || undefined}>
              <b className="change-point">{i + 1}</b>
            </i>
          ))}
        </div>
      </div>
    </div>
  );
}
