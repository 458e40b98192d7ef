/** The first page of a new datacenter: four choices. It opens the result, or leads to Setup for the details. */
import { useState } from 'react';
import { witnessKind, WITNESS_NAMES } from '../../../simulation/domain/clusters/quorum.ts';
import { formWarningsOf } from '../../../simulation/domain/new-datacenter/advice.ts';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../../simulation/domain/new-datacenter/sizing.ts';
import type { FormValues } from '../../../simulation/domain/new-datacenter/values.ts';
import { useOpening, type OpenOther } from '../../api-hooks/opening.ts';
import { DraftPreview, type DraftPicture } from '../../components/draft-preview/draft-preview.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import type { ForecastText } from '../../view-models/forecasts/datacenter-forecast-text.ts';
import { MainChoices } from './main-choices.tsx';
import './new-datacenter.css';

type NewDatacenterProps = {
  picture: DraftPicture;
  /** Opens the content of a datacenter file. */
  openFile: OpenOther<Blob>;
  /** Continues in Setup with this datacenter file. */
  onSetup: (text: string) => void;
  onClose: () => void;
};

const BARE: ForecastText = {
  sentence: 'You set up the hosts, the disks and the cluster.',
  detail: 'The Overview lists the steps.',
  isWarning: false,
};

export function NewDatacenterDialog({ picture, openFile, onSetup, onClose }: NewDatacenterProps) {
  const [first] = useState(() => withAnswer(INITIAL_ANSWERS, { hosts: 4, machines: typicalMix(20) }));
  const [answers, setAnswers] = useState(first);
  const { values } = answers;
  const text = JSON.stringify(newDatacenterFileOf(values));
  const change = (next: Partial<FormValues>) => setAnswers(withAnswer(answers, next));
  const { start, problem, isLost, isPending, kept } = useOpening(openFile, onClose);
  return (
    <Dialog
      title="New datacenter"
      open
      hasDraft={answers !== first}
      onClose={onClose}
      buttons={
        <>
          <p className="draft-kept" role={problem === null ? undefined : 'alert'}>
            {problem ?? kept}
          </p>
          <Button onClick={onClose}>Cancel</Button>
          <Button onClick={() => onSetup(text)}>Next: Enter my own names and sizes</Button>
          <Button look="primary" disabled={isPending} onClick={() => void start(new Blob([text]))}>
            Open {values.name}
            {isLost && ' anyway'}
          </Button>
        </>
      }
    >
      <div className="draft">
        <div className="draft-settings">
          <MainChoices values={values} onChange={change} />
          <div className="draft-more">
            <label>
              <input
                type="checkbox"
                checked={values.bare ?? false}
                onChange={({ target }) => change({ bare: target.checked || undefined })}
              />
              Start with bare hosts
            </label>
            <small>{summaryOf(values)}</small>
          </div>
        </div>
        <DraftPreview {...{ text, picture }} instead={values.bare ? BARE : undefined} isOfForm>
          {formWarningsOf(values).map((warning) => (
            <p key={warning} className="draft-warning">
              {warning}
            </p>
          ))}
        </DraftPreview>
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

/** Names the most important settings that the four choices have decided. */
const summaryOf = ({ memoryGB, pool, storage, quorum, bare }: FormValues): string => {
  const witness = witnessKind(quorum);
  const disks = pool ? `${pool.drives} drives each` : ARRAYS[storage];
  return `${memoryGB} GB per host, ${disks}, ${bare ? 'no cluster' : witness ? WITNESS_NAMES[witness] : 'no witness'}`;
};
