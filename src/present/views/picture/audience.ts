/** Rewords the hosts and machines of the Map for an audience. */
import type { AppKey } from '../../../simulation/domain/machines/guests.ts';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import { type StageView, isAboutHeartbeats, isPlain } from './view.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { APP_LABELS, type TileAppearance } from '../../../console/view-models/picture/tile-appearance.ts';
import type { GuestCluster } from '../../../simulation/domain/clusters/guest-clusters.ts';
import { roleText } from '../../../console/store/selectors/vms/guest-role.ts';
import { pastStopsOf } from '../../../simulation/domain/outages/freezes.ts';
import type { TileRow, OutlineRow, NodeRow } from '../../../console/features/map/node-rows.ts';
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import { hasLostFiles } from '../../../console/store/selectors/storage/shown-stores.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { blockedIn } from '../../../console/store/selectors/blocked.ts';

const SHORT_LABELS: Partial<Record<AppKey, string>> = {
  none: 'VM',
  'domain-controller': 'AD',
  'file-server': 'Files',
  print: 'Print',
  'web-static': 'Web',
  'web-aspnet': 'Web',
  sharepoint: 'SP',
  'line-of-business': 'App',
  'sql-server': 'SQL',
  exchange: 'Mail',
  scvmm: 'VMM',
  'terminal-server': 'TS',
  proxy: 'Proxy',
  desktop: 'PC',
};

/** `chosen` are the machines that the camera names. */
export type Audience = { state: DatacenterState; view: StageView; chosen: readonly Vm[] };

/** An audience knows the machines of its own company by name, and those of a sample only by what they do. */
export const namesOf = (vm: Vm, { state, view, chosen }: Audience): { name: string; briefName: string } => {
  const short = SHORT_LABELS[vm.app] ?? APP_LABELS[vm.app];
  const isKnown = vm.app === 'none' || state.datacenter?.realNames === true;
  const name = isKnown ? vm.name : APP_LABELS[vm.app];
  const briefName = short.length < name.length ? short : name;
  if (isKnown) return { name, briefName };
  const waiting = isPlain(view) && view.services?.find(({ awaited }) => awaited?.vm === vm.id);
  if (waiting) return { name: waiting.awaited!.service ?? waiting.name, briefName };
  const hasTwin =
    chosen.includes(vm) && chosen.some((it) => it.app === vm.app && it.guestCluster !== vm.guestCluster);
  return hasTwin
    ? { name: `${name}, ${vm.guestCluster ? 'with a' : 'no'} partner`, briefName: name }
    : { name, briefName };
};

type Look = Pick<TileAppearance, 'state' | 'tone' | 'word'>;

/** Once a member of a guest cluster has rejoined, it shows its role, and does not wait for an application of its own. */
const partnerLookOf = (vm: Vm, cluster: GuestCluster, own: Look): Look | null => {
  const member = cluster.members.find((one) => one.vm === vm.id);
  const isMember = member?.state === 'up' && member.silent === null && vm.phase.kind === 'running';
  if (own.state !== 'fine' && !(own.state === 'moving' && isMember && vm.migration === null)) return null;
  const role = roleText(cluster, vm.id);
  if (role === 'passive') return { state: 'fine', tone: 'ok', word: 'Standing by' };
  if (role === 'active')
    return pastStopsOf(cluster).length > 0
      ? { state: 'fine', tone: 'good', word: 'Active now' }
      : { state: 'fine', tone: 'ok', word: 'Active' };
  return role === 'starting'
    ? { state: 'moving', tone: 'busy', word: 'Taking over' }
    : { state: 'failed', tone: 'error', word: 'App down' };
};

/** A machine that recovered after `newsSince` stays green, because at 20× the Map's ten seconds would pass too quickly. */
const lookOf = (vm: Vm, look: TileAppearance, { state, view }: Audience): TileAppearance => {
  const partners = vm.guestCluster && state.tables.guestClusters.get(vm.guestCluster);
  const [own, { text }] = [partners && partnerLookOf(vm, partners, look), look];
  if (own) return { ...own, text };
  // Its tile stays at its last host, which may be a ruin.
  if (vm.fromStore?.host === null) return { ...look, word: 'At provider', more: undefined };
  if (vm.move?.converts) return { ...look, word: 'Converting' };
  const blocker = blockedIn(state, vm.id)?.blocker;
  const lacksMemory = blocker?.kind === 'obstacle' && blocker.obstacle.kind === 'memory';
  if (look.state !== 'fine')
    return look.tone === 'error' && !lacksMemory ? { ...look, more: undefined } : look;
  const isNews = (pastStopsOf(vm).at(0)?.to ?? -1) >= view.newsSince;
  return isNews
    ? { state: 'fine', tone: 'good', word: 'Available', text }
    : { state: 'fine', tone: 'ok', word: '', text };
};

