/** Which hosts the stage shows, in which panels. */
import { lookUpId, topologyOf, type ClusterFrame } from '../../../console/view-models/picture/topology.ts';
import { hostOs, OS_NAMES, OS_YEARS } from '../../../simulation/domain/versions/cluster-os.ts';
import { ESX_NAMES, ESX_YEARS } from '../../../simulation/domain/vmware/esx.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Camera, StorySide, StoryRoom } from '../../../simulation/domain/replay/story.ts';
import type { Tables } from '../../../console/store/datacenter-store.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';

export type StageFrame = Pick<ClusterFrame, 'cluster' | 'hosts'> & { label: string; rooms: StoryRoom[] };

export const EVERYTHING: Camera = { sides: [], detail: null };

/** More hosts cannot be read from the back row. */
const MAX_HOSTS = 16;
const MAX_SIDE_BY_SIDE = { panels: 2, hosts: 12 };

const nameOf = ({ cluster, title }: ClusterFrame, tables: Tables): string =>
  (cluster && tables.clusters.get(cluster)?.name) ?? title ?? 'No cluster';

const hostsOf = ({ hosts }: StorySide, tables: Tables): HostId[] =>
  [...tables.hosts.values()].filter(({ name }) => hosts.includes(name)).map(({ id }) => id);

/** Returns the panels for the sides of a camera. Two sides that divide all hosts of one cluster become its rooms. */
const ofSides = (
  sides: readonly StorySide[],
  frames: readonly StageFrame[],
  tables: Tables,
): StageFrame[] => {
  const hosts = sides.map((side) => hostsOf(side, tables));
  const touched = [...new Set(hosts.flat().map((id) => frames.find((frame) => frame.hosts.includes(id))!))];
  if (sides.length < 2) return touched;
  if (touched.length === 2) return touched.map((frame, i) => ({ ...frame, label: sides[i].label }));
  const areRooms =
    sides.every((side) => side.of.every((name) => side.hosts.includes(name))) &&
    hosts.flat().toSorted().join() === touched[0]?.hosts.toSorted().join();
  return areRooms ? [{ ...touched[0], label: '', rooms: [...sides] }] : touched;
};

/**
 * Adds the year to the labels when panels compare products or versions, so that the audience does not take them for
 * current ones. A label that has its year is unchanged.
 */
const withYears = (panels: StageFrame[], tables: Tables): StageFrame[] => {
  const products = panels.map(({ cluster, hosts }) => {
    const host = tables.hosts.get(hosts[0])!;
    if (host.esx) return { name: ESX_NAMES[host.esx.version], year: String(ESX_YEARS[host.esx.version]) };
    const os = hostOs(host, cluster && tables.clusters.get(cluster));
    return { name: OS_NAMES[os], year: OS_YEARS[os] };
  });
  if (products.every(({ name }) => name === products[0].name)) return panels;
  return panels.map((panel, i) =>
    panel.label.includes(products[i].year)
      ? panel
      : { ...panel, label: `${panel.label} (${products[i].year})` },
  );
};

/**
 * Returns the panels to show. If not all fit, it returns the cluster of the first of the `interests` that is a host,
 * machine or cluster.
 */
export const framing = (
  tables: Tables,
  { sides, rooms = [] }: Camera,
  interests: readonly string[],
): StageFrame[] => {
  const frames = topologyOf(tables, null).frames.map((frame) => ({
    ...frame,
    label: nameOf(frame, tables),
    rooms,
  }));
  const chosen = ofSides(sides, frames, tables);
  const panels = chosen.length > 0 ? chosen : frames;
  const all = panels.flatMap(({ hosts }) => hosts);
  if (panels.length === 1 && all.length <= MAX_HOSTS)
    return [{ ...panels[0], label: frames.length > 1 && sides.length === 1 ? sides[0].label : '' }];
  if (panels.length <= MAX_SIDE_BY_SIDE.panels && all.length <= MAX_SIDE_BY_SIDE.hosts)
    return withYears(panels, tables);
  const hostOf = (id: string) =>
    panels.find(({ cluster }) => cluster === id)?.hosts[0] ??
    all.find((host) => host === (lookUpId(tables.vms, id)?.lastHost ?? id));
  const host = interests.map(hostOf).find(Boolean) ?? all[0];
  const panel = panels.find(({ hosts }) => hosts.includes(host))!;
  const first = Math.floor(panel.hosts.indexOf(host) / MAX_HOSTS) * MAX_HOSTS;
  const hosts = panel.hosts.slice(first, first + MAX_HOSTS);
  const [own, outside] = [panel.hosts.length - hosts.length, tables.hosts.size - panel.hosts.length];
  const hidden = [
    own > 0 && `${formatCount(own)} of its hosts`,
    outside > 0 && formatQuantity(outside, 'other host'),
  ];
  return [{ ...panel, hosts, label: `${panel.label} (not shown: ${hidden.filter(Boolean).join(', ')})` }];
};
