/** The forecast of a power loss, as sentences. */
import type {
  ActionForecast,
  MachineForecast,
} from '../../../simulation/domain/forecasts/action-forecast.ts';
import type {
  ExcludedHost,
  RestartForecast,
  StayDownReason,
} from '../../../simulation/domain/forecasts/forecast.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { NameOf } from '../../../simulation/domain/outages/event-text.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import { refusalText } from '../../../simulation/domain/refusals.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import {
  lostMemoryText,
  endedSetupText,
  machineSentences,
  machineCountText,
  quorumForecastText,
} from './action-forecast-text.ts';

export type LostHost = Pick<Host, 'name' | 'cluster' | 'esx'>;

const nodeWord = ({ esx }: LostHost): string => (esx ? 'host' : 'node');

const BAR_TEXTS: Record<ExcludedHost['why'], [one: string, several: string]> = {
  notOwner: ['is not a possible owner', 'are not possible owners'],
  vmVersion: ['does not run the configuration version', 'do not run the configuration version'],
  quarantined: ['is in quarantine', 'are in quarantine'],
  noMember: ['is then not an active member of the cluster', 'are then not active members of the cluster'],
  maintenance: ['is in maintenance mode', 'are in maintenance mode'],
  paused: ['is paused', 'are paused'],
};

const barredText = (some: readonly ExcludedHost[], nameOf: NameOf): string => {
  const names = some.map(({ host }) => nameOf(host));
  return `${listed(names, 3)} ${BAR_TEXTS[some[0].why][some.length === 1 ? 0 : 1]}`;
};

/** Returns one clause for each reason why otherwise suitable nodes may not run a virtual machine. */
export const barredClauses = (barred: readonly ExcludedHost[], nameOf: NameOf): string[] =>
  [...Map.groupBy(barred, ({ why }) => why).values()].map((some) => barredText(some, nameOf));

/** Completes "… stays down" with a comma and the reason, if there is one. */
export const becauseText = (
  { why, barred = [], otherSite }: Pick<RestartForecast, 'why' | 'barred' | 'otherSite'>,
  count: number,
  host: LostHost,
  nameOf: NameOf,
): string => {
  const [them, their, theyAre] = count === 1 ? ['it', 'its', 'it is'] : ['them', 'their', 'they are'];
  const none = `no other ${nodeWord(host)}${otherSite ? ' in this site' : ''}`;
  const reasons: Record<StayDownReason, string> = {
    unprotected: host.esx ? `VMware HA does not protect ${them}` : `${theyAre} not highly available`,
    clusterDown: `${host.cluster ? nameOf(host.cluster) : 'the cluster'} is left without quorum`,
    noAutoStart: 'automatic start is off',
    noHost: `${none} can take ${them} over`,
    // VMware HA leaves out hosts in maintenance mode, and those outside its cluster.
    memory: `${host.esx ? 'no host that VMware HA may use' : none} has enough memory left for ${them}`,
    storage: `${none} can use ${their} storage`,
    obstacle: `${none} can start ${them}`,
  };
  const bars = barredClauses(barred, nameOf).map((clause) => `${clause}, `);
  const beyond = otherSite ? '; another site takes over only in a site failover' : '';
  return why ? `, because ${bars.join('')}${bars.length > 0 ? 'and ' : ''}${reasons[why]}${beyond}` : '';
};

const OUTCOMES: readonly RestartForecast['outcome'][] = [
  'restarts',
  'unreachable',
  'uncertain',
  'unknown',
  'staysDown',
];

/** Describes what happens, after they go down, to machines that share an outcome and a reason. */
const fateText = (some: readonly RestartForecast[], host: LostHost, nameOf: NameOf): string => {
  const [{ outcome, why }] = some;
  const isOne = some.length === 1;
  const isOneHost = isOne || some.every(({ to }) => to !== null && to === some[0].to);
  const restart = isOne ? 'restarts' : 'restart';
  switch (outcome) {
    case 'restarts':
      return `${restart} on ${isOneHost ? `another ${nodeWord(host)}` : `other ${nodeWord(host)}s`}`;
    case 'unreachable':
      return `${restart} where users ${some.every(({ to }) => to) ? 'cannot' : 'may not be able to'} reach ${isOne ? 'it' : 'them'}`;
    case 'uncertain':
      return !isOne && some[0].someStayDown
        ? `cannot ${some.length === 2 ? 'both' : 'all'} restart`
        : 'may stay down, depending on the timing and on where the others restart';
    case 'unknown':
      return `${isOne ? 'is' : 'are'} unavailable for a time that cannot be predicted`;
    case 'staysDown': {
      const because = becauseText(some[0], some.length, host, nameOf) || ' for at least an hour';
      // For a stopped cluster, the sentence about quorum gives the reason.
      return `${isOne ? 'stays' : 'stay'} down${why === 'clusterDown' ? '' : because}`;
    }
  }
};

