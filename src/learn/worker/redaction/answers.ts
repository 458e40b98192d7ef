/** Redacts the answers to a learner's queries during a drill. */
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import { packed, unpacked } from '../../../lib/packed.ts';
import type { ListedOutage } from '../../../simulation/domain/records/outages.ts';
import type { LinkError, QueryMessage } from '../../../simulation/protocol/messages.ts';
import type { Answer, QueryArgs, QueryName } from '../../../simulation/protocol/queries.ts';
import { redactEvents } from './events.ts';
import { redactRecords } from './records.ts';
import { hiddenError, redactVerdict, withoutDiagnosis } from './refusals.ts';
import { redactReplicaReport, redactReplication, redactCopies } from './replication.ts';
import { SERVICE_ANSWERS } from './services.ts';

/** `hidden` is the text of the error that replaces the answer. */
type Rule<N extends QueryName> =
  | 'shown'
  | { hidden: string }
  | ((answer: Answer<N>, args: QueryArgs<N>) => Answer<N>);

const CAUSE = { hidden: HIDDEN.cause };
/** A forecast simulates the real datacenter, including its hidden faults. */
const FORECAST = { hidden: HIDDEN.forecast };
/** The file and the journal contain the actions that inject the faults. */
const HISTORY = { hidden: HIDDEN.history };

/** That a guest has lost its memory shows only when it starts again. Frozen time would point to the storage. */
const redactOutage = ({ frozenMs: _hidden, ...outage }: ListedOutage): ListedOutage => ({
  ...outage,
  cause: HIDDEN.short,
  ...(outage.to === null && outage.memory === 'lost' && { memory: 'unknown' }),
});

const ANSWERS: { [N in QueryName]: Rule<N> } = {
  why: CAUSE,
  chronicle: CAUSE,
  diagnosis: CAUSE,
  recoveryPlan: CAUSE,
  film: FORECAST,
  wayBack: CAUSE,
  actionForecast: FORECAST,
  siteFailoverForecast: FORECAST,
  siteCopies: FORECAST,
  departures: FORECAST,
  migrationForecast: FORECAST,
  restartForecast: FORECAST,
  jobForecast: FORECAST,
  tolerance: FORECAST,
  growth: FORECAST,
  updateForecast: FORECAST,
  upgradeForecast: FORECAST,
  upgradePreparations: FORECAST,
  backupOutlook: FORECAST,
  copyThreats: FORECAST,
  replicaForecast: FORECAST,
  replicaSetup: FORECAST,
  guest: { hidden: HIDDEN.guest },
  saved: HISTORY,
  setup: HISTORY,
  state: HISTORY,

  entities: (records, { kind }) => redactRecords(kind, records),
  packedEntities: (items, { kind }) => packed(redactRecords(kind, unpacked(items))),
  events: (page) => ({ ...page, events: redactEvents(page.events) }),
  outages: (all) => ({ ...all, outages: all.outages.map(redactOutage) }),
  incidents: (all) => all.map((one) => ({ ...one, cause: HIDDEN.short })),
  currentIncident: (one) => one && { ...one, cause: '' },
  recentDowntime: 'shown',
  recentFailures: (all) => all && { ...all, failures: [] },
  ...SERVICE_ANSWERS,
  outline: (all) => ({ ...all, marks: all.marks.filter(({ kind }) => kind !== 'fault') }),
  migrationTargets: (targets) =>
    targets?.map(({ refusal, live, ...target }) => ({
      ...target,
      refusal: withoutDiagnosis(refusal),
      live: { ...live, refusal: withoutDiagnosis(live.refusal) },
      unfit: null,
    })) ?? null,
  verdicts: (all, { offers }) => all.map((verdict, i) => redactVerdict(verdict, offers[i])),
  hostStatuses: (hosts) => hosts.map((host) => ({ ...host, status: host.evident })),
  // Whether a guest responds shows when its memory is changed, not before.
  vmOptions: (options) =>
    options && { mostVcpus: options.mostVcpus, locks: options.evident ?? options.locks },
  replication: (report) => ('ok' in report ? report : redactReplication(report)),
  replica: (report) => ('ok' in report ? report : redactReplicaReport(report)),
  copies: (list) => ('ok' in list ? list : redactCopies(list)),
  // The wizards of VMM check their choices. They do not know how the job will go.
  moveForecast: (forecast) =>
    'ok' in forecast
      ? forecast
      : {
          ...forecast,
          refusal: withoutDiagnosis(forecast.refusal),
          duration: null,
          failure: null,
          warnings: undefined,
        },
  deploymentForecast: (forecast) => ({
    ...forecast,
    refusal: withoutDiagnosis(forecast.refusal),
    warnings: undefined,
  }),

  // Measurements, and the checks that Windows and VMM make themselves.
  series: 'shown',
  loadHistory: 'shown',
  vmStatuses: 'shown',
  memory: 'shown',
  power: 'shown',
  validation: 'shown',
  clusterProposal: 'shown',
  clusterSlots: 'shown',
  memoryReserve: 'shown',
  clusterUpdates: 'shown',
  ratings: 'shown',
  proTips: 'shown',
  deletion: 'shown',
  cost: 'shown',
  costForecast: 'shown',
  // The repaired state has neither faults nor a past.
  repairedState: 'shown',

  // Settings.
  summary: 'shown',
  branches: 'shown',
  jobAction: 'shown',
  groupSettings: 'shown',
  resourceSettings: 'shown',
  memorySettings: 'shown',
  quorum: 'shown',
  powerPlan: 'shown',
  driveLetter: 'shown',
  proSettings: 'shown',
  replicationSettings: 'shown',
  replicaSettings: 'shown',
  vmProperties: 'shown',
  money: 'shown',
  enteredMoney: 'shown',
  targets: 'shown',
  heartbeat: 'shown',
  networkRole: 'shown',
  placementSettings: 'shown',
  hostReserves: 'shown',
  clusterReserve: 'shown',
  roleSettings: 'shown',
};

export const isWithheld = (name: QueryName): boolean => typeof ANSWERS[name] === 'object';

export const redactAnswer = (
  { name, args }: Pick<QueryMessage, 'name' | 'args'>,
  value: Answer<QueryName>,
): { ok: true; value: Answer<QueryName> } | LinkError => {
  // The compiler cannot pair name, arguments and answer through a union.
  const rule = ANSWERS[name] as Rule<QueryName>;
  if (typeof rule === 'object') return hiddenError(rule.hidden);
  return { ok: true, value: rule === 'shown' ? value : rule(value, args) };
};
