/** The controls that set targets. Each choice is one action, and therefore one undo step. */
import { useState } from 'react';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import type { ActionArgs } from '../../../simulation/domain/actions.ts';
import { TARGET_LABELS } from '../../../simulation/domain/targets/stored-targets.ts';
import { targetText } from '../../../simulation/domain/targets/time-text.ts';
import {
  PRESET_NAMES,
  presetOf,
  PRESETS,
  TARGET_NAMES,
  TARGET_STEPS,
  type TargetName,
  type Targets,
} from '../../../simulation/domain/targets/targets.ts';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';

/**
 * Shows a choice optimistically, so that the next arrow key continues from it. Blur clears it, because another control
 * may overrule the choice.
 */
const useChosen = <T,>(present: T, changeOf: (value: T) => ActionArgs['setTargets']) => {
  const [runAction, readOnly] = [useRunAction(), useReadOnly()];
  const [sent, setSent] = useState<{ value: T } | null>(null);
  if (sent?.value === present) setSent(null);
  const choose = (value: T) => {
    setSent({ value });
    void runAction('setTargets', changeOf(value)).then((isAccepted) => isAccepted || setSent(null));
  };
  return [
    sent ? sent.value : present,
    choose,
    { disabled: readOnly !== undefined, title: readOnly, onBlur: () => setSent(null) },
  ] as const;
};

const SHORT_LABELS: Record<TargetName, string> = {
  hostMinutes: 'Host or switch',
  storageMinutes: 'Storage',
  siteMinutes: 'Site',
  patchingMinutes: 'Patching',
  lostWorkMinutes: 'Work lost',
};

/** The preset buttons. While no targets are set, each is a card that lists the preset's targets. */
export function Presets({ targets }: { targets: Targets | null }) {
  const [chosen, choose, state] = useChosen(
    targets && presetOf(targets),
    (preset) => PRESETS[preset!].targets,
  );
  return (
    <div className="cost-presets" data-form={targets ? 'row' : 'cards'} role="group" aria-label="Presets">
      {PRESET_NAMES.map((preset) => (
        <button
          key={preset}
          type="button"
          {...state}
          aria-pressed={preset === chosen}
          onClick={() => preset !== chosen && choose(preset)}
        >
          <strong>{PRESETS[preset].label}</strong>{' '}
          {!targets && (
            <>
              <small>{PRESETS[preset].summary}</small>
              {TARGET_NAMES.map((name) => (
                <span key={name}>
                  {SHORT_LABELS[name]} <b>{targetText(PRESETS[preset].targets[name])}</b>
                </span>
              ))}
            </>
          )}
        </button>
      ))}
    </div>
  );
}

export function TargetSelect({ name, minutes }: { name: TargetName; minutes: number | null }) {
  const [chosen, choose, state] = useChosen(minutes, (value) => ({ [name]: value }));
  const steps = [...new Set([...TARGET_STEPS, minutes ?? 0])].toSorted((a, b) => a - b);
  return (
    <select
      className="cost-target"
      aria-label={TARGET_LABELS[name]}
      {...state}
      value={chosen ?? ''}
      onChange={({ target }) => choose(target.value === '' ? null : Number(target.value))}
    >
      {[...steps, null].map((step) => (
        <option key={step ?? ''} value={step ?? ''}>
          {targetText(step)}
        </option>
      ))}
    </select>
  );
}

const OPTIONS = {
  alreadyOwned: 'Already owned',
  keepsStorage: 'Keep our storage',
  keepsPlatform: 'Keep our platform',
};

export function Option({ name, isOn }: { name: keyof typeof OPTIONS; isOn: boolean }) {
  const [chosen, choose, state] = useChosen(isOn, (value) => ({ [name]: value }));
  return (
    <label className="cost-owned">
      <input type="checkbox" {...state} checked={chosen} onChange={({ target }) => choose(target.checked)} />
      {OPTIONS[name]}
    </label>
  );
}
