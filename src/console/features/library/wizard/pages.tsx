/** The Source and Hardware pages of the New Virtual Machine wizard. */
import { OS_NAMES } from '../../../../simulation/domain/versions/cluster-os.ts';
import { maxVmCpus } from '../../../../simulation/domain/versions/limits.ts';
import { appLabel, APPS, GUESTS, type AppKey } from '../../../../simulation/domain/machines/guests.ts';
import { guestsOn } from '../../../../simulation/domain/machines/supported-guests.ts';
import type { LibraryItemId } from '../../../../simulation/domain/ids.ts';
import { LIBRARY_KINDS } from '../../../../simulation/domain/machines/library.ts';
import type { LibraryItem } from '../../../../simulation/domain/records/library.ts';
import { DISK_TYPES, OWN_DISK_TYPES } from '../../../../simulation/domain/machines/virtual-disks.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { useAll, useStore } from '../../../store/hooks.tsx';
import { itemContentText } from '../item-text.ts';
import { useNewestVersion } from '../newest-host.ts';
import { withGuest, withItem, type NewVmDraft } from './draft.ts';
import { CheckField, problemAt, SelectField, TextField } from './fields.tsx';
import type { FieldProblem } from './use-deployment.ts';
import { isFrom2012, needsGeneration2 } from '../../../../simulation/domain/machines/guest-abilities.ts';

type PageProps = { draft: NewVmDraft; onChange: (draft: NewVmDraft) => void; problem: FieldProblem | null };

const APP_KEYS = Object.keys(APPS) as AppKey[];

type ItemFieldProps = PageProps & {
  field: 'source' | 'hardwareProfile' | 'guestProfile';
  label: string;
  none: string;
  fits: (item: LibraryItem) => boolean;
};

/** A select for a library item. Choosing an item fills in its settings. */
function ItemField({ field, label, none, fits, draft, onChange, problem }: ItemFieldProps) {
  const store = useStore();
  const items = useAll('library').filter(fits);
  const chosen = items.find(({ id }) => id === draft[field]);
  const textOf = ({ name, kind }: LibraryItem) =>
    field === 'source' ? `${LIBRARY_KINDS[kind]}: ${name}` : name;
  const removed =
    draft[field] !== null && !chosen ? [[draft[field], 'Removed from the library'] as const] : [];
  const choose = (id: LibraryItemId | null) => {
    const item = items.find((it) => it.id === id);
    onChange(item ? withItem(draft, item, store.getState().tables) : { ...draft, [field]: null });
  };
  return (
    <SelectField
      label={label}
      hint={
        field === 'source'
          ? chosen
            ? itemContentText(chosen)
            : 'The job installs the operating system.'
          : undefined
      }
      problem={problemAt(problem, field)}
      value={draft[field]}
      options={[...items.map((it) => [it.id, textOf(it)] as const), ...removed, [null, none]]}
      onChange={choose}
    />
  );
}

export function SourcePage(props: PageProps) {
  const { draft, onChange, problem } = props;
  const isBlank = draft.source === null;
  const os = useNewestVersion();
  // A profile or a restarted job may name a guest that these hosts do not support.
  const guests = [...new Set([...guestsOn(os), draft.guest])];
  return (
    <>
      <TextField
        label="Name"
        problem={problemAt(problem, 'name')}
        value={draft.name}
        onChange={(name) => onChange({ ...draft, name })}
      />
      <ItemField
        {...props}
        field="source"
        label="Source"
        none="Blank virtual hard disk"
        fits={({ kind }) => kind === 'template' || kind === 'disk'}
      />
      <ItemField
        {...props}
        field="guestProfile"
        label="Guest OS profile"
        none="None"
        fits={({ kind, system }) => kind === 'guestProfile' && (isBlank || system!.guest === draft.guest)}
      />
      {isBlank && (
        <SelectField
          label="Operating system"
          value={draft.guest}
          options={guests.map((guest) => [guest, GUESTS[guest].label] as const)}
          onChange={(guest) => onChange(withGuest({ ...draft, guestProfile: null }, guest, os))}
        />
      )}
      {isBlank && isFrom2012(draft.guest) && (
        <SelectField
          label="Generation"
          hint="Generation 2 needs Windows Server 2012 R2 or later on its host. Its system disk can grow while it runs."
          value={String(draft.generation)}
          options={[
            ...(needsGeneration2(draft.guest) ? [] : [['1', 'Generation 1'] as const]),
            ['2', 'Generation 2'],
          ]}
          onChange={(chosen) => onChange({ ...draft, generation: chosen === '2' ? 2 : 1 })}
        />
      )}
      <SelectField
        label="Application"
        value={draft.app}
        options={APP_KEYS.map((app) => [app, appLabel({ app, guest: draft.guest })] as const)}
        onChange={(app) => onChange({ ...draft, app, guestProfile: null })}
      />
    </>
  );
}

function BlankDisk({ draft, onChange, problem }: PageProps) {
  return (
    <>
      <TextField
        label="Disk size (MB)"
        isNumber
        problem={problemAt(problem, 'diskMB')}
        value={draft.diskMB}
        onChange={(diskMB) => onChange({ ...draft, diskMB })}
      />
      <SelectField
        label="Disk type"
        hint="A fixed disk is written in full now. A dynamic disk grows as data is written."
        value={draft.diskType}
        options={OWN_DISK_TYPES.map((type) => [type, DISK_TYPES[type]] as const)}
        onChange={(diskType) => onChange({ ...draft, diskType })}
      />
    </>
  );
}

const COMMON_PROCESSOR_COUNTS = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 256, 512, 1_024];

const processorCounts = (max: number, chosen: number): number[] =>
  [...new Set([...COMMON_PROCESSOR_COUNTS, max, chosen])]
    .filter((count) => count <= max)
    .sort((a, b) => a - b);

export function WizardHardwarePage(props: PageProps) {
  const { draft, onChange, problem } = props;
  const os = useNewestVersion();
  const maxVcpus = maxVmCpus(draft.guest, os);
  const change = (some: Partial<NewVmDraft>) => onChange({ ...draft, ...some, hardwareProfile: null });
  return (
    <>
      <ItemField
        {...props}
        field="hardwareProfile"
        label="Hardware profile"
        none="None"
        fits={({ kind }) => kind === 'hardwareProfile'}
      />
      <TextField
        label="Memory (MB)"
        isNumber
        problem={problemAt(problem, 'ramMB')}
        value={draft.ramMB}
        onChange={(ramMB) => change({ ramMB })}
      />
      <SelectField
        label="Processors"
        hint={`On hosts with ${OS_NAMES[os]}, ${GUESTS[draft.guest].label} can have ${formatQuantity(maxVcpus, 'virtual processor')}.`}
        problem={problemAt(problem, 'vcpus')}
        value={draft.vcpus}
        options={processorCounts(maxVcpus, draft.vcpus).map((count) => [count, String(count)] as const)}
        onChange={(vcpus) => change({ vcpus })}
      />
      {draft.source === null && <BlankDisk {...props} />}
      <CheckField
        label="Make this virtual machine highly available"
        checked={draft.highlyAvailable}
        onChange={(highlyAvailable) => change({ highlyAvailable })}
      />
    </>
  );
}
