/**
 * The picture of one cluster with the marks of Plan. It is a function of its properties: it reads no store or clock and
 * measures nothing, so it shows any datacenter.
 */
import { Fragment, useLayoutEffect, useRef, type KeyboardEvent } from 'react';
import { formatQuantity } from '../../format/format.ts';
import { clamp, sumOf } from '../../format/numbers.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { nextButton } from '../../explain/picture/spatial.ts';
import { additionsOf } from './additions.ts';
import { hasOutside, type Drawing } from './drawing.ts';
import type { Marks, PlanPart } from './marks.ts';
import { lengths, MarkedContext, type Marked } from './piece.tsx';
import { Between, Outside, Partner, Site } from './site.tsx';
import './plan-picture.css';
import './wires.css';
import './large.css';

/** Without `onChoose`, nothing in it can be pressed. */
type PlanPictureProps = { drawing: Drawing; marks?: Marks; onChoose?: (part: PlanPart) => void };

/** The room for the machines of all hosts in a window of 1280 by 720, and the sizes of a square with its gap. */
const SQUARES = { width: 700, beside: 24, height: 72, least: 9, most: 30 };
/** More missing machines than this are only counted. */
const MOST_MISSING = 100;

/** The same room in a window of 1920 by 1080. */
const LARGE = { width: 1_250, height: 320 };

/**
 * The side of a square allows for one more host, so that a fix that adds one changes none. A large window takes the
 * columns and rows that give the largest squares instead.
 */
const squaresOf = ({ sites, partner }: Drawing) => {
  const hosts = sites.flatMap((site) => site.hosts);
  const area = Math.max(0, SQUARES.width / (hosts.length + 1) - SQUARES.beside) * SQUARES.height;
  const most = Math.max(1, ...hosts.map(({ machines }) => machines.length));
  const width = Math.max(SQUARES.least, LARGE.width / (hosts.length + (partner ? 2 : 1)) - SQUARES.beside);
  const sideWith = (columns: number) => Math.min(width / columns, LARGE.height / Math.ceil(most / columns));
  let across = 1;
  for (let columns = 2; columns <= most; columns += 1)
    if (sideWith(columns) > sideWith(across)) across = columns;
  return {
    '--wide-square': `${clamp(Math.floor(Math.sqrt(area / most)), SQUARES.least, SQUARES.most)}px`,
    '--across': across,
    '--down': Math.ceil(most / across),
  };
};

const buttonsIn = (picture: Element | null): HTMLElement[] => [
  ...(picture?.querySelectorAll<HTMLElement>('button') ?? []),
];

/** One tab stop for the whole picture: the part that has the focus, or else the chosen one. Arrow keys reach the others. */
const useOneStop = () => {
  const ref = useRef<HTMLDivElement>(null);
  const moveStop = () => {
    const buttons = buttonsIn(ref.current);
    const stop =
      buttons.find((one) => one === document.activeElement) ??
      buttons.find((one) => one.getAttribute('aria-pressed') === 'true') ??
      buttons.at(0);
    for (const button of buttons) button.tabIndex = button === stop ? 0 : -1;
  };
  useLayoutEffect(moveStop);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    const next = nextButton(buttonsIn(event.currentTarget), event.target as HTMLElement, event.key);
    if (next !== undefined) event.preventDefault();
    next?.focus();
  };
  return { ref, onKeyDown, onFocus: moveStop };
};

export function PlanPicture({ drawing, marks = {}, onChoose }: PlanPictureProps) {
  const { ref, ...keys } = useOneStop();
  const [{ cluster, sites }, { broken = [] }] = [drawing, marks];
  const here = <M extends { cluster?: string | undefined }>(all: readonly M[] = []) =>
    all.filter((one) => (one.cluster ?? cluster) === cluster);
  const marked: Marked = {
    drawing,
    weak: here(marks.weak),
    unknown: here(marks.unknown),
    failing: here(marks.failing),
    down: new Map(marks.down?.map((one) => [one.name, one])),
    broken,
    additions: additionsOf(marks.fix, drawing, broken),
    onChoose,
  };
  const missing = sumOf(here(marks.missing), ({ count = 0 }) => count);
  return (
    <div
      ref={ref}
      className="plan-picture"
      style={lengths({
        ...squaresOf(drawing),
        '--hosts': sumOf(sites, ({ hosts }) => hosts.length),
      })}
      role={onChoose ? 'toolbar' : 'group'}
      aria-label={`Picture of ${cluster ?? 'the hosts outside of clusters'}`}
      {...keys}
    >
      <MarkedContext value={marked}>
        {hasOutside(drawing) && <Outside />}
        <div className="plan-sites">
          {sites.map((site, i) => (
            <Fragment key={site.name}>
              {i > 0 && <Between link={sites[i - 1].link} flows={sites[i - 1].flows} />}
              <Site site={site} place={i} />
            </Fragment>
          ))}
          {drawing.partner && <Partner partner={drawing.partner} />}
        </div>
      </MarkedContext>
      {missing > 0 && <Missing count={missing} />}
    </div>
  );
}

function Missing({ count }: { count: number }) {
  return (
    <div className="plan-missing">
      <p className="plan-weak">
        <Icon name="warning" />
        {formatQuantity(count, 'running machine')} {count === 1 ? 'is' : 'are'} not in the file
      </p>
      <div className="plan-machines" aria-hidden="true">
        {Array.from({ length: Math.min(count, MOST_MISSING) }, (_, i) => (
          <i key={i} className="plan-machine" />
        ))}
      </div>
    </div>
  );
}
