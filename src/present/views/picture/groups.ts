/** Groups the panels by the people whom they serve. Each group gets one row of services, and one layout. */
import type { UsedService } from '../../../simulation/domain/services/work.ts';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import type { StageFrame } from './framing.ts';
import { isBare, panelOf, type StagePanel, type StageView } from './panel.ts';

/** The name of a cluster means nothing to an audience that is not technical. */
const isNamedEnough = (view: StageView): boolean => isBare(view) && view.camera.sides.length === 0;

/** Panels that are a site each carry their labels beside the names of the sites, which saves the height of a heading. */
const withLabelsInSites = (panels: StagePanel[]): StagePanel[] =>
  panels.length > 1 && panels.every(({ rooms }) => rooms.length === 1 && rooms[0].site)
    ? panels.map(({ label, rooms: [site], ...panel }) => ({
        ...panel,
        label: '',
        rooms: [
          isNamedEnough(panel.view)
            ? site
            : { ...site, label: label.includes(site.label) ? label : `${site.label}: ${label}` },
        ],
      }))
    : panels;

/**
 * Designs that are compared have a row each. If only one of two panels has services, as when the other holds its replicas,
 * they share a row.
 */
export const stageGroupsOf = (
  frames: readonly StageFrame[],
  state: DatacenterState,
  view: StageView,
): StagePanel[][] => {
  const shown = frames.flatMap(({ hosts }) => hosts);
  const groupOf = (own: readonly StageFrame[], all: readonly UsedService[]) => {
    // A drill hides the hosts of a service, so all services are shown.
    const services = all.filter(({ hosts }) => state.isRedacted || hosts.some((id) => shown.includes(id)));
    return withLabelsInSites(own.map((frame) => panelOf(frame, state, { ...view, services })));
  };
  if (!view.designs) return [groupOf(frames, view.services ?? [])];
  const servicesOf = ({ hosts }: StageFrame) =>
    view.designs!.find((design) => design.hosts.includes(hosts[0]))?.services ?? [];
  return frames.every((frame) => servicesOf(frame).length > 0)
    ? frames.map((frame) => groupOf([frame], servicesOf(frame)))
    : [groupOf(frames, frames.flatMap(servicesOf))];
};