const tileFor = (tile: TileRow | OutlineRow, audience: Audience): TileRow | OutlineRow | [] => {
  const { tables, datacenter } = audience.state;
  const vm = tables.vms.get(tile.id)!;
  const names = namesOf(vm, audience);
  if (tile.kind === 'left') return [];
  if (tile.kind !== 'tile') {
    const at = tile.kind === 'replica' ? vm.replica!.log.lastCopyAt : null;
    const time = at !== null && datacenter && timeText(datacenter.startsAt, at).slice(0, 5);
    return { ...tile, ...names, ...(time && { word: `Replica from ${time}, off` }) };
  }
  const look = lookOf(vm, tile.look, audience);
  const label = [...new Set([vm.name, names.name, look.word || look.text])].join(', ');
  return { ...tile, ...names, look, label, role: look.tone === 'ok' ? look.word : '' };
};

/** How long a restart stays highlighted. In a story, that is long enough for every host of a cluster to have its turn. */
const RESTART_IS_NEWS_MS = { story: 2 * HOUR, live: 10 * MINUTE };

/** False after a later fault, because the restart would look like its result, and while machines have no files. */
const wasRestarted = ({ id, power }: Host, { state, view }: Audience): boolean =>
  power.kind === 'on' &&
  power.since > 0 &&
  state.at - power.since < RESTART_IS_NEWS_MS[view.isLive ? 'live' : 'story'] &&
  !hasLostFiles(state) &&
  !state.events.some((it) => it.kind === 'faultInjected' && it.at > power.since) &&
  state.events.findLast(
    ({ kind, ids }) => ids.host === id && (kind === 'hostStarted' || kind === 'hostBooted'),
  )?.kind === 'hostStarted';

/** A plain picture draws replicas without their names. */
const copiesText = (tiles: NodeRow['tiles']): string | null => {
  const [kept, lost] = ['replica', 'lost'].map(
    (wanted) => tiles.filter(({ kind }) => kind === wanted).length,
  );
  if (kept > 0) return formatQuantity(kept, 'replica');
  return lost > 0 ? `${formatQuantity(lost, 'replica')} lost` : null;
};

/** Above a ruin, the icon of its application would look as if the machine had survived. */
const crossedOut = (tile: NodeRow['tiles'][number]): NodeRow['tiles'][number] =>
  tile.kind === 'tile' ? { ...tile, look: { ...tile.look, isAway: undefined } } : tile;

/** Below the names of machines, the word alone would seem to be about them. */
const asRestarted = (look: NodeRow['look'], view: StageView): NodeRow['look'] => ({
  ...look,
  tone: 'good',
  word:
    look.state === 'fine'
      ? isPlain(view)
        ? 'Restarted'
        : 'Server restarted'
      : `Restarted, ${(look.word ?? look.text).toLowerCase()}`,
});

/** Elsewhere, the count would take the room of the sign that says what has happened. */
const countsHeartbeats = (view: StageView): boolean => view.isLive || isAboutHeartbeats(view);

/** In a split, the tally of each side says what its hosts have lost. `isApart`: this host is on such a side. */
export const rowFor = (row: NodeRow, isApart: boolean, audience: Audience): NodeRow => {
  const { look, bar, memory, links } = row;
  const host = audience.state.tables.hosts.get(row.id)!;
  const hasMemory = audience.view.camera.hasMemory === true && host.power.kind === 'on';
  const tiles = row.tiles
    .flatMap((tile) => tileFor(tile, audience))
    .map((it) => (look.isRuin ? crossedOut(it) : it));
  // The cluster gives up on a node that it cannot reach, while the audience still sees its machines running.
  const isServing =
    isApart && host.cuts.length > 0 && tiles.some((it) => it.kind === 'tile' && it.look.state === 'fine');
  const isAtRest = look.state === 'fine' || (look.state === 'planned' && look.tone !== 'busy');
  const restarted = isAtRest && wasRestarted(host, audience) ? asRestarted(look, audience.view) : look;
  return {
    ...row,
    tiles,
    look: isServing && look.state === 'failed' ? { state: 'fine', tone: 'ok', text: look.text } : restarted,
    bar: hasMemory || bar?.tone === 'busy' ? bar : null,
    note: hasMemory ? memory : isPlain(audience.view) ? copiesText(tiles) : null,
    removedAt: null,
    heartbeats: countsHeartbeats(audience.view) ? row.heartbeats : null,
    ...(isPlain(audience.view) && { replicas: [] }),
    ...(isApart && { heartbeats: null, links: { ...links, warnings: [] } }),
  };
};
