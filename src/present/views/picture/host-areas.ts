/** Groups the hosts of a panel by room or site. */
import type { PictureParts } from '../../../console/view-models/picture/parts.ts';
import type { SidePart } from '../../../console/view-models/picture/quorum-parts.ts';
import type { SitePart as Site } from '../../../console/view-models/picture/sites.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { StoryRoom } from '../../../simulation/domain/replay/story.ts';
import type { Tables } from '../../../console/store/datacenter-store.ts';

export type HostArea = {
  /** An `open` area has no walls. */
  kind: 'room' | 'open';
  label: string;
  hosts: HostId[];
  /** Set in a split that follows the walls: the hosts of this room reach only each other. */
  side: SidePart | null;
  site?: Site;
};

/** With more sides, there is no room for their votes. Each host then shows what it has lost. */
const MAX_SIDES = 4;

const withRest = (rooms: HostArea[], hosts: readonly HostId[]): HostArea[] => {
  const rest = hosts.filter((id) => !rooms.some((room) => room.hosts.includes(id)));
  return [...rooms, { kind: 'open' as const, label: '', hosts: rest, side: null }].filter(
    (room) => room.hosts.length > 0,
  );
};

const walled = (hosts: readonly HostId[], named: readonly StoryRoom[], tables: Tables): HostArea[] =>
  named.map(({ label, hosts: names }) => ({
    kind: 'room',
    label,
    hosts: hosts.filter((id) => names.includes(tables.hosts.get(id)!.name)),
    side: null,
  }));

const ofSite = (site: Site): HostArea => ({
  kind: 'room',
  label: site.name,
  hosts: site.hosts,
  side: null,
  site,
});

export const hostAreasOf = (
  hosts: readonly HostId[],
  named: readonly StoryRoom[],
  { sides, rooms: sites }: PictureParts,
  tables: Tables,
): HostArea[] => {
  const rooms = withRest(named.length > 0 ? walled(hosts, named, tables) : sites.map(ofSite), hosts);
  if (sides.length === 0 || sides.length > MAX_SIDES) return rooms;
  const withSides = rooms.map((room) => ({
    ...room,
    side: sides.find((side) => side.hosts.every((id) => room.hosts.includes(id))) ?? null,
  }));
  return withSides.filter(({ side }) => side !== null).length === sides.length ? withSides : rooms;
};

/** Returns the sides of a split that does not follow the walls. Their hosts keep their places, and get dashed frames. */
export const looseSidesOf = ({
  rooms,
  parts: { sides },
}: {
  rooms: HostArea[];
  parts: PictureParts;
}): SidePart[] => (sides.length > MAX_SIDES || rooms.some(({ side }) => side) ? [] : sides);
