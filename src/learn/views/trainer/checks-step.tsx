import { checkText, limitFigureText, type LimitFigure, type ProposedCheck } from '../../model/draft.ts';
import { pointsOf } from '../../model/draft-points.ts';
import { FULL_SCORE, PASSING_SCORE } from '../../../simulation/domain/exercise/drill.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { changeDraft } from './draft-store.ts';
import { changedAt, NumberField, Tick } from './fields.tsx';
import { StepPanel } from './step-panel.tsx';
import type { EditorStepProps } from './editor-service.ts';

const KINDS = [
  { kind: 'goal', title: 'Goals to reach' },
  { kind: 'limit', title: 'Limits to keep' },
  { kind: 'service', title: 'Business services' },
] as const;

const sectionOf = ({ kind, service }: ProposedCheck) => (service === undefined ? kind : 'service');

const FIGURES: Record<LimitFigure['field'], { label: string; unit: string; factor: number }> = {
  longest: { label: 'Longest downtime in seconds', unit: 's', factor: SECOND },
  downtime: { label: 'Maximum downtime in minutes', unit: 'min', factor: MINUTE },
  workLost: { label: 'Maximum lost work in minutes', unit: 'min', factor: MINUTE },
  lostMemory: { label: 'Maximum losses of memory', unit: 'times', factor: 1 },
  count: { label: 'Maximum actions and repairs', unit: 'at most', factor: 1 },
};

type FigureFieldProps = {
  figure: LimitFigure;
  service: string | undefined;
  onChange: (figure: LimitFigure) => void;
};

function FigureField({ figure, service, onChange }: FigureFieldProps) {
  const { label, unit, factor } = FIGURES[figure.field];
  return (
    <NumberField
      label={service === undefined ? label : `${label}: ${service}`}
      unit={unit}
      value={figure.value / factor}
      min={0}
      max={500_000}
      onChange={(value) => onChange({ ...figure, value: value * factor, isEdited: true })}
    />
  );
}

type CheckItemProps = {
  check: ProposedCheck;
  points?: number;
  onChange: (changes: Partial<ProposedCheck>) => void;
};

function CheckItem({ check, points, onChange }: CheckItemProps) {
  const { figure, isOn, isEssential } = check;
  return (
    <li>
      <Tick isOn={isOn} onChange={(on) => onChange({ isOn: on, fixed: null })}>
        {checkText(check)}{' '}
        {figure && (
          <span className="ui-muted">(your solution: {limitFigureText(figure, figure.reached)})</span>
        )}
      </Tick>
      {points !== undefined && (
        <div className="trainer-figures">
          <NumberField
            label={`Points for: ${checkText(check)}`}
            unit="points"
            value={points}
            min={1}
            max={FULL_SCORE}
            onChange={(fixed) => onChange({ fixed })}
          />
          {figure && (
            <FigureField
              figure={figure}
              service={check.service}
              onChange={(next) => onChange({ figure: next })}
            />
          )}
          <Tick isOn={isEssential} onChange={(on) => onChange({ isEssential: on })}>
            Essential<span className="ui-visually-hidden">: {checkText(check)}</span>
          </Tick>
        </div>
      )}
    </li>
  );
}

export function ChecksStep({ draft }: EditorStepProps) {
  const { checks, questions } = draft;
  const points = pointsOf(draft);
  const shareAgain = () =>
    changeDraft({
      checks: checks.map((one) => ({ ...one, fixed: null })),
      questions: questions.map((one) => ({ ...one, fixed: null })),
    });
  return (
    <StepPanel
      step="checks"
      intro={`This list comes from what your solution changes. If you change points, the others follow, so that all add up to ${FULL_SCORE}. ${PASSING_SCORE} points pass.`}
      next={{ label: 'Next', run: () => changeDraft({ step: 'texts' }) }}
    >
      {KINDS.filter(({ kind }) => checks.some((check) => sectionOf(check) === kind)).map(
        ({ kind, title }) => (
          <section key={kind} className="trainer-stack">
            <h3>{title}</h3>
            <ul className="trainer-items" aria-label={title}>
              {checks.map(
                (check, place) =>
                  sectionOf(check) === kind && (
                    <CheckItem
                      key={check.id}
                      check={check}
                      points={points.get(check.id)}
                      onChange={(changes) => changeDraft({ checks: changedAt(checks, place, changes) })}
                    />
                  ),
              )}
            </ul>
          </section>
        ),
      )}
      <p className="ui-muted">
        A learner who misses an essential check fails, whatever the points. A limit on time or actions loses
        its points gradually, and all of them at twice its figure.
        {questions.length > 0 && ' Your questions have the remaining points.'}
      </p>
      <Button onClick={shareAgain}>Reset the points</Button>
    </StepPanel>
  );
}
