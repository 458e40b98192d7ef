/** The whole form for a new datacenter, under More settings. */
import { useId } from 'react';
import { OS_KEYS, OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import { appLabel } from '../../../simulation/domain/machines/guests.ts';
import { quorumModelAdvice } from '../../../simulation/domain/new-datacenter/advice.ts';
import { isTypical, MAX_IN_MIX, mixTotalOf } from '../../../simulation/domain/new-datacenter/mix.ts';
import { hardwareOffersFor } from '../../../simulation/domain/new-datacenter/offers.ts';
import { mayHavePool, defaultPool } from '../../../simulation/domain/new-datacenter/pool.ts';
import type { HardwareKind } from '../../../simulation/domain/new-datacenter/sizing.ts';
import {
  hasVolumes,
  MIN_HOSTS,
  MAX_PER_ROLE,
  maxHostsPerSite,
  ROLE_KEYS,
  machineRoleIn,
  SAS_HOSTS,
  siteCount,
  STORAGE,
  suitsTwoSites,
  type FormValues,
} from '../../../simulation/domain/new-datacenter/values.ts';
import { MODEL_NAMES, modelsOf, witnessKind } from '../../../simulation/domain/clusters/quorum.ts';
import { can, versionWith } from '../../../simulation/domain/versions/versions.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { Choice, Count, FormSection } from './fields.tsx';
import { worksInSites } from '../../../simulation/domain/sites/new-site.ts';
import { PoolFields } from './pool-fields.tsx';
import { useMixTotal } from './use-mix-total.ts';

type FormProps = {
  values: FormValues;
  following: readonly HardwareKind[];
  onChange: (change: Partial<FormValues>) => void;
  /** Advice for correcting an error that keeps the datacenter from opening. */
  problem: string | null;
  /** True when the form has just appeared. The name is then selected, so that typing replaces it. */
  first: boolean;
};

export function DatacenterForm(props: FormProps) {
  return (
    <div className="draft-form">
      <Name {...props} />
      <Hosts {...props} />
      {!props.values.bare && <Machines {...props} />}
      <Storage {...props} />
      {!props.values.bare && <Quorum {...props} />}
    </div>
  );
}

function Name({ values, onChange, problem, first }: FormProps) {
  const id = useId();
  return (
    <div className="draft-name">
      <label htmlFor={id}>Name</label>
      <input
        id={id}
        type="text"
        maxLength={100}
        autoFocus={first}
        onFocus={(event) => event.target.select()}
        autoComplete="off"
        spellCheck={false}
        aria-invalid={problem !== null}
        aria-describedby={`${id}-problem`}
        value={values.name}
        onChange={(event) => onChange({ name: event.target.value })}
      />
      <Choice
        label="Start with"
        value={values.bare ? 'bare' : 'cluster'}
        options={[
          ['cluster', 'A cluster'],
          ['bare', 'Bare hosts'],
        ]}
        onChange={(start) => onChange({ bare: start === 'bare' || undefined })}
      />
      <span id={`${id}-problem`} role="status" className="draft-problem">
        {problem}
      </span>
    </div>
  );
}

const countsUpTo = (max: number) =>
  Array.from({ length: max - MIN_HOSTS + 1 }, (_, i) => [MIN_HOSTS + i, String(MIN_HOSTS + i)] as const);

function Hosts({ values, following, onChange }: FormProps) {
  const offers = hardwareOffersFor(values.os);
  const id = useId();
  return (
    <FormSection title="Hosts">
      <div className="draft-row">
        <Choice
          label={siteCount(values) > 1 ? 'In each site' : 'Number'}
          value={values.hosts}
          options={countsUpTo(maxHostsPerSite(values))}
          onChange={(hosts) => onChange({ hosts })}
        />
        <Choice
          label="Memory per host"
          value={values.memoryGB}
          options={offers.memoryGB.map((gigabytes) => [gigabytes, `${gigabytes} GB`])}
          describedBy={id}
          onChange={(memoryGB) => onChange({ memoryGB })}
        />
        <Choice
          label="Logical processors"
          value={values.processors}
          options={offers.processors.map((count) => [count, String(count)])}
          describedBy={id}
          onChange={(processors) => onChange({ processors })}
        />
        <Choice
          label="Operating system"
          value={values.os}
          options={OS_KEYS.map((os) => [os, OS_NAMES[os]])}
          onChange={(os) => onChange({ os })}
        />
        <Choice
          label="Installation"
          value={values.install}
          options={[
            ['Core', 'Server Core'],
            ['Full', 'Full'],
          ]}
          onChange={(install) => onChange({ install })}
        />

        <span id={id} className="draft-sized ui-muted">
          {following.length > 0 && !values.bare && 'Sizes that you do not choose follow the machines.'}
        </span>
      </div>
    </FormSection>
  );
}

const volumesHint = (values: FormValues): string => {
  const { volumes, os } = values;
  if (volumes === 'mount-points')
    return 'Beyond 21 letters, a LUN is mounted on another one, and their virtual machines fail over together.';
  if (siteCount(values) > 1 && !worksInSites('csv', os))
    return 'With two sites, each virtual machine needs its own LUN here.';
  if (volumes === 'smb') return 'The array stands for the file server, which all hosts use at once.';
  return can(os, 'sharedVolumes') || volumes !== 'luns'
    ? 'Each virtual machine can fail over to a different host.'
    : `Cluster Shared Volumes require ${OS_NAMES[versionWith('sharedVolumes')]} or later.`;
};

type KindProps = {
  group: string;
  label: string;
  meaning: string;
  checked: boolean;
  disabled: boolean;
  onChoose: () => void;
};

function Kind({ group, label, meaning, checked, disabled, onChoose }: KindProps) {
  return (
    <label className={checked ? 'ui-selected' : undefined}>
      <input type="radio" name={group} checked={checked} disabled={disabled} onChange={onChoose} />
      <strong>{label}</strong>
      <span className="ui-muted">{meaning}</span>
    </label>
  );
}

function Storage(props: FormProps) {
  const { values, onChange } = props;
  const group = useId();
  return (
    <FormSection title="Storage">
      <div className="draft-kinds">
        {hardwareOffersFor(values.os).storage.map((kind) => (
          <Kind
            key={kind}
            group={group}
            label={STORAGE[kind].label}
            meaning={STORAGE[kind].meaning}
            checked={!values.pool && values.storage === kind}
            disabled={kind === 'sas' && (siteCount(values) > 1 || values.hosts > SAS_HOSTS.max)}
            onChoose={() => onChange({ storage: kind, pool: undefined })}
          />
        ))}
        <Kind
          group={group}
          label="Storage Spaces Direct"
          meaning={
            can(values.os, 'storagePools')
              ? 'No array: the drives of the hosts form a pool. For up to 16 hosts in one site.'
              : `Requires ${OS_NAMES[versionWith('storagePools')]} or later.`
          }
          checked={values.pool !== undefined}
          disabled={values.bare || !mayHavePool(values)}
          onChoose={() => onChange({ pool: defaultPool(values.hosts) })}
        />
      </div>
      {values.pool ? (
        <PoolFields values={values} pool={values.pool} onChange={(pool) => onChange({ pool })} />
      ) : (
        !values.bare && <Volumes {...props} />
      )}
    </FormSection>
  );
}

function Volumes({ values, onChange }: FormProps) {
  const name = useId();
  const hasTwoSites = siteCount(values) > 1;
  return (
    <div className="draft-explained">
      <Choice
        label="Volumes"
        value={values.volumes}
        options={[
          ['luns', 'One disk (LUN) for each virtual machine'],
          ['mount-points', 'One LUN each, with drive letters and mount points'],
          ['cluster-file-system', 'Cluster file system of a third party', hasTwoSites],
          [
            'csv',
            'Cluster Shared Volumes',
            hasTwoSites ? !worksInSites('csv', values.os) : !hasVolumes(values.os, 'csv'),
          ],
          ['smb', 'SMB shares on a file server', hasTwoSites || !hasVolumes(values.os, 'smb')],
        ]}
        describedBy={`${name}-volumes`}
        onChange={(volumes) => onChange({ volumes })}
      />
      <span id={`${name}-volumes`} className="ui-muted">
        {volumesHint(values)}
      </span>
    </div>
  );
}

const SITE_HINTS = {
  none: 'If the site is lost, everything stops.',
  synchronous: 'A failover loses no work, but each write waits.',
  asynchronous: 'A failover can lose the last writes.',
  replicaHost: 'You start the failover, and it loses the last minutes.',
  replicaCluster: 'You start the failover, and it loses the last minutes.',
};

const quorumHint = (values: FormValues): string => {
  if (values.quorum === 'NCM') return 'The witness is in Azure, so it needs no disk and no third site.';
  if (values.pool) return 'Recommended: a cloud witness. A pool cannot hold a witness disk.';
  return siteCount(values) > 1
    ? 'The file share is in a third place, so either site can keep quorum.'
    : quorumModelAdvice(values.hosts, values.os);
};

function Quorum({ values, onChange }: FormProps) {
  const hasTwoSites = siteCount(values) > 1;
  const id = useId();
  return (
    <FormSection title="Sites and quorum">
      <div className="draft-explained">
        <Choice
          label="Sites"
          value={values.secondSite}
          options={[
            ['none', 'One site'],
            ['synchronous', 'Two sites, with a synchronous copy'],
            ['asynchronous', 'Two sites, with an asynchronous copy'],
            ['replicaHost', 'Hyper-V Replica to a host in a second site', !can(values.os, 'replica')],
            ['replicaCluster', 'Hyper-V Replica to a cluster in a second site', !can(values.os, 'replica')],
          ]}
          describedBy={`${id}-sites`}
          onChange={(secondSite) => onChange({ secondSite })}
        />
        <span id={`${id}-sites`} className="ui-muted">
          {SITE_HINTS[values.secondSite]}
        </span>
      </div>
      <div className="draft-explained">
        <Choice
          label="Model"
          value={values.quorum}
          options={modelsOf(values.os).map((model) => [
            model,
            MODEL_NAMES[model],
            values.pool ? witnessKind(model) === 'disk' : hasTwoSites && !suitsTwoSites(model),
          ])}
          describedBy={id}
          onChange={(quorum) => onChange({ quorum })}
        />
        <span id={id} className="ui-muted">
          {quorumHint(values)}
        </span>
      </div>
    </FormSection>
  );
}

function Machines({ values: { machines, os }, onChange }: FormProps) {
  const id = useId();
  const setTotal = useMixTotal(machines, onChange);
  return (
    <FormSection title="Virtual machines">
      <div className="draft-total">
        <Count
          label="Total"
          value={mixTotalOf(machines)}
          max={MAX_IN_MIX}
          describedBy={id}
          onChange={setTotal}
        />
        <span id={id} className="ui-muted">
          {isTypical(machines)
            ? 'This typical mix is our assumption. Change any number below.'
            : 'Your own mix. A new total keeps its proportions.'}
        </span>
      </div>
      <div className="draft-machines">
        {ROLE_KEYS.map((role) => (
          <Count
            key={role}
            label={appLabel({ app: role, guest: machineRoleIn(os, role).guest })}
            detail={formatMB(machineRoleIn(os, role).ramMB)}
            value={machines[role]}
            max={MAX_PER_ROLE}
            onChange={(count) => onChange({ machines: { ...machines, [role]: count } })}
          />
        ))}
      </div>
    </FormSection>
  );
}
