/** Questions about the datacenter; none of them changes it. */
import type { HostId, VmId } from '../../domain/ids.ts';
import { packed } from '../../domain/packed.ts';
import type { Answer, MigrationTarget, Queries, QueryArgs, WorldQueryName } from '../../protocol/queries.ts';
import { rivals } from '../cluster/failover-policy.ts';
import { infrastructureQueries } from '../wiring/infrastructure.ts';
import { busyWith, checkLive, processorsFit } from '../checks/live-checks.ts';
import { lifecycleQueries } from '../manage/machines/lifecycle.ts';
import { drawOf } from '../manage/hosts/power-plan.ts';
import { whyUnfit } from '../manage/placement/targets.ts';
import { settings } from '../manage/clusters/settings.ts';
import { checkMigration } from '../checks/vm-checks.ts';
import { memoryState } from '../hyperv/memory.ts';
import { predictLive } from '../hyperv/live-migration.ts';
import { predictMigrations, travellers } from '../hyperv/migration-forecast.ts';
import type { Engine } from '../wiring/core.ts';
import { events } from './event-list.ts';
import { measurements } from './measurements.ts';
import { forecastAction } from './forecast/actions.ts';
import { forecastFailover } from './forecast/site.ts';
import { departures } from './forecast/departures.ts';
import { forecastMigrations } from './forecast/migrations.ts';
import { forecastRestarts } from './forecast/restarts.ts';
import { serviceAnswers } from '../business/services/answers.ts';
import { growthOutlook } from '../business/customers/outlook.ts';
import { moneyAnswers } from '../business/money/answers.ts';
import { backupOutlook } from '../manage/backup/outlook.ts';
import { replicationAnswers } from '../manage/replication/report.ts';
import { forecastMove } from './forecast/move.ts';
import { numberOf, type World } from '../kernel/world.ts';
import { currentIncident, incidents } from './incident-list.ts';
import { outages, why } from './outage-list.ts';
import { placementAnswers } from '../manage/placement/settings.ts';
import { roleSettings } from '../manage/roles/settings.ts';
import { forecastDeployment } from './forecast/deployment.ts';
import { toldDiagnosis, toldPlan } from './recovery/told.ts';
import { clusterUpdates, forecastUpdate } from './forecast/update.ts';
import { tipsOf } from '../manage/pro/tips.ts';
import { validate } from '../manage/validation/report.ts';

/** Answers that need nothing but the world; `state` belongs to whoever keeps the journal. */

/** Every other node of the VM's cluster, with what the command would say and how long it would take. */
const migrationTargets = (world: World, id: VmId): MigrationTarget[] | null => {
  const vm = Object.hasOwn(world.vms, id) ? world.vms[id] : null;
  if (vm === null) return null;
  if (vm.group === null) return [];
  const { nodes } = world.clusters[world.groups[vm.group].cluster];
  return nodes.map((node): MigrationTarget => {
    const host: HostId = world.nodes[node].host;
    const noLive = checkLive(world, id, host);
    const live = {
      refusal: noLive,
      predicted: noLive ? null : predictLive(world, id),
      busy: noLive ? null : busyWith(world, id, host),
    };
    const refusal = checkMigration(world, id, host);
    const there = {
      host,
      rivals: rivals(world, vm.group!, node),
      processorsFit: processorsFit(world, id, host) === null,
      unfit: refusal === null ? whyUnfit(world, id, host) : null,
      live,
    };
    if (refusal) return { ...there, refusal, predicted: null, along: [] };
    const together = travellers(world, id);
    const predicted = predictMigrations(world, together, vm.lastHost, host);
    const along = together.slice(1).map((it, i) => {
      const { saveMs, ownerMs, restoreMs } = predicted[i + 1];
      return { vm: it, awayMs: saveMs + ownerMs + restoreMs };
    });
    return { ...there, refusal, predicted: predicted[0], along };
  });
};

const answers: { [N in WorldQueryName]: (world: World, args: QueryArgs<N>) => Answer<N> } = {
  entities: (world, { kind }) => Object.values(world[kind]).sort((a, b) => numberOf(a.id) - numberOf(b.id)),
  packedEntities: (world, args) => packed(answers.entities(world, args)),
  facts: events,
  outages,
  incidents,
  currentIncident,
  why,
  diagnosis: toldDiagnosis,
  recoveryPlan: toldPlan,
  series: measurements,
  ...placementAnswers,
  roleSettings,
  departures: (world, { host, machines }) =>
    Object.hasOwn(world.hosts, host) ? departures(world, host, machines) : null,
  migrationTargets: (world, { vm }) => migrationTargets(world, vm),
  migrationForecast: (world, { way, moves }) => forecastMigrations(world, way, moves),
  actionForecast: forecastAction,
  siteFailoverForecast: forecastFailover,
  moveForecast: forecastMove,
  ...replicationAnswers,
  backupOutlook,
  deploymentForecast: forecastDeployment,
  restartForecast: (world, { host }) =>
    Object.hasOwn(world.hosts, host) ? forecastRestarts(world, host) : null,
  power: (world) =>
    Object.values(world.hosts)
      .sort((a, b) => numberOf(a.id) - numberOf(b.id))
      .map(({ id }) => ({ host: id, ...drawOf(world, id) })),
  memory: (world, { vm }) => (Object.hasOwn(world.vms, vm) ? memoryState(world, vm) : null),
  ...serviceAnswers,
  ...moneyAnswers,
  growth: growthOutlook,
  ...lifecycleQueries,
  validation: (world, { cluster }) => validate(world, cluster),
  ...infrastructureQueries,
  clusterUpdates: (world, { cluster }) => clusterUpdates(world, cluster),
  updateForecast: forecastUpdate,
  proTips: (world) => tipsOf(world),
  proSettings: ({ clusters }, { cluster }) =>
    Object.hasOwn(clusters, cluster) ? { automatic: clusters[cluster].proAutomation } : null,
  ...settings,
};

/** Answers a question at the present instant. */
export const answer = <N extends WorldQueryName>(
  engine: Pick<Engine, 'world'>,
  name: N,
  args: QueryArgs<N>,
): Queries[N]['answer'] => answers[name](engine.world, args);
