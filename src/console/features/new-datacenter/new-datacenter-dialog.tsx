/**
 * The dialog that creates a datacenter from a few answers, or changes the open one. The result replaces the open
 * datacenter.
 */
import { useState, type ReactNode } from 'react';
import { useOpening, type OpenOther } from '../../api-hooks/opening.ts';
import { witnessKind } from '../../../simulation/domain/clusters/quorum.ts';
import type { FormValues } from '../../../simulation/domain/new-datacenter/values.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { StartWhatIf } from '../../store/compare/use-what-if.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { Tabs } from '../../ui/controls/tabs.tsx';
import { DatacenterForm } from './datacenter-form.tsx';
import { FileEditor } from './file-editor.tsx';
import { MachineTable } from './machine-table.tsx';
import { MainChoices } from './main-choices.tsx';
import { HostMemory, Preview } from './preview.tsx';
import { useDatacenterDraft, type DatacenterDraft, type TextReader } from './use-draft.ts';
import { usePreview, type DraftPreview } from './use-preview.ts';
import './new-datacenter.css';

type NewDatacenterProps = {
  onClose: () => void;
  readText: TextReader;
  /** Opens the content of a datacenter file. */
  openFile: OpenOther<Blob>;
  /** The content of the datacenter file to start from; a small datacenter if omitted. */
  file?: object;
  /** Starts the worker that builds the draft. */
  start: StartWhatIf;
  /** Draws the datacenter of the enclosing store. */
  map: ReactNode;
};

const IN_THE_CONSOLE =
  'To add a single virtual machine or host, you need no file: choose New virtual machine or Add host in the Actions pane.';

export function NewDatacenterDialog({ onClose, readText, openFile, file, start, map }: NewDatacenterProps) {
  const draft = useDatacenterDraft(readText, file);
  const { values } = draft;
  const preview = usePreview(start, draft.text);
  const [wantsAll, setWantsAll] = useState(file !== undefined);
  const showsAll = wantsAll || values === null;
  return (
    <Dialog
      title={file === undefined ? 'New datacenter' : 'Change datacenter'}
      open
      hasDraft={draft.isChanged}
      onClose={onClose}
      buttons={<Buttons draft={draft} openFile={openFile} onClose={onClose} />}
    >
      <div className="draft">
        <div className="draft-settings">
          {showsAll ? (
            <AllSettings draft={draft} preview={preview} isOfFile={file !== undefined} />
          ) : (
            <MainChoices values={values} onChange={draft.change} />
          )}
          <div className="draft-more">
            <button type="button" hidden={values === null} onClick={() => setWantsAll(!showsAll)}>
              {!showsAll && <Icon name="chevron-right" />}
              <span>{showsAll ? 'Fewer settings' : 'More settings'}</span>
            </button>
            {!showsAll && <small>{summaryOf(values)}</small>}
          </div>
        </div>
        <Preview {...preview} values={values} map={map} />
      </div>
    </Dialog>
  );
}

const ARRAYS = {
  sas: 'SAS array',
  iscsi: 'iSCSI array',
  fibreChannel: 'Fibre Channel array',
  hybridIscsi: 'iSCSI array',
  flashIscsi: 'flash array',
  flashFibreChannel: 'flash array',
};
const WITNESSES = { disk: 'witness disk', share: 'file share witness', cloud: 'cloud witness' };

/** Names the most important settings that the four choices have decided. */
const summaryOf = ({ memoryGB, pool, storage, quorum, bare }: FormValues): string => {
  const witness = witnessKind(quorum);
  const disks = pool ? `${pool.drives} drives each` : ARRAYS[storage];
  return `${memoryGB} GB per host, ${disks}, ${bare ? 'no cluster' : witness ? WITNESSES[witness] : 'no witness'}`;
};

type AllSettingsProps = { draft: DatacenterDraft; preview: DraftPreview; isOfFile: boolean };

function AllSettings({ draft, preview, isOfFile }: AllSettingsProps) {
  const [chosen, setTab] = useState<string | null>(null);
  const edit = (text: string) => {
    // The File tab stays open during editing, even once the form could show the edited file.
    setTab('file');
    draft.edit(text);
  };
  const onlyFile = isOfFile && draft.read?.ok === true && draft.values === null;
  const toFile = () => setTab('file');
  const machines = () =>
    draft.values === null ? (
      <NotInForm draft={draft} toFile={toFile} />
    ) : (
      <MachineTable values={draft.values} problems={problemsOf(draft)} onChange={draft.change} />
    );
  return (
    <>
      {onlyFile && (chosen ?? 'file') === 'file' && <p className="draft-hint ui-muted">{IN_THE_CONSOLE}</p>}
      <Tabs
        label="New datacenter"
        value={chosen ?? (onlyFile ? 'file' : 'form')}
        onChange={setTab}
        tabs={[
          {
            id: 'form',
            title: 'Form',
            content: () => <FormTab draft={draft} first={chosen === null} toFile={toFile} />,
          },
          { id: 'machines', title: 'Virtual machines', content: machines },
          { id: 'memory', title: 'Memory', content: () => <HostMemory {...preview} /> },
          {
            id: 'file',
            title: 'File',
            content: () => <FileEditor text={draft.text} read={draft.read} onEdit={edit} />,
          },
        ]}
      />
    </>
  );
}

const problemsOf = ({ read }: DatacenterDraft) => (read?.ok === false ? read.problems : []);

type FormTabProps = { draft: DatacenterDraft; first: boolean; toFile: () => void };

function FormTab({ draft, first, toFile }: FormTabProps) {
  const { values } = draft;
  if (values === null) return <NotInForm draft={draft} toFile={toFile} />;
  const [problem] = problemsOf(draft);
  const next =
    problem && (problem.field === 'name' ? problem.next : 'Correct the error on the Virtual machines tab.');
  return (
    <DatacenterForm
      values={values}
      following={draft.following}
      onChange={draft.change}
      problem={next ?? null}
      first={first}
    />
  );
}

function NotInForm({
  draft: { read, restoreAnswers },
  toFile,
}: {
  draft: DatacenterDraft;
  toFile: () => void;
}) {
  if (read === null) return <p role="status">Reading the file…</p>;
  return (
    <div className="draft-other">
      <p role="status">
        {read.ok
          ? `The form cannot show this datacenter, because it has no fields for some settings, such as ${listed(read.beyond.map(({ field }) => field))}. All settings are kept as they are in the file.`
          : 'The file has errors. The form will show the datacenter again after you correct them in the file.'}
      </p>
      <Button look="primary" onClick={toFile}>
        Show the file
      </Button>
      <p>
        To use the form again, restore the values that you last entered there. They replace the contents of
        the file.
      </p>
      <Button onClick={restoreAnswers}>Restore the form</Button>
    </div>
  );
}

type ButtonsProps = Pick<NewDatacenterProps, 'openFile' | 'onClose'> & { draft: DatacenterDraft };

function Buttons({ draft: { text, values, read }, openFile, onClose }: ButtonsProps) {
  const { start, problem, isLost, isPending, kept } = useOpening(openFile, onClose);
  const name = values?.name ?? (read?.ok ? read.name : 'datacenter');
  return (
    <>
      <p className="draft-kept" role={problem === null ? undefined : 'alert'}>
        {problem ?? kept}
      </p>
      <Button onClick={onClose}>Cancel</Button>
      <Button
        look="primary"
        disabled={read?.ok === false || (values === null && read === null) || isPending}
        onClick={() => void start(new Blob([text]))}
      >
        Open {name}
        {isLost && ' anyway'}
      </Button>
    </>
  );
}
