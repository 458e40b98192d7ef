/** Get-WinEvent: the events of the simulation that have an ID in Windows, with the simulation's own sentences. */
import { FACTS, type Fact, type WindowsEvent } from '../../domain/facts.ts';
import { factSentence } from '../../domain/outages/fact-text.ts';
import { eventsAbout, namer } from '../cluster/log.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import type { Shown } from '../connection/records.ts';
import { toDate, toInteger, toList, toText } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { DateTime, type Value } from '../language/values.ts';
import { wildcard } from '../language/wildcard.ts';
import { CREDENTIAL } from '../vmm/define.ts';
import { windowsHost, type ProgramCall } from './arguments.ts';
import { writtenBy } from './event-writers.ts';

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

type Entry = WindowsEvent & { fact: Fact; ms: number; message: string; machine: string };

const levelOf = ({ fact }: Entry) => LEVELS[FACTS[fact.kind].level];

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

async function entriesOf(c: Connection, host: Shown<'hosts'>): Promise<Entry[]> {
  const subjects = [host.id, ...(host.cluster ? [host.cluster] : [])];
  const facts = (await Promise.all(subjects.map((id) => eventsAbout(c, id, 0)))).flat();
  const [nameOf, start] = [await namer(c), await c.date(0)];
  const inOrder = [...new Map(facts.map((fact) => [fact.id, fact])).values()].sort((a, b) => a.id - b.id);
  return writtenBy(host, inOrder)
    .sort((a, b) => b.fact.id - a.fact.id)
    .map(({ fact, event }) => ({
      ...event,
      fact,
      ms: start + fact.at,
      message: factSentence(fact, nameOf),
      machine: host.name,
    }));
}

const SIMULATED: WindowsEvent[] = Object.values(FACTS).flatMap(({ event, resourceEvent: id }) => [
  ...(event ? [event] : []),
  ...(id === undefined ? [] : [{ id, log: 'Hyper-V-High-Availability' } as const]),
]);

const TEXTS = new Map<string, (event: WindowsEvent) => string>([
  ['logname', ({ log }) => LOGS[log]],
  ['providername', providerOf],
  ['id', ({ id }) => `${id}`],
]);

/** A search for what is never simulated must not look like a clean log. */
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

export const getWinEvent = cmdlet({
  name: 'Get-WinEvent',
  module: 'Microsoft.PowerShell.Diagnostics',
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
    ComputerName: { type: 'string', aliases: ['Cn'], completes: 'hosts' },
    ...CREDENTIAL,
  },
  notSimulated: ['ListLog', 'ListProvider', 'Path', 'FilterXPath', 'FilterXml', 'Force'],
  outputs: [RECORD],
  async run({ LogName, ProviderName, FilterHashtable, MaxEvents, Oldest, ComputerName }, call) {
    const filters = [
      { key: 'LogName', value: LogName },
      { key: 'ProviderName', value: ProviderName },
      ...(FilterHashtable?.entries() ?? []),
    ];
    let entries = await entriesOf(call.context, await windowsHost(call, 'Get-WinEvent', ComputerName));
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
