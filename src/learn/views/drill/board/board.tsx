/** A drill until its debrief: first the ticket, then the panel beside the console. */
import { useBesideConsole } from '../../panel.tsx';
import { Desk, type DeskProps } from './desk.tsx';
import { Ticket } from './ticket.tsx';
import './board.css';

export function Board({ drill, on, onOpen }: Omit<DeskProps, 'isBelow'>) {
  const isBelow = useBesideConsole('drill');
  return (
    <aside className="learn-panel board" aria-label={drill.title}>
      {drill.phase === 'briefing' ? (
        <Ticket drill={drill} onLeave={on.leave} />
      ) : (
        <Desk {...{ drill, isBelow, on, onOpen }} />
      )}
    </aside>
  );
}
