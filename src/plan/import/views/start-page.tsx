/** The import's first page: the ways to provide an inventory, and the supported formats. */
import { useId, useState } from 'react';
import { INVENTORY_LIMITS_TEXT } from '../inventory/forms/limits.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { PASTED_TEXT } from '../../../console/ui/input/pasted.ts';
import { Collector } from './collector.tsx';

const FORMS = [
  [
    'VMware',
    'An export of RVTools, as a workbook or CSV files. It becomes the Hyper-V cluster that it would be after a move.',
  ],
  ['Hyper-V', 'The output of Get-VM, Get-VMHost and the cluster cmdlets, as JSON, CSV or a pasted table.'],
  [
    'Other',
    'The import template of Azure Migrate, or any list with the name and the memory of each machine.',
  ],
];

type StartPageProps = {
  /** The user wanted to change an import whose files this browser does not have. */
  lacksFiles: boolean;
  onChoose: () => void;
  onText: (text: File) => void;
  onAssess: () => void;
};

export function StartPage({ lacksFiles, onChoose, onText, onAssess }: StartPageProps) {
  const [text, setText] = useState('');
  const id = useId();
  return (
    <div className="import-start">
      <p>
        {lacksFiles
          ? 'The files of this datacenter are not stored here, so choose them again.'
          : 'See which failures your cluster would not survive.'}{' '}
        <b>Nothing leaves this browser</b>, and you review the result before it opens.
      </p>
      <div className="import-drop">
        <Button look="primary" icon="folder" onClick={onChoose}>
          Choose files…
        </Button>
        <p>or drop them anywhere in this window</p>
        <p className="ui-form-hint">{INVENTORY_LIMITS_TEXT}</p>
      </div>
      <dl className="import-forms">
        {FORMS.map(([name, what]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{what}</dd>
          </div>
        ))}
      </dl>
      <div className="import-paste">
        <label htmlFor={id}>Or paste a table</label>
        <textarea
          id={id}
          rows={3}
          wrap="off"
          spellCheck={false}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <Button disabled={text.trim() === ''} onClick={() => onText(new File([text], PASTED_TEXT))}>
          Read this text
        </Button>
      </div>
      <p className="import-physical">
        <Button icon="host" onClick={onAssess}>
          Physical servers
        </Button>
        No cluster yet? See how many hosts would replace the servers that you have.
      </p>
      <Collector />
    </div>
  );
}
