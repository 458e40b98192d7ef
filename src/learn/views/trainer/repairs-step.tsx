import type { OfferedRepair } from '../../model/draft.ts';
import { isUsed, minLengthOf, drillLengthOf } from '../../model/draft-moves.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { changeDraft } from './draft-store.ts';
import { changedAt, NumberField, Tick } from './fields.tsx';
import { StepPanel } from './step-panel.tsx';
import type { EditorStepProps } from './editor-service.ts';

const LONGEST_REPAIR = 24 * 60;
/** New hardware after a disaster can take weeks. */
const LONGEST_DRILL = { ordinary: 6 * 24 * 60, disaster: 300 * 24 * 60 };

export function RepairsStep({ draft, workshop }: EditorStepProps) {
  const { recording } = draft;
  const { repairs } = recording;
  const change = (place: number, changes: Partial<OfferedRepair>) =>
    changeDraft({ recording: { ...recording, repairs: changedAt(repairs, place, changes) } });
  const propose = async () => changeDraft({ checks: await workshop.proposeChecks(draft), step: 'checks' });
  return (
    <StepPanel
      step="repairs"
      intro="All times are simulated time, which a learner can pause and speed up."
      next={{ label: 'Next', run: propose }}
    >
      <h3>The drill ends after</h3>
      <NumberField
        label="Length of the drill in minutes"
        unit="min"
        value={drillLengthOf(draft) / MINUTE}
        min={Math.floor(minLengthOf(recording) / MINUTE) + 1}
        max={LONGEST_DRILL[recording.disaster ? 'disaster' : 'ordinary']}
        onChange={(minutes) => changeDraft({ lengthMs: minutes * MINUTE })}
      />
      <h3>Repairs that the learner can request</h3>
      <p className="ui-muted">
        {repairs.length === 0
          ? 'No fault lasts, so there is nothing to repair.'
          : 'Offer several, because a single repair gives the cause away.'}
      </p>
      <ul className="trainer-items">
        {repairs.map(({ id, text, takes, isOn }, place) => (
          <li key={id}>
            <Tick isOn={isOn} isFixed={isUsed(recording, id)} onChange={(on) => change(place, { isOn: on })}>
              {text} {isUsed(recording, id) && <span className="ui-muted">(in your solution)</span>}
            </Tick>
            {isOn && (
              <div className="trainer-figures">
                <NumberField
                  label={`Minutes for: ${text}`}
                  unit="min"
                  value={takes / MINUTE}
                  min={1}
                  max={LONGEST_REPAIR}
                  onChange={(minutes) => change(place, { takes: minutes * MINUTE })}
                />
              </div>
            )}
          </li>
        ))}
      </ul>
    </StepPanel>
  );
}
