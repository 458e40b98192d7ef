/** The Connect pane beside the picture. It shows the console's session, in which the presenter types, or a story's. */
import type { ReactNode } from 'react';
import { useNote } from '../../console/api-hooks/use-note.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import { useSession, type GuestSession } from '../../console/view-models/connect/session.ts';
import { disconnect, useConnection, type GuestConnection } from '../../console/store/window/connection.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { ToolButton } from '../../console/ui/controls/tool-button.tsx';
import { SessionView } from '../../console/components/connect/session-view.tsx';
import { useNoteFocus } from '../../console/components/connect/use-note-focus.ts';
import type { TalkPosition } from './talk.ts';
import './stage-connect.css';

const CLOSE = (
  <ToolButton iconOnly action={{ id: 'close', label: 'Disconnect', icon: 'close', run: disconnect }} />
);

function Typed({ session, connection }: { session: GuestSession; connection: GuestConnection }) {
  const input = useNote(session.id, session);
  const pane = useNoteFocus(connection);
  return (
    <section ref={pane} className="stage-connect" aria-label="Connect" tabIndex={-1}>
      <SessionView session={session} since={connection.since} input={input} tools={CLOSE} />
    </section>
  );
}

function Connected({ vm, connection }: { vm: VmId; connection: GuestConnection | null }) {
  const session = useSession(vm);
  if (!session) return null;
  if (connection) return <Typed session={session} connection={connection} />;
  return (
    <section className="stage-connect" aria-label="Connect">
      <SessionView session={session} since={0} />
    </section>
  );
}

export function WithConnect({ position, children }: { position: TalkPosition | null; children: ReactNode }) {
  const connection = useConnection();
  const name = position?.scene.camera.connect;
  const ofStory = useDatacenter(({ tables }) =>
    name === undefined ? undefined : [...tables.vms.values()].find((vm) => vm.name === name)?.id,
  );
  const vm = position ? ofStory : connection?.vm;
  return (
    <div className="stage-scenery">
      {children}
      {vm && <Connected vm={vm} connection={position ? null : connection} />}
    </div>
  );
}
