/** For how long each query holds up the simulation of 8,000 virtual machines: its longest slice, or the copy of its answer. */
import { serialize } from 'node:v8';
import { idsIn } from '../src/simulation/domain/forecasts/offers.ts';
import type { Sliced } from '../src/lib/slices.ts';
import { HOUR, MINUTE, SECOND } from '../src/simulation/domain/units.ts';
import { answerInSlices, hashInSlices } from '../src/simulation/engine/answers/queries.ts';
import type { Engine } from '../src/simulation/engine/engine.ts';
import type { World } from '../src/simulation/engine/kernel/world.ts';
import { storedText } from '../src/simulation/engine/stored/text.ts';
import type { QueryArgs, WorldQueryName } from '../src/simulation/protocol/queries.ts';
import { benchEngine, playEngine } from './play-engine.ts';
import { msOf, infoRow, type Row } from './row.ts';

const SIZE = { hosts: 400, vms: 8_000 };
const [vm, host, cluster, array] = ['vm:3', 'host:3', 'cluster:1', 'array:1'] as const;

const NEW_VM = {
  action: 'createVm',
  name: 'NEW',
  ramMB: 2_048,
  vcpus: 1,
  diskMB: 20_480,
  highlyAvailable: true,
  start: true,
  host: null,
  lun: null,
  newLun: null,
  source: null,
  hardwareProfile: null,
  guestProfile: null,
  guest: null,
  app: null,
  diskType: null,
} as const;

/** The most expensive question of each kind. The compiler asks for that of a new query. */
const questionsAbout = (world: World): { [N in WorldQueryName]: QueryArgs<N> } => ({
  // Large collections are asked for packed.
  entities: { kind: 'clusters' },
  packedEntities: { kind: 'vms' },
  events: { limit: 200, text: 'nowhere' },
  outages: {},
  incidents: {},
  currentIncident: {},
  recentDowntime: { of: 'services', least: 1 },
  recentFailures: { of: host },
  why: { vm: 'vm:1' },
  series: { keys: ['memory|hosts', 'save|hosts', 'restore|hosts'], fromMs: 0, toMs: world.now },
  diagnosis: {},
  recoveryPlan: {},
  film: {},
  wayBack: {},
  departures: { host, machines: 'move' },
  verdicts: {
    offers: (['startVm', 'shutDownVm', 'liveMigrate'] as const).map((action) => ({
      action,
      on: idsIn('vm:1-8000'),
      to: [],
    })),
  },
  restartForecast: { host },
  jobForecast: { job: 'job:1' },
  tolerance: { cluster },
  actionForecast: { action: 'nodePowerLoss', host },
  moveForecast: { vm, to: 'host:40', transfer: null, lun: null, newLunMB: null },
  deploymentForecast: NEW_VM,
  migrationTargets: { vm },
  migrationForecast: { way: 'quick', moves: world.hosts[host].vms.map((id) => ({ vm: id, to: 'host:4' })) },
  updateForecast: { cluster, updates: 'next', afterward: 'spread' },
  upgradeForecast: { cluster, to: '2025', installMinutes: 60 },
  siteCopies: {},
  siteFailoverForecast: { site: 'site:1', to: null, forced: false, updateDns: false },
  replication: { array },
  replicationSettings: { array },
  backupOutlook: { vm },
  copies: { vm },
  copyThreats: { name: 'backUpVm', args: { vm } },
  guest: { vm },
  replica: { vm },
  replicaSettings: { vm },
  replicaSetup: { vms: [vm], to: 'host:1' },
  replicaForecast: { vms: [vm], kind: 'unplanned', point: 0 },
  validation: { cluster },
  clusterProposal: { nodes: [host, 'host:4'] },
  clusterUpdates: { cluster },
  upgradePreparations: { cluster },
  services: {},
  serviceTroubles: {},
  work: {},
  businessImpact: {},
  serviceOutages: {},
  cost: { from: 0 },
  costForecast: { vm, ms: MINUTE },
  enteredMoney: {},
  targets: {},
  growth: {},
  proTips: {},
  loadHistory: { of: host, period: 'year' },
  vmStatuses: {},
  hostStatuses: {},
  ratings: { planned: { ramMB: 2_048, vcpus: 2, diskMB: 40_960, highlyAvailable: true } },
  clusterSlots: { cluster },
  memoryReserve: { cluster },
  power: {},
  memory: { vm },
  deletion: { vms: [vm] },
  vmProperties: { vm },
  vmOptions: { vm },
  memorySettings: { vm },
  groupSettings: { group: world.vms[vm].group! },
  resourceSettings: { resource: world.vms[vm].resource! },
  quorum: { cluster },
  heartbeat: { cluster },
  roleSettings: { cluster },
  proSettings: { cluster },
  clusterReserve: { cluster },
  hostReserves: { host },
  powerPlan: { host },
  driveLetter: { lun: 'lun:2' },
  networkRole: { network: 'network:1' },
  placementSettings: {},
  money: {},
});

const longestSliceMs = (work: Sliced<unknown>): number => {
  for (let longest = 0; ;) {
    let step!: IteratorResult<unknown, unknown>;
    longest = Math.max(
      longest,
      msOf(() => (step = work.next())),
    );
    if (step.done)
      return Math.max(
        longest,
        msOf(() => serialize(step.value)),
      );
  }
};

const MOST_MS = 100;

const rowOf = (engine: Engine, when: string): Row => {
  const asked = Object.entries(questionsAbout(engine.world)).map(([name, args]) => ({
    name,
    start: (): Sliced<unknown> => answerInSlices(engine, name as WorldQueryName, args as never),
  }));
  const held = [
    ...asked,
    { name: 'state', start: () => hashInSlices(engine.world) },
    { name: 'saved', start: () => storedText(engine.world) },
  ]
    .map(({ name, start }) => {
      const ms = longestSliceMs(start());
      // A collection of garbage can fall into any slice, but hardly twice.
      return { name, ms: ms > MOST_MS ? Math.min(ms, longestSliceMs(start())) : ms };
    })
    .sort((a, b) => b.ms - a.ms);
  const worst = held.slice(0, 5).map(({ name, ms }) => `${name} ${ms.toFixed(0)}`);
  const how = `of ${held.length} queries: ${worst.join(', ')}`;
  return { ...infoRow(`longest wait for a query, 8,000 VMs, ${when}`, held[0].ms, 'ms', how), must: MOST_MS };
};

export const queryRows = (): Row[] => {
  const engine = benchEngine(SIZE);
  const after = (ms: number, when: string): Row => {
    engine.runUntil(engine.world.now + ms);
    return rowOf(engine, when);
  };
  engine.order('changeCustomers', { count: 1_000, plannedFor: 1_000 });
  const rows = [after(3 * HOUR, 'healthy')];
  engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } });
  rows.push(after(10 * SECOND, 'during a failover'));
  engine.order('injectFault', { fault: { kind: 'arrayDown', array: 'array:2' } });
  rows.push(after(5 * MINUTE, 'an array is off'));
  engine.order('healEverything', {});
  rows.push(after(2 * HOUR, 'after the repairs'));
  playEngine(engine, SIZE, 5 * HOUR);
  return [...rows, after(0, 'after 14,000 migrations')];
};
