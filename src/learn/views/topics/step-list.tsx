/** The steps of a station or an agenda. One of them has a card with a button, and the others are links. */
import { useId, useState } from 'react';
import { itemKeyOf, KIND_NAMES, type LearnItem } from '../../model/item.ts';
import type { ItemKind } from '../../model/topics.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { nextOf, type LearnStep } from './steps.ts';

const STORY = <path d="M3 1.8 14 8 3 14.2z" />;
const LESSON = <circle cx="8" cy="8" r="6.2" />;
const DRILL = <rect x="2" y="2" width="12" height="12" rx="1.5" />;

const SHAPES: Record<ItemKind, typeof STORY> = {
  story: STORY,
  question: STORY,
  lesson: LESSON,
  sample: <path d="M8 1.5 14.5 8 8 14.5 1.5 8z" />,
  drill: DRILL,
  night: DRILL,
  practice: DRILL,
};

/** The shape tells the kind of a step, and the fill whether it is done or next. */
export function Bead({ step: { item, isDone }, next }: { step: LearnStep; next: LearnItem | undefined }) {
  return (
    <svg
      className="path-bead"
      viewBox="0 0 16 16"
      aria-hidden
      data-done={isDone || undefined}
      data-next={item === next || undefined}
    >
      {SHAPES[item.kind]}
    </svg>
  );
}

export type StepCallbacks = {
  /** The next step of the whole path or agenda, which has the only primary button. */
  next: LearnItem | undefined;
  onBegin: (item: LearnItem) => void;
};

type StepProps = StepCallbacks & { step: LearnStep };

const detailsOf = ({ kind }: LearnItem, ...details: (string | undefined)[]): string =>
  [...new Set([KIND_NAMES[kind], ...details])].filter(Boolean).join(' · ');

function StepCard({ step, next, onBegin }: StepProps) {
  const id = useId();
  const { item, status } = step;
  return (
    <li className="path-card" aria-label={item.title} data-next={item === next || undefined}>
      <Bead step={step} next={next} />
      <p id={id}>
        <b>{item.title}</b> <small>{detailsOf(item, item.facts, status)}</small>
      </p>
      <Button look={item === next ? 'primary' : 'plain'} aria-describedby={id} onClick={() => onBegin(item)}>
        {item.kind === 'story' ? 'Watch' : 'Start'} the {item.kind}
      </Button>
    </li>
  );
}

function StepLink({ step, next, onBegin, facts }: StepProps & { facts: string | undefined }) {
  const { item, status } = step;
  return (
    <li aria-label={item.title}>
      <Bead step={step} next={next} />
      <LinkButton onClick={() => onBegin(item)}>{item.title}</LinkButton>{' '}
      <small>{detailsOf(item, status ?? facts)}</small>
    </li>
  );
}

export function StepList({
  steps,
  lead,
  ...props
}: StepCallbacks & { steps: LearnStep[]; lead?: LearnStep }) {
  return (
    <ol className="path-steps">
      {steps.map((step) => {
        const { minutes, facts } = step.item;
        return step === lead ? (
          <StepCard key={itemKeyOf(step.item)} {...props} step={step} />
        ) : (
          <StepLink
            key={itemKeyOf(step.item)}
            {...props}
            step={step}
            facts={minutes ? `${minutes} min` : facts}
          />
        );
      })}
    </ol>
  );
}

/** As many as the longest topic has. */
const VISIBLE_STEPS = 6;

type StationStepsProps = StepCallbacks & { steps: LearnStep[]; others: LearnStep[] };

/** Shows the steps around the first open one, and folds the rest and the topic's other items. */
export function StationSteps({ steps, others, ...props }: StationStepsProps) {
  const [showsAll, showAll] = useState(false);
  const lead = nextOf(steps);
  const from = Math.max(0, Math.min(lead ? steps.indexOf(lead) - 2 : 0, steps.length - VISIBLE_STEPS));
  const near = steps.slice(from, from + VISIBLE_STEPS);
  const folded = steps.length - near.length + others.length;
  return (
    <>
      <StepList {...props} steps={showsAll ? steps : near} lead={lead} />
      {folded > 0 && (
        <p className="path-more">
          <button
            type="button"
            className="ui-link"
            aria-expanded={showsAll}
            onClick={() => showAll(!showsAll)}
          >
            {showsAll ? 'Show less' : `${folded} more${others.length > 0 ? ' on this topic' : ''}`}
          </button>
        </p>
      )}
      {showsAll && (
        <ul className="path-steps">
          {others.map((step) => (
            <StepLink key={itemKeyOf(step.item)} {...props} step={step} facts={step.item.facts} />
          ))}
        </ul>
      )}
      {showsAll && others.some(({ item }) => item.kind === 'question' || item.kind === 'sample') && (
        <p className="path-more ui-muted">
          A question or a sample replaces your datacenter, which stays under File, Open.
        </p>
      )}
    </>
  );
}
