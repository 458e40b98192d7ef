/** Lists the clickable objects of the picture, in stacking order from bottom to top. */
import { partChoicesOf } from '../../../console/view-models/picture/part-faults.ts';
import type { PicturePart, PartKind } from '../../../console/view-models/picture/part-state.ts';
import type { DrawnPanel } from './drawing.ts';
import type { Box } from '../../../console/view-models/layout/geometry.ts';

/** Arrow keys navigate by `rect`. `area` is the full extent of an object that contains others. */
export type ClickTarget = { id: string; kind: PartKind; label: string; rect: Box; area?: Box };

/** The name of a host ends above its machines, so that the arrow keys lead from host to host. */
const NAME = { h: 3.5, ofHost: 6 };

const ofPart = ({ id, kind, name, word }: PicturePart, rect: Box, noun = ''): ClickTarget => ({
  id,
  kind,
  label: `${noun}${name}, ${word}`,
  rect,
});

const hostsIn = ({ servers }: DrawnPanel): ClickTarget[] =>
  servers.map(({ id, name, row, box }) => {
    const label = name === row.name ? row.label : `${name}, ${row.label}`;
    return { id, kind: 'host', label, rect: { ...box, h: NAME.ofHost }, area: box };
  });

const machinesIn = ({ servers }: DrawnPanel): ClickTarget[] =>
  servers
    .flatMap(({ tiles }) => tiles.filter(({ role }) => role === 'here'))
    .map(({ machine: { vm, titles, word }, rect }) => ({
      id: vm.id,
      kind: 'vm',
      label: [...new Set([vm.name, titles[0], word])].filter(Boolean).join(', '),
      rect,
    }));

const storageIn = ({ shelves }: DrawnPanel): ClickTarget[] =>
  shelves.flatMap(({ array, rect, label, disks }) => {
    return [
      { ...ofPart(array, label, 'Storage '), area: rect },
      ...disks.filter(({ part }) => part.kind !== 'link').map((disk) => ofPart(disk.part, disk)),
    ];
  });

export const clickTargetsOf = (panel: DrawnPanel): ClickTarget[] => {
  if (!panel.view.isLive) return hostsIn(panel);
  const canBreak = ({ id }: ClickTarget) => partChoicesOf(panel.state.tables, id) !== null;
  const rooms = panel.rooms.flatMap(({ site, side }, i) => {
    const [part, area] = [site ?? side, panel.plan.rooms[i]];
    return part ? { ...ofPart(part, { ...area, h: NAME.h }), area } : [];
  });
  const chips = panel.chips.flatMap((chip) =>
    chip.part ? ofPart(chip.part, chip, chip.part.kind === 'switch' ? 'Network ' : '') : [],
  );
  return [
    ...rooms.filter(canBreak),
    ...hostsIn(panel),
    ...machinesIn(panel),
    ...storageIn(panel),
    ...chips.filter(canBreak),
  ];
};
