/**
 * The time strip: the datacenter's whole history at the bottom of the window. Its parts are items in the grid of the
 * bottom bar.
 */
import { useSwitchBranch } from '../../api-hooks/timeline.ts';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import type { Action } from '../../ui/menus/action.ts';
import { Button } from '../../ui/controls/button.tsx';
import { MenuButton } from '../../ui/menus/menu.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import { laneResultText } from './lanes.ts';
import { Slider, ZOOM_STEP } from './slider.tsx';
import { useStrip, type Strip } from './use-strip.ts';
import { dayOf } from '../../../simulation/domain/text/clock-text.ts';
import './time-strip.css';

type TimeStripProps = {
  isOpen: boolean;
  undo: Action;
  onContinue: () => void;
  onBranches: () => void;
  onCompare: (branch?: string) => void;
};

const toolsOf = ({ go, zoomBy, showAll, isPast, isZoomed }: Strip): Action[] => [
  {
    id: 'previous',
    label: 'Go to the previous mark',
    icon: 'unfold',
    shortcut: 'Ctrl+,',
    run: () => go('previous'),
  },
  {
    id: 'next',
    label: 'Go to the next mark',
    icon: 'fold',
    disabled: isPast ? undefined : 'The window already shows the present.',
    run: () => go('next'),
  },
  { id: 'in', label: 'Zoom in', icon: 'zoom-in', run: () => zoomBy(ZOOM_STEP) },
  {
    id: 'all',
    label: 'Show the whole history',
    icon: 'zoom-out',
    disabled: isZoomed ? undefined : 'The strip already shows the whole history.',
    run: showAll,
  },
];

/** Wraps the handler of a button that disappears when used, so that the keyboard focus stays on the strip. */
const keepingFocus = (act: () => void) => () => {
  if (document.activeElement?.matches(':focus-visible'))
    document.querySelector<HTMLElement>('.time-slider')?.focus();
  act();
};

export function TimeStrip(props: TimeStripProps) {
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  return run !== undefined && <Parts key={run} {...props} />;
}

/**
 * Whether there is anything to show: before the first action or outage, the strip would be an empty line. A zoomed
 * strip always counts, because it has only its period's marks.
 */
const hasHistory = ({ marks, current, other, isPast, isZoomed }: Strip): boolean =>
  marks.length + current.failures.length + current.planned.length > 0 ||
  other !== undefined ||
  isPast ||
  isZoomed;

function Parts({ isOpen, undo, onContinue, onBranches, onCompare }: TimeStripProps) {
  const strip = useStrip(isOpen);
  const switchTo = useSwitchBranch();
  const { isPast, lanes, current, other } = strip;
  const clockText = useClockText();
  const endMs = useDatacenter(({ exercise }) =>
    exercise?.kind === 'drill' && !exercise.debrief ? exercise.endMs : null,
  );
  // The clock shows no date, and a recovery takes days.
  const days = useDatacenter(({ exercise, datacenter, at }) =>
    exercise?.kind === 'drill' && exercise.disaster && datacenter
      ? `Day ${dayOf(datacenter.startsAt, at) + 1} of at most ${dayOf(datacenter.startsAt, exercise.endMs) + 1}`
      : null,
  );
  const end = endMs !== null && (
    <p className="time-history time-end">{days ?? `Drill ends at ${clockText(endMs).replace(/:00$/, '')}`}</p>
  );
  if (!hasHistory(strip)) return end;
  const actions = strip.marks.filter(({ kind }) => kind !== 'event').length;
  const runUndo = actions === 1 ? keepingFocus(() => undo.run?.()) : undo.run;
  const branches: Action = {
    id: 'branches',
    label: 'Branches…',
    icon: 'branch',
    run: onBranches,
  };
  const compare: Action = {
    id: 'compare',
    label: other ? `Compare with ${other.name}…` : 'Compare…',
    icon: 'columns',
    run: () => onCompare(other?.id),
  };
  return (
    <>
      <Slider strip={strip} isOpen={isOpen} onContinue={onContinue} />
      {isPast && (
        <div className="time-side">
          <Button look="primary" onClick={keepingFocus(() => strip.go('live'))}>
            Back to now <kbd>Esc</kbd>
          </Button>
          <Button icon="branch" onClick={keepingFocus(onContinue)}>
            Continue from here
          </Button>
        </div>
      )}
      {!isPast && isOpen && other && (
        <div className="time-side time-results" role="group" aria-label="Branches" data-may-cut>
          {lanes.map((lane) => (
            <button
              key={lane.id}
              type="button"
              aria-pressed={lane.isCurrent}
              onClick={() => switchTo(lane.id)}
            >
              <span>{lane.name}</span> <strong>{laneResultText(lane)}</strong>
            </button>
          ))}
        </div>
      )}
      {isOpen && (
        <div className="time-tools">
          {toolsOf(strip).map((action) => (
            <ToolButton key={action.id} action={action} iconOnly />
          ))}
        </div>
      )}
      {!isOpen && other && (
        <div className="time-tools" data-may-cut>
          <ToolButton action={{ ...branches, label: current.name }} />
        </div>
      )}
      {end || (
        <div className="time-history">
          {(actions > 0 || strip.isZoomed) && (
            <ToolButton action={{ ...undo, label: 'Undo', icon: 'undo', run: runUndo }} />
          )}
          <MenuButton label="What if…" icon="branch" actions={[compare, branches]} />
        </div>
      )}
    </>
  );
}
