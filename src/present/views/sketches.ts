/** Derives the small picture of a story from its datacenters and its actions. */
import { stableValue } from '../../console/store/memo/stable-rows.ts';
import { clamp } from '../../lib/format/numbers.ts';
import {
  MAX_SKETCHED_HOSTS,
  sketchedPartOf,
  type Sketch,
  type SketchedPart,
} from '../../simulation/domain/faults/sketch.ts';
import type { FaultKind } from '../../simulation/domain/faults.ts';
import type { PlayedStory } from '../../simulation/domain/replay/story.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';

const WORK: Partial<Record<TimedAction['do'], Sketch['work']>> = {
  liveMigrate: 'move',
  quickMigrate: 'move',
  vmotion: 'move',
  restartHost: 'restart',
  evacuateNode: 'drain',
  updateCluster: 'drain',
  failOverVm: 'copy',
  failOverSite: 'copy',
};

/** What a sketch needs to know of some hosts. `faults` are in the order in which they happened. */
type SketchInput = {
  hosts: readonly { site?: string | null | undefined }[];
  hasPool: boolean;
  faults: readonly { kind: FaultKind; host?: unknown; site?: unknown }[];
};

/** A datacenter usually has a second of these, so their failure is seldom the point, and may stop no machine. */
const REDUNDANT: readonly SketchedPart[] = ['switch', 'cable', 'path', 'other'];

/** Sketches the first major fault. If it stops a host, the sketch counts the hosts that later faults stop, too. */
export const sketchOf = ({ hosts, hasPool, faults }: SketchInput): Sketch => {
  const count = clamp(hosts.length, 1, MAX_SKETCHED_HOSTS);
  const sites = new Set(hosts.map(({ site }) => site));
  const storage = sites.size > 1 ? 'sites' : hasPool && 'pool';
  const intact: Sketch = { hosts: count, ...(storage && { storage }) };
  const first = faults.find(({ kind }) => !REDUNDANT.includes(sketchedPartOf(kind))) ?? faults.at(0);
  if (!first) return intact;
  const part = first.kind === 'networkDown' ? 'cable' : sketchedPartOf(first.kind);
  const hit = first.site
    ? hosts.filter(({ site }) => site === first.site).length
    : new Set(faults.flatMap(({ kind, host }) => (sketchedPartOf(kind) === 'host' ? [host] : []))).size;
  // Rounding must not turn the loss of some hosts into that of none, or of all.
  const lost = hit === hosts.length ? count : clamp(Math.round((count * hit) / hosts.length), 1, count - 1);
  return { ...intact, part, ...((first.site || (part === 'host' && lost > 1)) && { lost }) };
};

/** The open datacenter, with its active faults. */
export const liveSketch = stableValue(({ tables: { hosts, arrays, faults } }) =>
  sketchOf({
    hosts: [...hosts.values()],
    hasPool: [...arrays.values()].some(({ pool }) => pool),
    faults: Array.from(faults.values(), ({ fault }) => fault),
  }),
);

/** `names` are those of a design's cluster and hosts. An action that names another host or cluster is not part of it. */
const designOf = ({ hosts: all, clusters, arrays, orders }: Scenario, names: readonly string[]): Sketch => {
  const others = [...all, ...clusters].map(({ name }) => name).filter((name) => !names.includes(name));
  const own = orders.filter(
    (order) =>
      !Object.values(order)
        .flat()
        .some((it) => others.includes(it as string)),
  );
  const faults = own.flatMap((order) => (order.do === 'injectFault' ? { ...order, kind: order.fault } : []));
  // Planned work after a failure is another subject, or its repair.
  const work = own
    .map((order) => (WORK[order.do] === 'copy' || order.at < (faults[0]?.at ?? Infinity)) && WORK[order.do])
    .find(Boolean);
  const hosts = all.filter(({ name }) => names.includes(name));
  return { ...sketchOf({ hosts, hasPool: arrays.some(({ pool }) => pool), faults }), ...(work && { work }) };
};

/** Returns the first two designs that a story compares, or one if they look the same. */
export const sketchesOf = ({ beats }: PlayedStory): Sketch[] => {
  const hasVotes = beats.some(({ camera }) => camera.detail === 'votes');
  const scenarios = [...new Set(beats.map(({ scenario }) => scenario))];
  const designs = scenarios.flatMap((scenario) => {
    const pair = beats.find((beat) => beat.scenario === scenario && beat.camera.sides.length === 2);
    const everything = [...scenario.hosts, ...scenario.clusters].map(({ name }) => name);
    const parts =
      pair && !scenario.sites?.length
        ? pair.camera.sides.map(({ hosts, clusters }) => [...hosts, ...clusters])
        : [everything];
    return parts.map((names) => designOf(scenario, names));
  });
  const distinct = new Map(designs.slice(0, 2).map((design) => [JSON.stringify(design), design]));
  return Array.from(distinct.values(), (design) => (hasVotes ? { ...design, hasVotes } : design));
};
