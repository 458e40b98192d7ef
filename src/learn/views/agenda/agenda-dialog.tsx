/**
 * Lets a trainer select the lessons and drills of an agenda. The selection is stored, so that the agenda can be changed
 * or sent again.
 */
import { useState, type ReactNode } from 'react';
import { LONGEST_TITLE, type AgendaFile } from '../../model/agenda.ts';
import { AGENDA_FORMAT } from '../../../simulation/domain/exercise/formats.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { useStored } from '../../../console/ui/stored.ts';
import { DraftTextField, Tick } from '../trainer/fields.tsx';
import './agenda.css';

/** `file` is set for a drill that does not ship with the app. */
export type AgendaOffer = { id: string; group: string; title: string; facts: string; file?: object };

type AgendaDialogProps = {
  offers: readonly AgendaOffer[];
  send: (file: AgendaFile) => ReactNode;
  onClose: () => void;
};

const isTexts = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((one) => typeof one === 'string');

export function AgendaDialog({ offers, send, onClose }: AgendaDialogProps) {
  const [title, setTitle] = useState('');
  const [ticked, setTicked] = useStored('failover-lab.agenda-items', [], isTexts);
  const chosen = ticked.flatMap((id) => offers.find((one) => one.id === id) ?? []);
  const tick = (offer: AgendaOffer) => (
    <Tick
      key={offer.id}
      isOn={chosen.includes(offer)}
      onChange={(isOn) => setTicked(isOn ? [...ticked, offer.id] : ticked.filter((id) => id !== offer.id))}
    >
      {chosen.includes(offer) && <b>{chosen.indexOf(offer) + 1}. </b>}
      {offer.title} <small className="ui-muted">{offer.facts}</small>
    </Tick>
  );
  return (
    <Dialog
      title="Agenda for a class"
      open
      wide
      onClose={onClose}
      description="Tick lessons and drills in the order in which your class should take them, then send one file or link."
      buttons={
        <>
          <Button disabled={chosen.length === 0} onClick={() => setTicked([])}>
            Clear the ticks
          </Button>
          <Button onClick={onClose}>Close</Button>
        </>
      }
    >
      <DraftTextField label="Title" max={LONGEST_TITLE} value={title} onChange={setTitle} />
      <div className="agenda-offers">
        {Array.from(
          Map.groupBy(offers, ({ group }) => group),
          ([group, members]) => (
            <fieldset key={group}>
              <legend>{group}</legend>
              {members.map(tick)}
            </fieldset>
          ),
        )}
      </div>
      {chosen.length > 0 &&
        send({ format: AGENDA_FORMAT, title, items: chosen.map(({ id, file }) => file ?? id) })}
    </Dialog>
  );
}
