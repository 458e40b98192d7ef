/** The dialog that starts maintenance mode. It first shows what will happen to each virtual machine on the host. */
import { useId, useState } from 'react';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { MaintenanceChoice } from '../../../../simulation/domain/hosts/maintenance.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { offerText } from '../../../../simulation/domain/forecasts/offers.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { useVerdict } from '../../../ui/menus/checked.ts';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { useChoice } from '../../../ui/input/use-choice.ts';
import { DepartureTable, useEvacuationForecast } from './departure-table.tsx';
import { EvacuateDialog } from './evacuate-dialog.tsx';

type MaintenanceProps = { host: HostRow; onClose: () => void };

/** In 2008, maintenance mode only saves the machines, so the user can switch to the Evacuate dialog, which moves them. */
export function MaintenanceDialog(props: MaintenanceProps) {
  const [evacuates, setEvacuates] = useState(false);
  return evacuates ? (
    <EvacuateDialog {...props} />
  ) : (
    <Maintenance {...props} onEvacuate={() => setEvacuates(true)} />
  );
}

function Maintenance({ host, onClose, onEvacuate }: MaintenanceProps & { onEvacuate: () => void }) {
  const runAction = useRunAction();
  const refused = useVerdict(offerText('startMaintenanceMode', host.id))?.reason;
  const canEvacuate = useVerdict(offerText('evacuateNode', host.id))?.reason === undefined;
  const os = useEntity('clusters', host.cluster)?.os;
  const canMigrate = can(os, 'liveMigration');
  const [chosen, choose] = useChoice<MaintenanceChoice>(canMigrate ? 'migrate' : 'save');
  const machines = chosen ?? 'save';
  const emptying = useEvacuationForecast(host, machines);
  const { forecast } = emptying;
  const title = `Start maintenance mode on ${host.name}`;
  return (
    <ActionDialog
      title={title}
      topic="Start maintenance mode"
      word="maintenanceMode"
      height={39}
      wide
      onClose={onClose}
      description={`Virtual machines running on ${host.name} are migrated or saved. Until you stop maintenance mode, you cannot migrate virtual machines to the host.`}
      label={title}
      blocked={refused}
      onConfirm={() => runAction('startMaintenanceMode', { host: host.id, machines, forecast })}
      otherButtons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          {!canMigrate && host.node !== null && canEvacuate && (
            <Button icon="migrate" onClick={onEvacuate}>
              Evacuate instead…
            </Button>
          )}
        </>
      }
    >
      <Choice host={host} canMigrate={canMigrate} chosen={machines} onChoose={choose} />
      {refused ? (
        <StatusBadge status="warning" text={`${host.name} cannot enter maintenance mode now. ${refused}`} />
      ) : (
        <DepartureTable
          host={host}
          emptying={emptying}
          afterwards="be in maintenance mode"
          otherwise="will stay in service"
        />
      )}
      {host.node !== null && (
        <p className="ui-muted">
          {can(os, 'maintenancePauses')
            ? pauseText(host.name, emptying.staysPaused)
            : `Maintenance mode does not affect the cluster: ${host.name} keeps its vote, and services can still fail over to it. To prevent that, also pause the node.`}
        </p>
      )}
      <ViewScript orders={() => [{ name: 'startMaintenanceMode', args: { host: host.id, machines } }]} />
    </ActionDialog>
  );
}

const pauseText = (host: string, staysPaused: boolean): string =>
  staysPaused
    ? `The node is then paused, and nothing fails over to ${host}.`
    : `The node is paused only if it is Up when maintenance mode starts. Unless it stays paused, roles can fail over to ${host}.`;

const CHOICES: Record<MaintenanceChoice, string> = {
  migrate: 'Live migrate highly available virtual machines to other nodes, and save the others',
  save: 'Save the state of all virtual machines',
};

type ChoiceProps = {
  host: HostRow;
  canMigrate: boolean;
  chosen: MaintenanceChoice;
  onChoose: (choice: MaintenanceChoice) => void;
};

function Choice({ host, canMigrate, chosen, onChoose }: ChoiceProps) {
  const name = useId();
  if (!canMigrate && chosen === 'save')
    return (
      <p>
        {host.name} is not a node of a cluster with 2008 R2 or later, so live migration is not available and
        its virtual machines are saved.
        {host.cluster !== null &&
          ' To keep their downtime short, evacuate the node instead, which moves them with quick migration.'}
      </p>
    );
  return (
    <fieldset className="hosts-ways">
      <legend>Running virtual machines</legend>
      {(['migrate', 'save'] as const).map((choice) => (
        <label key={choice}>
          <input type="radio" name={name} checked={choice === chosen} onChange={() => onChoose(choice)} />
          {CHOICES[choice]}
        </label>
      ))}
    </fieldset>
  );
}
