/** The list in Learn of the drills that were created or received in this browser. */
import { useId, useState } from 'react';
import { useOpening, type OpenOther } from '../../../console/api-hooks/opening.ts';
import type { Draft } from '../../model/draft.ts';
import { generatedFor } from '../../model/drill-role.ts';
import { bestScore } from '../../model/progress.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { useProgress } from '../progress-store.ts';
import { openDraft, useDrillDraft } from './draft-store.ts';
import { localTime } from './local-time.ts';
import { DRILL_NOT_STORED } from './not-stored.ts';
import type { SendDrill } from './editor-service.ts';
import './trainer.css';

type OwnDrill = {
  id: number;
  name: string;
  keptAt: string;
  identity: string;
  file: object;
  draft: Draft | null;
  isStored: boolean;
};

type ListProps = {
  drills: readonly OwnDrill[];
  begin: OpenOther<object>;
  remove: (id: number) => void;
  Send: SendDrill;
  /** Called after the editor was opened. */
  onEdit: () => void;
  onClose: () => void;
};

function Item({
  drill,
  begin,
  remove,
  Send,
  onEdit,
  onClose,
}: Omit<ListProps, 'drills'> & { drill: OwnDrill }) {
  const { id, name, keptAt, identity, file, draft, isStored } = drill;
  const { start, problem, isLost, isPending } = useOpening(begin, onClose);
  const [asked, ask] = useState<'send' | 'edit' | 'delete' | null>(null);
  const best = bestScore(useProgress().progress, identity);
  const unfinished = useDrillDraft().draft;
  const edit = () => {
    if (unfinished && unfinished.step !== 'send' && asked !== 'edit') return ask('edit');
    openDraft(draft!);
    onEdit();
  };
  return (
    <li className="trainer-stack" aria-label={name}>
      <div className="trainer-own">
        <p>
          <strong>{name}</strong>
          <br />
          <span className="ui-muted">
            {draft ? 'Made' : 'Received'} {localTime(keptAt)}
            {best !== null && `. Best score: ${best}`}
          </span>
        </p>
        <Button onClick={() => !isPending && void start(file)}>Start{isLost && ' anyway'}</Button>
        <Button aria-expanded={asked === 'send'} onClick={() => ask(asked === 'send' ? null : 'send')}>
          Send
        </Button>
        {draft && (
          <Button look={asked === 'edit' ? 'danger' : 'plain'} onClick={edit}>
            {asked === 'edit' ? 'Replace my unfinished draft' : 'Edit'}
          </Button>
        )}
        <Button
          look={asked === 'delete' ? 'danger' : 'plain'}
          onClick={() => (asked === 'delete' ? remove(id) : ask('delete'))}
        >
          {asked === 'delete' ? 'Delete permanently' : 'Delete'}
        </Button>
      </div>
      {!isStored && <FormProblem>{DRILL_NOT_STORED} Choose Send, then Save as JSON file.</FormProblem>}
      {asked === 'send' && <Send file={file} />}
      {problem !== null && <FormProblem>{problem}</FormProblem>}
    </li>
  );
}

export function OwnDrillList({ drills, ...props }: ListProps) {
  const titleId = useId();
  // Each agenda for a datacenter adds about seven drills, which would bury those that a trainer wrote.
  const groups = Map.groupBy(drills, ({ file }) => generatedFor(file));
  const list = (some: readonly OwnDrill[]) =>
    some.length > 0 && (
      <ul className="trainer-items">
        {some.map((drill) => (
          <Item key={drill.id} drill={drill} {...props} />
        ))}
      </ul>
    );
  return (
    drills.length > 0 && (
      <section aria-labelledby={titleId} className="trainer-stack">
        <h3 id={titleId}>My drills</h3>
        {list(groups.get(undefined) ?? [])}
        {Array.from(
          groups,
          ([datacenter, some]) =>
            datacenter !== undefined && (
              <details key={datacenter} open={some.some(({ isStored }) => !isStored)}>
                <summary>
                  Disasters and nights on “{datacenter}” ({some.length})
                </summary>
                {list(some)}
              </details>
            ),
        )}
      </section>
    )
  );
}
