/** Get-ClusterLog. Windows writes a file for each node; this prompt writes the lines themselves. */
import { eventText } from '../../simulation/domain/outages/event-text.ts';
import { windowsEventIdsText, SIM_EVENTS, type SimEvent } from '../../simulation/domain/events.ts';
import type { AnyId } from '../../simulation/domain/ids.ts';
import { removedName } from '../../simulation/domain/outages/removed.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import { MODULE } from './items.ts';
import { nameAtPrompt, settleNames } from './names.ts';
import { Cluster, piped } from './parameters.ts';
import { clusterIn } from './scope.ts';
import { hostOfNodeName } from './select.ts';

const NAMED = [
  'clusters',
  'hosts',
  'nodes',
  'groups',
  'resources',
  'vms',
  'luns',
  'arrays',
  'networks',
  'guestClusters',
  'servers',
  'sites',
  'siteLinks',
  'library',
] as const;

const LEVELS = { info: 'INFO ', warning: 'WARN ', error: 'ERR  ', critical: 'ERR  ' };

/** Fetches all pages of the events about an object, or of all events if `about` is undefined. */
export const eventsAbout = async (
  c: Connection,
  about: AnyId | undefined,
  from: number,
): Promise<SimEvent[]> => {
  const events: SimEvent[] = [];
  for (let before: number | null | undefined; before !== null;) {
    const page: { items: SimEvent[]; next: number | null } = await c.read('events', {
      query: { about, from, before, limit: 1_000 },
    });
    events.push(...page.items);
    before = page.next;
  }
  return events;
};

/** Returns a function that gives the name of any object in an event. */
export const namer = async (c: Connection): Promise<(id: AnyId) => string> => {
  const lists = await Promise.all(NAMED.map((kind) => c.list(kind)));
  for (const { id } of await c.list('clusters')) await settleNames(c, id);
  const names = new Map<string, string>(lists.flat().map((it) => [it.id, nameAtPrompt(c, it)]));
  return (id) => names.get(id) ?? removedName(id);
};

const linesOf = async (c: Connection, events: readonly SimEvent[]): Promise<string[]> => {
  const nameOf = await namer(c);
  const start = await c.date(0);
  return events.map((event) => {
    const time = new Date(start + event.at).toISOString().slice(0, -1).replaceAll('-', '/').replace('T', '-');
    const numbers = windowsEventIdsText(event);
    const text = eventText(event, nameOf);
    return `${time} ${LEVELS[SIM_EVENTS[event.kind].level]} ${numbers && `[${numbers}] `}${text}`;
  });
};

export const getLog = cmdlet({
  name: 'Get-ClusterLog',
  module: MODULE,
  summary: 'Writes the events of a cluster as lines of text, oldest first, even while the cluster is down.',
  example: "Get-ClusterLog -TimeSpan 15 | Where-Object { $_ -match 'ERR' }",
  parameters: {
    Node: {
      type: 'string',
      list: true,
      position: 0,
      completes: 'nodes',
      help: 'Only the events that involve these nodes.',
    },
    TimeSpan: {
      type: 'integer',
      aliases: ['Span'],
      range: [0, 4_294_967_295],
      help: 'Only the events of this many minutes before now.',
    },
    Destination: { type: 'string', help: 'Has no effect: no file is written.' },
    UseLocalTime: { type: 'switch', aliases: ['lt'], help: 'Always applies.' },
    SkipClusterState: { type: 'switch', help: 'Always applies.' },
    Cluster,
    InputObject: piped(),
  },
  run: async (args, call) => {
    const c = call.context;
    const of = await clusterIn(call, args);
    const subjects: AnyId[] = args.Node
      ? await Promise.all(args.Node.map((node) => hostOfNodeName(c, of, node)))
      : [of.id];
    const from = args.TimeSpan === undefined ? 0 : Math.max(0, (await c.now()) - args.TimeSpan * MINUTE);
    const events = (await Promise.all(subjects.map((id) => eventsAbout(c, id, from)))).flat();
    if (args.Destination !== undefined)
      await call.warning(`No file is written to '${args.Destination}'. The log follows as text.`);
    if (events.length === 0)
      await call.warning(
        `The log has no events${args.TimeSpan === undefined ? '' : ' in this time span'}. Failover Lab logs only what changes.`,
      );
    return linesOf(
      c,
      [...new Map(events.map((event) => [event.id, event])).values()].sort((a, b) => a.id - b.id),
    );
  },
});
