/** The rule for who is ready, as a sentence that unfolds into its form. */
import { columnKey, type ClassColumn } from '../../model/class-grid.ts';
import { isCounted, MIN_SCORES, ruleKeyOf, ruleText, type ReadyRule } from '../../model/ready-rule.ts';
import { Tick } from './fields.tsx';

type RuleFormProps = { rule: ReadyRule; items: readonly ClassColumn[]; onChange: (rule: ReadyRule) => void };

const MAX_NAMED = 3;

export function RuleForm({ rule, items, onChange }: RuleFormProps) {
  const change = (changes: Partial<ReadyRule>) => onChange({ ...rule, ...changes });
  const count = (key: number, isOn: boolean) =>
    change({ leftOut: isOn ? rule.leftOut.filter((one) => one !== key) : [...rule.leftOut, key] });
  return (
    <details className="trainer-rule trainer-wrap">
      <summary>
        <b>Change the rule:</b> {ruleText(rule, items, MAX_NAMED)}
      </summary>
      <div>
        <fieldset className="trainer-stack">
          <legend>Requirements</legend>
          <label>
            Minimum score{' '}
            <select
              value={rule.minScore}
              onChange={({ target }) => change({ minScore: Number(target.value) })}
            >
              {MIN_SCORES.map((score) => (
                <option key={score} value={score}>
                  {score}
                </option>
              ))}
            </select>
          </label>
          <Tick isOn={rule.attempt === 'first'} onChange={(on) => change({ attempt: on ? 'first' : 'best' })}>
            Only the first attempt counts
          </Tick>
          <Tick
            isOn={rule.lessons === 'completed'}
            onChange={(on) => change({ lessons: on ? 'completed' : 'watched' })}
          >
            Lessons must be done by hand
          </Tick>
          <Tick isOn={!rule.countsSame} onChange={(on) => change({ countsSame: !on })}>
            Steps must differ from other learners'
          </Tick>
        </fieldset>
        <fieldset className="trainer-counted">
          <legend>Items that count</legend>
          {items.map((item) => (
            <Tick
              key={columnKey(item)}
              isOn={isCounted(rule, item)}
              onChange={(on) => count(ruleKeyOf(item), on)}
            >
              {item.title}
            </Tick>
          ))}
        </fieldset>
      </div>
    </details>
  );
}
