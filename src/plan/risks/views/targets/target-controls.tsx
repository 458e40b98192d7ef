/** The controls that set targets. Each choice is one action, and therefore one undo step. */
import { useState } from 'react';
import { useRunAction } from '../../../../console/api-hooks/run-action.tsx';
import { TARGET_LABELS } from '../../../../simulation/domain/targets/stored-targets.ts';
import { targetText } from '../../../../simulation/domain/targets/time-text.ts';
import {
  PRESET_NAMES,
  presetOf,
  PRESETS,
  TARGET_STEPS,
  type TargetName,
  type Targets,
  FIRST_TARGETS,
} from '../../../../simulation/domain/targets/targets.ts';
import { useReadOnly } from '../../../../console/store/selectors/rows.ts';
import {
  type OwnTargets,
  type OwnTargetName,
  OWN_TARGET_LABELS,
} from '../../../../simulation/domain/targets/own-targets.ts';
import './targets.css';

/**
 * Shows a choice optimistically, so that the next arrow key continues from it. Blur clears it, because another control
 * may overrule the choice.
 */
const useChosen = <T,>(
  present: T,
  send: (value: T, run: ReturnType<typeof useRunAction>) => Promise<boolean>,
) => {
  const [runAction, readOnly] = [useRunAction(), useReadOnly()];
  const [sent, setSent] = useState<{ value: T } | null>(null);
  if (sent?.value === present) setSent(null);
  const choose = (value: T) => {
    setSent({ value });
    void send(value, runAction).then((isAccepted) => isAccepted || setSent(null));
  };
  return [
    sent ? sent.value : present,
    choose,
    { disabled: readOnly !== undefined, title: readOnly, onBlur: () => setSent(null) },
  ] as const;
};

const SHORT_LABELS = {
  hostMinutes: 'Host or switch',
  storageMinutes: 'Storage',
  siteMinutes: 'Disaster',
  patchingMinutes: 'Patching',
  lostWorkMinutes: 'Work lost',
};

/** The preset buttons. While no targets are set, each is a card that lists the preset's targets. */
export function Presets({ targets }: { targets: Targets | null }) {
  const [chosen, choose, state] = useChosen(targets && presetOf(targets), (preset, run) =>
    run('setTargets', PRESETS[preset!].targets),
  );
  return (
    <div className="target-presets" data-form={targets ? 'row' : 'cards'} role="group" aria-label="Presets">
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
              {FIRST_TARGETS.map((name) => (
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

type SelectProps = {
  label: string;
  minutes: number | null;
  unset: string;
  send: Parameters<typeof useChosen<number | null>>[1];
};

function MinutesSelect({ label, minutes, unset, send }: SelectProps) {
  const [chosen, choose, state] = useChosen(minutes, send);
  const steps = [...new Set([...TARGET_STEPS, minutes ?? 0])].toSorted((a, b) => a - b);
  return (
    <select
      className="target-select"
      aria-label={label}
      {...state}
      value={chosen ?? ''}
      onChange={({ target }) => choose(target.value === '' ? null : Number(target.value))}
    >
      {[...steps, null].map((step) => (
        <option key={step ?? ''} value={step ?? ''}>
          {step === null ? unset : targetText(step)}
        </option>
      ))}
    </select>
  );
}

export function TargetSelect({ name, minutes }: { name: TargetName; minutes: number | null }) {
  const send: SelectProps['send'] = (value, run) => run('setTargets', { [name]: value });
  return <MinutesSelect label={TARGET_LABELS[name]} unset={targetText(null)} {...{ minutes, send }} />;
}

export function OwnTargetSelect({
  service,
  name,
}: {
  service: OwnTargets & { name: string };
  name: OwnTargetName;
}) {
  return (
    <MinutesSelect
      label={`${service.name}: ${OWN_TARGET_LABELS[name]}`}
      minutes={service[name] ?? null}
      unset={name === 'disasterMinutes' && service.downtimeMinutes !== undefined ? 'The same' : 'As above'}
      send={(value, run) => run('changeService', { service: service.name, [name]: value })}
    />
  );
}

const OPTIONS = {
  alreadyOwned: 'Already owned',
  keepsStorage: 'Keep our storage',
  keepsPlatform: 'Keep our platform',
};

export function Option({ name, isOn }: { name: keyof typeof OPTIONS; isOn: boolean }) {
  const [chosen, choose, state] = useChosen(isOn, (value, run) => run('setTargets', { [name]: value }));
  return (
    <label className="cost-owned">
      <input type="checkbox" {...state} checked={chosen} onChange={({ target }) => choose(target.checked)} />
      {OPTIONS[name]}
    </label>
  );
}
