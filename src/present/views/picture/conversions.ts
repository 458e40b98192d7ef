/** The arrow of a machine's conversion from ESX to Hyper-V. It leads from one panel to the other, along the quiet line. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import { pastStopsOf, stopOf } from '../../../simulation/domain/outages/freezes.ts';
import { lookUpId } from '../../../console/view-models/picture/topology.ts';
import { rightOf, type Point } from '../../../console/view-models/layout/geometry.ts';
import { LINE, wayDown } from './floor-plan.ts';
import type { StageMachine } from './machines.ts';
import type { StageLabel, Wire } from './marks.ts';
import { cellOf, hostLaneOf, type PlacedPanel } from './panel.ts';

/**
 * Returns the source and target of a current or recent conversion. A converted machine does not record its old host, so
 * that is read from its events.
 */
const wayOf = ({ vm }: StageMachine, { state: { events, tables }, view }: PlacedPanel) => {
  if (vm.move?.converts) return { from: vm.move.from, to: vm.move.to, isDone: false };
  const last = stopOf(vm) ?? pastStopsOf(vm).at(0);
  if (vm.esx || !last || (last.to ?? Infinity) < view.newsSince) return null;
  const own = events.filter(({ ids }) => ids.vm === vm.id);
  const to = own.findLast(({ kind, at }) => kind === 'vmConverted' && at >= last.from)?.ids.host;
  const from = own.findLast(({ ids }) => lookUpId(tables.hosts, ids.host ?? '')?.esx)?.ids.host;
  return from && to ? { from, to, isDone: stopOf(vm) === null } : null;
};

const legOf = (panel: PlacedPanel, host: HostId): Point[] =>
  wayDown(cellOf(panel, host)!, hostLaneOf(panel, host).y + LINE);

/** Returns the arrow of the first conversion, and the label for the quiet line of its `target`. */
export const conversionIn = (
  panels: readonly PlacedPanel[],
): { target: PlacedPanel; wire: Wire; label: StageLabel } | null => {
  if (panels.length < 2) return null;
  const [way] = panels.flatMap((panel) => panel.machines.flatMap((machine) => wayOf(machine, panel) ?? []));
  const [source, target] = way
    ? [way.from, way.to].map((id) => panels.find((panel) => cellOf(panel, id)))
    : [];
  if (!source || !target) return null;
  const [out, back] = [legOf(source, way.from), legOf(target, way.to).toReversed()];
  const [start, end] = [out.at(-1)!, back[0]];
  // Stacked panels are joined beside their right edge.
  const detour =
    start.y === end.y
      ? []
      : [start, end].map(({ y }) => ({ x: rightOf(hostLaneOf(target, way.to)) + 0.6, y }));
  const tone = way.isDone ? 'good' : 'busy';
  const texts = way.isDone ? ['Converted from ESX', 'Converted'] : ['Converting from ESX', 'Converting'];
  return {
    target,
    wire: {
      points: [...out, ...detour, ...back],
      tone,
      form: 'flow',
      way: `convert ${way.isDone ? 'done' : 'across'}`,
    },
    label: { texts, tone, x: (end.x + (detour.at(0) ?? start).x) / 2 },
  };
};
