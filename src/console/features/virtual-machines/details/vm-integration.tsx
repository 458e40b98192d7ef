/** The integration components of a guest, and the effect of lacking each one. */
import { useCommand } from '../../../api-hooks/commands.ts';
import {
  integrationComponentsOf,
  EARLY_LINUX,
  type ComponentState,
} from '../../../../simulation/domain/machines/integration.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { ConfirmButton } from '../../../ui/controls/confirm-button.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { PlainTable } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';

const STATUSES: Record<ComponentState, Status> = {
  Installed: 'ok',
  'Turned off': 'warning',
  'Not installed': 'warning',
  'Not available': 'idle',
};

export function VmIntegration({ vm }: { vm: Vm }) {
  return (
    <div className="vm-pane">
      {!vm.integrationServices && <Install key={`${vm.id} ${vm.phase.kind}`} vm={vm} />}
      {vm.guest === EARLY_LINUX && (
        <p className="ui-muted">
          This guest is simulated with Linux Integration Services 2.1 of 2010. The components of 2008 had no
          time synchronization and no shutdown.
        </p>
      )}
      <PlainTable
        title={`Integration components of ${vm.name}`}
        rows={integrationComponentsOf(vm)}
        rowId={({ name }) => name}
        columns={[
          { title: 'Component', cell: ({ name }) => name },
          { title: 'State', cell: ({ state }) => <StatusBadge status={STATUSES[state]} text={state} /> },
          {
            title: 'Without It',
            cell: ({ without, isSimulated }) => (
              <span className="vm-integration-loss">
                {without} {!isSimulated && <span className="ui-muted">Not simulated.</span>}
              </span>
            ),
          },
        ]}
      />
    </div>
  );
}

function Install({ vm }: { vm: Vm }) {
  const { mutate, error } = useCommand();
  return (
    <div>
      <ConfirmButton
        disabled={useReadOnly()}
        onClick={() => mutate({ name: 'configureVm', args: { vm: vm.id, integrationServices: true } })}
      >
        Install integration components on {vm.name}
      </ConfirmButton>
      {error && <FormProblem>{error.message}</FormProblem>}
    </div>
  );
}
