/** Builds the specs of the load charts, and the texts beside them. */
import type { NameOf } from '../../../simulation/domain/outages/event-text.ts';
import type {
  LoadHistory,
  LoadSubject,
  LoadPeriod,
  HostStay,
} from '../../../simulation/domain/load/history.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { ChartLine, ChartSpec, ChartUnit } from './chart-specs.ts';

const QUANTITIES: readonly [
  'cpuPercent' | 'memoryMB' | 'iops' | 'diskMs' | 'networkMbps',
  title: string,
  ChartUnit,
][] = [
  ['cpuPercent', 'CPU', '%'],
  ['memoryMB', 'Guest memory', 'MB'],
  ['iops', 'Disk I/O', 'IOPS'],
  ['diskMs', 'Disk response time', 'ms'],
  ['networkMbps', 'Network', 'Mbit/s'],
];

/** The load of a second host, and the names of both. */
type Beside = { history: LoadHistory; names: readonly [string, string] };

/** Returns each chart, with the values of its lines at the points of `history`. */
export const loadSpecs = (
  history: LoadHistory,
  beside?: Beside,
): { spec: ChartSpec; values: number[][] }[] => {
  // Aligns the points by time, because the two histories were loaded one after the other and may be one point apart.
  const places = history.at.map((at) =>
    Math.max(0, beside?.history.at.findLastIndex((its) => its <= at) ?? 0),
  );
  return QUANTITIES.flatMap(([id, title, unit]) => {
    const [own, theirs] = [history[id], beside?.history[id]];
    if (!own) return [];
    const lines: ChartLine[] = [
      { name: beside?.names[0] ?? 'Average', colour: 'var(--fill-load)', keys: [] },
    ];
    if (theirs) lines.push({ name: beside!.names[1], colour: 'var(--text-muted)', dash: '5 3', keys: [] });
    const values = theirs ? [own, places.map((place) => theirs[place])] : [own];
    return [{ spec: { id, title, unit, look: 'lines', lines }, values }];
  });
};

/** Returns the time-weighted average, because the last point covers less time than the others. */
export const weightedAverageOf = (values: readonly number[], { at, to }: LoadHistory): number =>
  values.reduce((sum, value, i) => sum + value * ((at[i + 1] ?? to) - at[i]), 0) / (to - at[0]);

const DATE = { month: 'short', day: 'numeric' } as const;
const TIME = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const;
const formatOf = (options: Intl.DateTimeFormatOptions) =>
  new Intl.DateTimeFormat('en-US', { ...options, timeZone: 'UTC' });
const DATE_AND_TIME = formatOf({ ...DATE, ...TIME });

const FORMATS = {
  hour: formatOf(TIME),
  day: DATE_AND_TIME,
  week: DATE_AND_TIME,
  month: DATE_AND_TIME,
  year: formatOf({ ...DATE, year: 'numeric' }),
  'exact time': formatOf({ ...TIME, second: '2-digit' }),
  'exact date': formatOf({ ...DATE, ...TIME, second: '2-digit' }),
} satisfies Record<LoadPeriod | `exact ${'time' | 'date'}`, Intl.DateTimeFormat>;

/** Formats an instant on the datacenter's clock, even one before its start. */
export const pointText = (startsAt: string, at: SimMs, style: keyof typeof FORMATS): string =>
  FORMATS[style].format(Date.parse(`${startsAt}Z`) + at);

const MAX_STAYS = 5;

/** Describes where a virtual machine ran, or when a host was off. */
export const staysText = (
  of: LoadSubject,
  stays: readonly HostStay[],
  nameOf: NameOf,
  clock: (at: SimMs) => string,
): string => {
  const isHost = of.startsWith('host:');
  if (stays.length === 0 || (isHost && stays.every(({ host }) => host !== null))) return '';
  const stateOf = ({ host }: HostStay) => {
    if (isHost) return host === null ? 'off' : 'on';
    return host === null ? 'not running' : `on ${nameOf(host)}`;
  };
  const texts = stays.slice(-MAX_STAYS).map((stay) => `${stateOf(stay)} from ${clock(stay.from)}`);
  const earlier = stays.length - texts.length;
  return `${nameOf(of)} was ${texts.join('; ')}${earlier > 0 ? `, after ${formatQuantity(earlier, 'earlier change')}` : ''}.`;
};