const ownSentences = (restarts: readonly RestartForecast[], host: LostHost, nameOf: NameOf): string[] => {
  if (restarts.length === 0) return [];
  const sorted = OUTCOMES.flatMap((outcome) => restarts.filter((one) => one.outcome === outcome));
  const groups = [
    ...Map.groupBy(sorted, (one) =>
      JSON.stringify([one.outcome, one.why, one.barred, one.otherSite]),
    ).values(),
  ];
  const all = machineCountText(restarts.length);
  if (groups.length === 1)
    return [`${all} ${lostMemoryText(restarts.length)} and ${fateText(restarts, host, nameOf)}.`];
  // Say "After the restarts" if others use up the memory, because a node may show enough free memory now.
  const mayOthersRestart = restarts.some(({ outcome }) => outcome !== 'staysDown');
  return [
    `${all} ${lostMemoryText(restarts.length)}.`,
    ...groups.map((some) => {
      const names = some.map(({ vm }) => nameOf(vm));
      const isLeftOver = some[0].outcome === 'staysDown' && some[0].why === 'memory' && mayOthersRestart;
      return `${isLeftOver ? 'After the restarts, ' : ''}${listed(names, 3)} ${fateText(some, host, nameOf)}.`;
    }),
  ];
};

const waitText = (restarts: readonly RestartForecast[], { name, esx }: LostHost): string[] => {
  const waits = restarts
    .flatMap(({ waitMs }) => waitMs ?? [])
    .map((ms) => ({ ms, text: formatDuration(ms) }));
  if (waits.length === 0) return [];
  const { text } = waits.reduce((a, b) => (b.ms > a.ms ? b : a));
  if (esx) return [`VMware HA declares ${name} failed after ${text}.`];
  const isSame = waits.every((one) => one.text === text);
  return [`First, the cluster waits ${isSame ? '' : 'up to '}${text} for ${name} to come back.`];
};

/** Returns the worst warning about the storage pool. */
const poolWarningOf = ({ warnings }: ActionForecast) =>
  warnings?.find(({ kind }) => kind.split('/')[0] === 'pool');

/** One paragraph about the machines of the host, quorum, volumes and other machines. */
export const powerLossText = (forecast: ActionForecast, host: LostHost, nameOf: NameOf): string => {
  const { refusal, restarts = [], quorum, machines, failsFailoverOf, endsSetup } = forecast;
  const ofPool = poolWarningOf(forecast);
  if (refusal) return refusalText(refusal).reason;
  const others = (vms: readonly VmId[]) =>
    `${formatQuantity(vms.length, `${restarts.length > 0 ? 'other ' : ''}virtual machine`)} (${listed(vms.map(nameOf), 3)})`;
  // Do not present a power loss as a cure, even if it makes the cluster retry. It also starts no migration, though it
  // may change a target.
  const harmed = machines.flatMap((one): MachineForecast[] => {
    if (!['recovers', 'sooner', 'moves'].includes(one.outcome)) return [one];
    return one.losesMemory ? [{ vm: one.vm, outcome: 'restarts', to: one.to, downtime: null }] : [];
  });
  const isHarmless = restarts.length + harmed.length === 0;
  const ofQuorum = quorum ? [quorumForecastText(quorum, nameOf, true)] : [];
  // A cluster stop comes first, because it explains the rest. Otherwise quorum comes last, so that nothing reads as the
  // result of the further loss that it mentions.
  const stops = quorum?.outcome === 'lost';
  // Omit `keptDown` if a site failover fails: that leaves more machines down than those it would have started.
  const mentioned = harmed.filter(({ outcome }) => !failsFailoverOf || outcome !== 'keptDown');
  const ofOthers =
    quorum?.blurredBy === 'update' && harmed.length > 0
      ? [
          `The effect on ${endsSetup ? '' : 'the update and on '}the virtual machines of other nodes cannot be predicted.`,
        ]
      : machineSentences(mentioned, others, true).map(({ text }) => text);
  return [
    ...(stops ? ofQuorum : []),
    ...(endsSetup ? [endedSetupText(endsSetup, nameOf)] : []),
    ...(isHarmless ? [`No running virtual machine goes down with ${host.name}.`] : []),
    ...ownSentences(restarts, host, nameOf),
    ...waitText(restarts, host),
    ...(ofPool && !stops ? [ofPool.text] : []),
    ...(failsFailoverOf ? [`The failover of ${nameOf(failsFailoverOf)}, which is in progress, fails.`] : []),
    ...ofOthers,
    ...(stops ? [] : ofQuorum),
  ].join(' ');
};
