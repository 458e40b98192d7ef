/** Get-WinEvent. It lists the simulation's events that have a Windows event ID, with the simulation's own messages. */
import { SIM_EVENTS, type SimEvent, type WindowsEvent, loggedBy } from '../../simulation/domain/events.ts';
import type { NodeId } from '../../simulation/domain/ids.ts';
import { eventSentence } from '../../simulation/domain/outages/event-text.ts';
import { eventsAbout, namer } from '../cluster/log.ts';
import { reachComputer } from '../connection/computers.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { toDate, toInteger, toList, toText } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { isLocalComputer } from '../language/host.ts';
import { DateTime, type Value } from '../language/values.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import { CREDENTIAL } from '../vmm/define.ts';
import { windowsHost, type ProgramCall } from './arguments.ts';
import { writtenBy, writtenByGuest, type WrittenEvent } from './event-writers.ts';

const LOGS: Record<WindowsEvent['log'], string> = {
  System: 'System',
  'FailoverClustering/Operational': 'Microsoft-Windows-FailoverClustering/Operational',
  'Hyper-V-High-Availability': 'Microsoft-Windows-Hyper-V-High-Availability-Admin',
  'Hyper-V-Worker': 'Microsoft-Windows-Hyper-V-Worker-Admin',
  'Hyper-V-VMMS': 'Microsoft-Windows-Hyper-V-VMMS-Admin',
  'StorageSpaces-Driver/Operational': 'Microsoft-Windows-StorageSpaces-Driver/Operational',
};

function providerOf({ id, log }: WindowsEvent): string {
  if (log !== 'System') return LOGS[log].replace(/-Admin|\/.*/, '');
  if (id >= 7000) return 'Service Control Manager';
  if (id >= 6000) return 'EventLog';
  return id === 1001 ? 'Microsoft-Windows-WER-SystemErrorReporting' : 'Microsoft-Windows-FailoverClustering';
}

const LEVELS = {
  critical: [1, 'Critical'],
  error: [2, 'Error'],
  warning: [3, 'Warning'],
  info: [4, 'Information'],
} as const;

type Entry = WindowsEvent & { simEvent: SimEvent; ms: number; message: string; machine: string };

const levelOf = ({ simEvent }: Entry) => LEVELS[SIM_EVENTS[simEvent.kind].level];

const RECORD = objectType<Entry>({
  name: 'System.Diagnostics.Eventing.Reader.EventLogRecord',
  properties: {
    TimeCreated: ({ ms }) => new DateTime(ms),
    Id: ({ id }) => id,
    Level: (it) => levelOf(it)[0],
    LevelDisplayName: (it) => levelOf(it)[1],
    Message: ({ message }) => message,
    LogName: ({ log }) => LOGS[log],
    ProviderName: providerOf,
    MachineName: ({ machine }) => machine,
  },
  table: ['TimeCreated', 'Id', 'LevelDisplayName', 'Message'],
  groupBy: 'ProviderName',
});

type Host = ApiRecord<'hosts'>;
type Computer = Host | ApiRecord<'vms'>;

/** Returns the events about a host and its cluster. Evicted nodes are known only from their eviction events. */
async function concerning(
  c: Connection,
  { id, cluster }: Host,
  all: readonly SimEvent[],
): Promise<SimEvent[]> {
  const parts = await Promise.all([c.list('nodes'), c.list('groups')]);
  const own = parts.flat().filter((it) => it.cluster === cluster);
  const pools = (await c.list('arrays')).filter(({ pool }) => pool?.cluster === cluster);
  const subjects = new Set<unknown>([
    id,
    ...(cluster ? [cluster] : []),
    ...[...own, ...pools].map((it) => it.id),
    ...own.flatMap((it) => ('resources' in it ? it.resources : [])),
    ...all.flatMap(({ kind, ids, data }) =>
      kind === 'nodeEvicted' && ids.cluster === cluster ? (data?.node ?? []) : [],
    ),
  ]);
  return all.filter((simEvent) =>
    [loggedBy(simEvent), ...Object.values(simEvent.ids)].some((it) => subjects.has(it)),
  );
}

/**
 * Returns the events in a host's log. A host keeps its log when it is evicted, so the period before each eviction is
 * read with the cluster and node of that time.
 */
async function writtenOnHost(c: Connection, host: Host, all: readonly SimEvent[]): Promise<WrittenEvent[]> {
  const evictions = all.filter(({ kind, ids }) => kind === 'nodeEvicted' && ids.host === host.id);
  const former = evictions.map(({ ids, data }) => ({
    ...host,
    cluster: ids.cluster!,
    node: data?.node as NodeId,
  }));
  const spans = [...former, host].map(async (then, i) => {
    const [after, until] = [evictions[i - 1]?.id ?? 0, evictions[i]?.id ?? Infinity];
    const simEvents = await concerning(c, then, all);
    return writtenBy(
      then,
      simEvents.filter(({ id }) => id > after && id <= until),
    );
  });
  return (await Promise.all(spans)).flat();
}

/** Returns all log entries of a host or a guest cluster node, newest first. */
export async function logEntriesOf(c: Connection, computer: Computer): Promise<Entry[]> {
  const all = (await eventsAbout(c, undefined, 0)).toReversed();
  const [nameOf, start] = [await namer(c), await c.date(0)];
  const written =
    'power' in computer
      ? await writtenOnHost(c, computer, all)
      : writtenByGuest(
          computer.id,
          (await c.table('guestClusters')).get(computer.guestCluster!)!.members.map(({ vm }) => vm),
          all.filter(({ ids }) => ids.guestCluster === computer.guestCluster),
        );
  return written
    .sort((a, b) => b.simEvent.id - a.simEvent.id)
    .map(({ simEvent, event }) => ({
      ...event,
      simEvent,
      ms: start + simEvent.at,
      message: eventSentence(simEvent, nameOf),
      machine: computer.name,
    }));
}

