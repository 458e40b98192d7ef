import { useUpgradeForecast } from '../../../api-hooks/forecasts.ts';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { ScriptAction } from '../../../../api/client/script-action.ts';
import type { UpgradeForecast } from '../../../../simulation/domain/hosts/upgrades.ts';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import { refusalText } from '../../../../simulation/domain/refusals.ts';
import { reasonAndNext } from '../../../../simulation/domain/refusals/refusal-info.ts';
import { HIDDEN } from '../../../../simulation/domain/terms/hidden.ts';
import { OS_NAMES, type ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import { laterVersions } from '../../../../simulation/domain/versions/rolling-upgrade.ts';
import { useDatacenter, useEntity } from '../../../store/hooks.tsx';
import { useChangeChoices } from '../../../store/window/change-choices.ts';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { SetupChoiceRow } from '../setup/setup-fields.tsx';
import { PlanButtons } from './rehearsal-parts.tsx';
import { Rehearsal } from './upgrade-rehearsal.tsx';
import '../hosts.css';
import { useForecast } from '../../../api-hooks/use-current.ts';
import { UpgradePreparations } from '../../../components/upgrade-preparations.tsx';

type Next = UpgradeForecast['next'];

const STEPS: Record<Next, { button: string; description: string }> = {
  upgradeCluster: {
    button: 'Upgrade the nodes',
    description:
      'One node at a time is drained, installs the next version, and gets its roles back. The job stops before the functional level, so you can still go back.',
  },
  updateFunctionalLevel: {
    button: 'Update functional level',
    description:
      'All nodes are upgraded. Updating the functional level ends mixed mode and cannot be undone: no node with the older version can join again.',
  },
  updateStoragePool: {
    button: 'Update storage pool',
    description:
      'The storage pool still has an older version. It is updated online, and that cannot be undone.',
  },
};

const MINUTES = [15, 30, 45, 60, 90, 120, 180];

type UpgradeDialogProps = {
  cluster: ClusterId;
  /** The version that is chosen at first; by default the one that was chosen last, or else the next one. */
  goal?: ClusterOs | undefined;
  onClose: () => void;
};

/** Rehearses the upgrade to a chosen version, and starts its next step. */
export function UpgradeDialog({ cluster, goal, onClose }: UpgradeDialogProps) {
  const runAction = useRunAction();
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const record = useEntity('clusters', cluster);
  const later = record ? laterVersions(record.os) : [];
  const [{ to: chosen, installMinutes }, choose] = useChangeChoices(cluster, goal && { to: goal });
  const to = later.find((os) => os === chosen) ?? later.at(0);
  const forecast = useUpgradeForecast({ cluster, to, installMinutes });
  const preparations = useForecast('upgradePreparations', { params: { cluster }, query: {} });
  // A drill hides the rehearsal. The engine then refuses the job if it is not the next step.
  const next = forecast?.next ?? 'upgradeCluster';
  const refused = forecast?.refusal ? reasonAndNext(refusalText(forecast.refusal)) : undefined;
  const action: ScriptAction =
    next === 'upgradeCluster'
      ? { name: next, args: { cluster, installMinutes } }
      : { name: next, args: { cluster } };
  const start = () => {
    const round = forecast?.rounds.at(0);
    const predicted =
      round?.blocker === null ? { ms: round.ms, leastMs: round.ms, mostMs: round.ms } : undefined;
    return next === 'upgradeCluster'
      ? runAction(next, { cluster, installMinutes, forecast: predicted })
      : runAction(next, { cluster });
  };
  return (
    <ActionDialog
      title={`Upgrade ${record?.name ?? 'cluster'}`}
      topic="Upgrade cluster"
      wide
      onClose={onClose}
      description={STEPS[next].description}
      label={STEPS[next].button}
      blocked={refused}
      onConfirm={start}
      otherButtons={to && <PlanButtons change={{ job: 'upgrade', cluster }} onClose={onClose} />}
    >
      {to && (
        <div className="hosts-halves">
          <SetupChoiceRow
            label="Rehearse up to"
            value={to}
            options={later.map((os) => [os, OS_NAMES[os]])}
            onChange={(os) => choose({ to: os })}
          />
          <SetupChoiceRow
            label="Time for Setup"
            value={`${installMinutes}`}
            options={MINUTES.map((minutes) => [`${minutes}`, `${minutes} minutes a node`])}
            onChange={(minutes) => choose({ installMinutes: Number(minutes) })}
          />
        </div>
      )}
      <UpgradePreparations of={preparations?.items ?? []} refused={refused} />
      {forecast === undefined && <EmptyState title="Rehearsing the upgrade…" />}
      {forecast === null && (
        <EmptyState title={isRedacted ? HIDDEN.forecast : 'The rehearsal could not be loaded'} />
      )}
      {forecast && forecast.rounds.length > 0 && <Rehearsal forecast={forecast} />}
      <ViewScript orders={() => [action]} />
    </ActionDialog>
  );
}
