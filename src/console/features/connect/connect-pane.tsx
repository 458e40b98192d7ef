/** The Connect pane, which replaces the Actions pane. The Actions pane collapses into its last row. */
import { useState, type ReactNode } from 'react';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { useNote } from '../../api-hooks/use-note.ts';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import { faultOfferText, offerText } from '../../../simulation/domain/forecasts/offers.ts';
import { useSession, type GuestSession } from '../../view-models/connect/session.ts';
import { disconnect, type GuestConnection } from '../../store/window/connection.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { vmCondition } from '../../store/selectors/vms/vm-condition.ts';
import { VM_ACTIONS } from '../../store/selectors/vms/vm-actions.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import { useIsColumn } from '../../ui/layout/column.ts';
import type { Action } from '../../ui/menus/action.ts';
import { useChecked } from '../../ui/menus/checked.ts';
import { SessionView } from '../../components/connect/session-view.tsx';
import { useNoteFocus } from '../../components/connect/use-note-focus.ts';
import { useHeadlineAnswers } from '../../api-hooks/film.ts';
import { HeadlineBand } from '../../components/headline-band.tsx';
import './connect.css';

export type ConnectPaneProps = {
  connection: GuestConnection;
  onMigrate: (vm: VmId) => void;
  onKill: (host: HostId) => void;
  /** Receives the element into which the view renders its Actions pane, or null while that pane is collapsed. */
  onDock: (dock: HTMLElement | null) => void;
  /** The first problem, with its repair. */
  problem: ReactNode;
};

function Moves({ session: { id, host }, onMigrate, onKill }: ConnectPaneProps & { session: GuestSession }) {
  const disabled = useReadOnly();
  const runAction = useRunAction();
  const wake = useDatacenter((state) => {
    const vm = state.tables.vms.get(id);
    return (
      vm && vmCondition(vm, state) === 'stopped' && (vm.phase.kind === 'paused' ? 'resumeVm' : 'startVm')
    );
  });
  // The Migrate dialog lists every migration method, and explains why any is unavailable.
  const migrate: Action = {
    id: 'migrate',
    label: 'Migrate…',
    icon: 'migrate',
    disabled,
    run: () => onMigrate(id),
  };
  const actions = useChecked([
    wake
      ? {
          ...VM_ACTIONS[wake],
          id: wake,
          disabled,
          asks: offerText(wake, id),
          run: () => void runAction(wake, { vm: id }),
        }
      : migrate,
    {
      id: 'kill',
      label: `Kill ${host.name}…`,
      icon: 'bolt',
      danger: true,
      disabled,
      asks: faultOfferText({ kind: 'nodePowerLoss', host: host.id }),
      answered: ({ reason }) => (reason ? { disabled: `${host.name} has no power.` } : {}),
      run: () => onKill(host.id),
    },
  ]);
  return (
    <div className="connect-moves">
      {actions.map((action) => (
        <ToolButton key={action.id} action={action} />
      ))}
    </div>
  );
}

const TOOLS = (
  <>
    <a
      className="ui-manual"
      href="manual/?view=Connect"
      target="_blank"
      aria-label="Manual of Connect"
      title="Manual"
    />
    <ToolButton iconOnly action={{ id: 'close', label: 'Disconnect', icon: 'close', run: disconnect }} />
  </>
);

function Pane(props: ConnectPaneProps & { session: GuestSession }) {
  const { session, connection, problem, onDock } = props;
  const [isOpen, setOpen] = useState(false);
  const isColumn = useIsColumn();
  const input = useNote(session.id, session);
  const pane = useNoteFocus(connection);
  return (
    <section
      ref={pane}
      className="connect"
      aria-label="Connect"
      tabIndex={-1}
      data-open={isOpen || undefined}
    >
      {isColumn && (
        <>
          <h2 className="ui-visually-hidden">Datacenter</h2>
          <OpenBand />
        </>
      )}
      <SessionView session={session} since={connection.since} input={input} tools={TOOLS} />
      {!isOpen && (
        <>
          <Moves {...props} />
          <div className="connect-problem">{problem}</div>
        </>
      )}
      <button type="button" className="connect-more" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <Icon name="menu" />
        <span>Problems and actions</span>
        <Icon name={isOpen ? 'chevron-down' : 'chevron-right'} />
      </button>
      {isOpen && <div ref={onDock} className="connect-dock" />}
    </section>
  );
}

export function ConnectPane(props: ConnectPaneProps) {
  const session = useSession(props.connection.vm);
  return session && <Pane {...props} session={session} />;
}

/** A component of its own, because the answers change with every frame of an incident. */
function OpenBand() {
  return <HeadlineBand answers={useHeadlineAnswers()} />;
}