/** Returns the host or guest with this name. The only guests with simulated events are the nodes of guest clusters. */
async function computerNamed(call: ProgramCall, name = '.'): Promise<Computer> {
  const c = call.context;
  const computerName = isLocalComputer(name) ? call.computer : name;
  const reached =
    computerName !== null &&
    (await c.list('guestClusters')).length > 0 &&
    (await reachComputer(c, computerName));
  const guest = reached
    ? (await c.list('vms')).find((vm) => vm.name === reached && vm.guestCluster)
    : undefined;
  return guest ?? windowsHost(call, 'Get-WinEvent', name);
}

const SIMULATED: WindowsEvent[] = Object.values(SIM_EVENTS).flatMap(({ event, resourceEvent: id }) => [
  ...(event ? [event] : []),
  ...(id === undefined ? [] : [{ id, log: 'Hyper-V-High-Availability' } as const]),
]);

const TEXTS = new Map<string, (event: WindowsEvent) => string>([
  ['logname', ({ log }) => LOGS[log]],
  ['providername', providerOf],
  ['id', ({ id }) => `${id}`],
]);

/**
 * Returns the predicate for a filter key. A value that is never simulated causes a refusal or a warning, so that the
 * result does not look like a clean log.
 */
async function testOf(call: ProgramCall, key: string, value: Value): Promise<(entry: Entry) => boolean> {
  const name = key.toLowerCase();
  if (name === 'starttime') return ({ ms }) => ms >= toDate(value).ms;
  if (name === 'endtime') return ({ ms }) => ms <= toDate(value).ms;
  if (name === 'level') return (entry) => toList(value).map(toInteger).includes(levelOf(entry)[0]);
  const textOf = TEXTS.get(name);
  if (!textOf) throw new NotSimulated(`The key ${key} of -FilterHashtable is not simulated.`);
  const patterns = toList(value).map(toText);
  const unknown = patterns.filter((it) => !SIMULATED.map(textOf).some(wildcard(it)));
  const lack = `Events with the ${key} ${unknown.join(', ')} are not simulated.`;
  if (unknown.length === patterns.length) throw new NotSimulated(lack);
  if (unknown.length > 0) await call.warning(lack);
  const tests = patterns.map((it) => wildcard(it));
  return (entry) => tests.some((fits) => fits(textOf(entry)));
}

const WIN_EVENT = { name: 'Get-WinEvent', module: 'Microsoft.PowerShell.Diagnostics' };
const ON_COMPUTER = {
  ComputerName: { type: 'string', aliases: ['Cn'], completes: 'hosts' },
  ...CREDENTIAL,
} as const;

const LOG = objectType<{ name: string; count: number }>({
  name: 'System.Diagnostics.Eventing.Reader.EventLogConfiguration',
  properties: { RecordCount: ({ count }) => count, LogName: ({ name }) => name },
  table: ['RecordCount', 'LogName'],
});

const listLogs = cmdlet({
  ...WIN_EVENT,
  summary: 'Lists the logs that are simulated.',
  example: 'Get-WinEvent -ListLog *Hyper-V* -ComputerName HVNODE01',
  parameters: { ListLog: { type: 'string', list: true, mandatory: true }, ...ON_COMPUTER },
  outputs: [LOG],
  async run({ ListLog, ComputerName }, call) {
    const entries = await logEntriesOf(call.context, await computerNamed(call, ComputerName));
    for (const pattern of ListLog) {
      const names = Object.values(LOGS).filter(wildcard(pattern));
      if (names.length === 0) throw new NotSimulated(`The log ${pattern} is not simulated.`);
      if (hasWildcard(pattern)) await call.warning('Only the logs that are simulated are listed.');
      for (const name of names)
        await call.write(LOG.of({ name, count: entries.filter(({ log }) => LOGS[log] === name).length }));
    }
  },
});

const getEvents = cmdlet({
  ...WIN_EVENT,
  summary: 'Gets the events of a host from the logs of the system, the cluster and Hyper-V, newest first.',
  example: "Get-WinEvent -ComputerName HVNODE01 -FilterHashtable @{ LogName = 'System'; Id = 1135 }",
  parameters: {
    LogName: { type: 'string', list: true, position: 0 },
    FilterHashtable: {
      type: 'hashtable',
      position: 0,
      help: 'With LogName, ProviderName, Id, Level, StartTime and EndTime.',
    },
    ProviderName: { type: 'string', list: true },
    MaxEvents: { type: 'integer', range: [1, 2 ** 53] },
    Oldest: { type: 'switch' },
    ...ON_COMPUTER,
  },
  outputs: [RECORD],
  async run({ LogName, ProviderName, FilterHashtable, MaxEvents, Oldest, ComputerName }, call) {
    const filters = [
      { key: 'LogName', value: LogName },
      { key: 'ProviderName', value: ProviderName },
      ...(FilterHashtable?.entries() ?? []),
    ];
    let entries = await logEntriesOf(call.context, await computerNamed(call, ComputerName));
    for (const { key, value } of filters)
      if (value !== undefined) entries = entries.filter(await testOf(call, toText(key), value));
    if (entries.length === 0)
      throw new ShellError('No events were found that match the specified selection criteria.', {
        category: 'ObjectNotFound',
        id: 'NoMatchingEventsFound',
      });
    return (Oldest ? entries.toReversed() : entries).slice(0, MaxEvents).map((it) => RECORD.of(it));
  },
});

export const EVENT_CMDLETS = [getEvents, listLogs];
