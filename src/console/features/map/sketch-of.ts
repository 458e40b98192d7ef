/** Reduces a datacenter to what its sketch needs. The result is plain data, so that the build can prepare it. */
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { Structure } from '../../view-models/layout/structure.ts';
import { picturePartsOf } from '../../view-models/picture/parts.ts';
import { topologyOf } from '../../view-models/picture/topology.ts';
import { placesOf } from './places.ts';
import { structureOf } from './structure.ts';

/** `machines` has the numbers of virtual machines and of replicas on each host. */
export type SketchData = { structure: Structure; machines: Record<string, [own: number, replicas: number]> };

export const sketchOf = (state: DatacenterState): SketchData => {
  const frames = topologyOf(state.tables, null).frames.map((frame, i) => {
    const places = placesOf(state, frame, i === 0);
    return { places, parts: picturePartsOf(state, places) };
  });
  const scene = { frames, selected: null, shown: [], pinned: [], measure: () => 0 };
  const structure = structureOf(scene, { services: null, disks: false, isMarked: true });
  const machines = frames.flatMap(({ places: { hosts, vms, counts } }) =>
    hosts.map((host, i) => [host, [vms[i].length, counts[i] - vms[i].length] as [number, number]] as const),
  );
  return { structure: { ...structure, switches: [] }, machines: Object.fromEntries(machines) };
};
