/** The Enable replication dialog: the replica server and the frequency. It first prepares both ends if needed. */
import { useState } from 'react';
import { useForecast } from '../../../api-hooks/use-current.ts';
import { refusalRemarks } from '../../../../simulation/domain/replica/forecast-text.ts';
import {
  FREQUENCIES,
  MAX_RECOVERY_POINTS,
  DEFAULT_REPLICA,
} from '../../../../simulation/domain/replica/replica.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import { useNameOf } from '../../../store/hooks.tsx';
import { useTables } from '../../../store/use-tables.ts';
import { FormRow } from '../../../ui/controls/form-row.tsx';
import { StatusShape } from '../../../ui/controls/status-badge.tsx';
import { useChoice } from '../../../ui/input/use-choice.ts';
import { Frame, useSubject, type ReplicaDialogProps, type ReplicaAction } from './frame.tsx';
import { preparationOf, sourceEndsOf, targetEndsOf } from './preparation.ts';
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';

type SelectProps = {
  label: string;
  hint: string;
  value: string | number;
  options: readonly (readonly [value: string | number, text: string])[];
  onChange: (value: string) => void;
};

function Select({ label, hint, value, options, onChange }: SelectProps) {
  return (
    <FormRow label={label} hint={hint}>
      {(control) => (
        <select {...control} value={value} onChange={({ target }) => onChange(target.value)}>
          {options.map(([option, text]) => (
            <option key={option} value={option}>
              {text}
            </option>
          ))}
        </select>
      )}
    </FormRow>
  );
}

const TRYING = 'Trying it on a copy of the datacenter…';

const NO_TARGET =
  'Replicas need another host or cluster. Add a host first, or choose a replica site in File, New.';

export function EnableDialog({ vms: all, onClose }: ReplicaDialogProps) {
  const nameOf = useNameOf();
  const tables = useTables();
  // After a refusal halfway through, the button continues with the machines that have no replica yet.
  const left = all.filter((vm) => !tables.vms.get(vm)?.replica);
  const vms = left.length > 0 ? left : all;
  const sources = sourceEndsOf(tables, vms);
  const targets = targetEndsOf(tables, sources);
  const [chosen, choose] = useChoice<string>(targets.at(0)?.id ?? null);
  const [frequencySeconds, setFrequency] = useState(DEFAULT_REPLICA.frequencySeconds);
  const [recoveryPoints, setPoints] = useState(DEFAULT_REPLICA.recoveryPoints);
  const [connected, setConnected] = useState(true);
  const target = targets.find(({ id }) => id === chosen);
  // A drill allows no forecast, so the actions are refused only when they run.
  const tried = useForecast('replicaSetup', {
    params: { vm: vms[0] },
    query: { to: target?.host, with: vms.slice(1).join() || undefined },
    enabled: target !== undefined,
  });
  const setup = target ? tried : { machines: [] };
  const able = setup?.machines.flatMap(({ vm, refusal }) => (refusal ? [] : vm)) ?? vms;
  const first = target && able.length > 0 ? preparationOf([target, ...sourceEndsOf(tables, able)]) : [];
  const unfit =
    setup === undefined ? TRYING : able.length === 0 ? 'This replication is not possible now.' : undefined;
  const settings = { lun: null, excludedDisks: [], start: true, frequencySeconds, recoveryPoints, connected };
  const enable = target
    ? able.map((vm): ReplicaAction => ({
        name: 'enableReplication',
        args: { vm, to: target.host, ...settings },
      }))
    : [];
  return (
    <Frame
      title={`Enable replication: ${useSubject(all)}`}
      description="Hyper-V copies the disks to another host or cluster, and then sends the changes. It never fails over automatically."
      label={`Replicate ${useSubject(able.length > 0 ? able : vms)}`}
      orders={[...first.map(({ order }) => order), ...enable]}
      blocked={target ? unfit : targets.length > 0 ? 'Choose a replica server.' : NO_TARGET}
      onClose={onClose}
    >
      <Select
        label="Replica server"
        hint="A cluster needs a shared volume for replicas, and a single host a LUN."
        value={chosen ?? ''}
        options={targets.map(({ id, name, site }) => [id, site ? `${name}, in ${nameOf(site)}` : name])}
        onChange={choose}
      />
      <Select
        label="Send changes every"
        hint="A failover loses about this much work, and more if replication is behind."
        value={frequencySeconds}
        options={FREQUENCIES.map((seconds) => [seconds, formatDuration(seconds * 1_000)])}
        onChange={(value) => setFrequency(Number(value))}
      />
      <Select
        label="Hourly recovery points"
        hint="The latest point is always kept."
        value={recoveryPoints}
        options={Array.from({ length: MAX_RECOVERY_POINTS + 1 }, (_, i) => [i, i === 0 ? 'None' : String(i)])}
        onChange={(value) => setPoints(Number(value))}
      />
      <Select
        label="Network of the replica"
        hint="Hyper-V leaves it disconnected by default. Users then cannot reach it after a failover."
        value={String(connected)}
        options={[
          ['true', 'Connected'],
          ['false', 'Disconnected'],
        ]}
        onChange={(value) => setConnected(value === 'true')}
      />
      <div aria-live="polite">
        {target && <ForecastWarnings of={tried} />}
        {refusalRemarks(setup?.machines ?? []).map((text) => (
          <p key={text}>
            <StatusShape status="warning" title="Warning" /> {text}
          </p>
        ))}
      </div>
      {first.length > 0 && (
        <section aria-label="Preparation">
          <p>Both ends are prepared first, so that a failover can be reversed:</p>
          <ol>
            {first.map(({ text }) => (
              <li key={text}>{text}</li>
            ))}
          </ol>
        </section>
      )}
    </Frame>
  );
}
