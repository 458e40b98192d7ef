/** The section Change plan of the Report: the choice of a cluster and a job, and the pages of its rehearsal. */
import { useEffect, useState } from 'react';
import { useUpdateForecast, useUpgradeForecast } from '../../../api-hooks/forecasts.ts';
import { useForecast } from '../../../api-hooks/use-current.ts';
import { supportEndOf } from '../../../../simulation/domain/versions/support.ts';
import type { UpdateSettings } from '../../../../simulation/domain/hosts/updates.ts';
import type { PlannedChange, UpgradeChoice } from '../../../../simulation/domain/hosts/upgrades.ts';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import { OS_NAMES, type ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import { laterVersions } from '../../../../simulation/domain/versions/rolling-upgrade.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { useAll, useNameOf } from '../../../store/hooks.tsx';
import { useChangeChoices } from '../../../store/window/change-choices.ts';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { ChangePlanPages } from './pages.tsx';
import { updatePlanOf, upgradePlanOf, type PlanResult, type PlanSubject } from './plan.ts';

type OnReady = (isReady: boolean) => void;
type JobProps<Change> = { change: Change; subject: PlanSubject; onReady: OnReady };

/** `result` is undefined while the rehearsal runs, and null if it failed. */
function Result({ result, onReady }: { result: PlanResult | null | undefined; onReady: OnReady }) {
  const isReady = Boolean(result && !('blocker' in result));
  useEffect(() => {
    onReady(isReady);
    return () => onReady(false);
  }, [onReady, isReady]);
  if (!result)
    return (
      <EmptyState title={result === null ? 'The rehearsal could not be loaded' : 'Rehearsing the job…'} />
    );
  if ('blocker' in result)
    return <StatusBadge status="warning" text={`There is no plan yet. ${result.blocker}`} />;
  return <ChangePlanPages plan={result} />;
}

function Update({ change, subject, onReady }: JobProps<UpdateSettings & { cluster: ClusterId }>) {
  const forecast = useUpdateForecast(change, 'true');
  const settings = { drains: can(subject.os, 'clusterAwareUpdating'), afterward: change.afterward };
  return <Result result={forecast && updatePlanOf(subject, forecast, settings)} onReady={onReady} />;
}

function Upgrade({ change, subject, onReady }: JobProps<UpgradeChoice>) {
  const { cluster, installMinutes } = change;
  const forecast = useUpgradeForecast(change);
  const checked = useForecast('upgradePreparations', { params: { cluster }, query: {} });
  const result =
    forecast && checked && upgradePlanOf(subject, forecast, { preparations: checked.items, installMinutes });
  return <Result result={result} onReady={onReady} />;
}

const UPDATE = 'update';
type Goal = ClusterOs | typeof UPDATE;

export function ChangePlanSection({
  initial,
  onReady,
}: {
  initial: PlannedChange | undefined;
  onReady: OnReady;
}) {
  const [clusters, arrays, nameOf] = [useAll('clusters'), useAll('arrays'), useNameOf()];
  const [id, setId] = useState(initial?.cluster);
  const [kind, setKind] = useState(initial?.job);
  const record = clusters.find((it) => it.id === id) ?? clusters.at(0);
  const [{ to, installMinutes, updates, afterward }, choose] = useChangeChoices(record?.id);
  if (!record) return <EmptyState icon="print" title="There is no cluster to update or upgrade" />;
  const { id: cluster, name, os, updateRun } = record;
  const later = laterVersions(os);
  const goals: Goal[] = [UPDATE, ...later];
  const version = later.find((it) => it === to) ?? later.at(kind ? 0 : -1);
  // Where support ends soon, the upgrade is the change that needs a board.
  const isUpgrade = kind ? kind === 'upgrade' : supportEndOf(os) !== null || to !== undefined;
  const goal = (isUpgrade && version) || UPDATE;
  const chooseGoal = (next: Goal) => {
    setKind(next === UPDATE ? 'update' : 'upgrade');
    if (next !== UPDATE) choose({ to: next });
  };
  const job = {
    subject: { name, os, nameOf, hasPool: arrays.some(({ pool }) => pool?.cluster === cluster) },
    onReady,
  };
  return (
    <>
      <div className="change-choice">
        <label>
          Cluster{' '}
          <select value={cluster} onChange={({ target }) => setId(target.value as ClusterId)}>
            {clusters.map((it) => (
              <option key={it.id} value={it.id}>
                {it.name}
              </option>
            ))}
          </select>
        </label>
        <label>
          Change{' '}
          <select value={goal} onChange={({ target }) => chooseGoal(target.value as Goal)}>
            {goals.map((it) => (
              <option key={it} value={it}>
                {it === UPDATE ? 'Install updates' : `Upgrade to ${OS_NAMES[it]}`}
              </option>
            ))}
          </select>
        </label>
      </div>
      {updateRun ? (
        <Result result={{ blocker: `Wait until the job on ${name} has ended.` }} onReady={onReady} />
      ) : goal === UPDATE ? (
        <Update {...job} change={{ cluster, updates, afterward }} />
      ) : (
        <Upgrade {...job} change={{ cluster, to: goal, installMinutes }} />
      )}
    </>
  );
}
