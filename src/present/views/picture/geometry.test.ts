/** The four rules of geometry, for every story on the stage. */
import { expect, it } from 'vitest';
import type { Scene } from '../../../simulation/domain/replay/story.ts';
import { STORIES } from '../../story/catalog.ts';
import { createSeekableRun } from '../../story/seekable-run.ts';
import { played } from '../../story/testing/files.ts';
import { voters } from '../../../console/store/selectors/clusters/voters.ts';
import { eachNth } from '../../../testing/sample-size.ts';
import type { FlowWire } from '../../../console/view-models/flow/marks.ts';
import {
  bottomOf,
  contains,
  overlaps,
  rightOf,
  type Box,
} from '../../../console/view-models/layout/geometry.ts';
import { Talk } from '../talk.ts';
import { INSTANTS, SCREENS } from '../testing/stage-table.ts';
import { drawingOf, type Drawing } from './drawing.ts';
import { around, BAY_WIDTH, fromPixels, passes, PIXEL, toPixels } from './geometry.ts';

/** `holds` has the ids of a thing and of all that it contains. */
type Thing = { name: string; box: Box; holds: string[] };

const thingOf = (name: string, box: Box, ...holds: (string | undefined)[]): Thing => ({
  name,
  box,
  holds: holds.flatMap((id) => id ?? []),
});

/** Returns what stands side by side in the picture, and what stands inside its hosts. */
const thingsIn = ({ panels, rows }: Drawing) => {
  const servers = panels.flatMap((panel) => panel.servers);
  const shelves = panels.flatMap((panel) => panel.shelves);
  const pools = shelves.filter(({ array }) => array.pool);
  const isOfTie = (kind?: string) => kind === 'tie';
  return {
    outer: [
      ...rows.flatMap(({ tiles, layout }) =>
        tiles.map(({ key, title }, i) => thingOf(title, fromPixels(layout.tiles[i]), key)),
      ),
      ...rows
        .flatMap(({ layout }) => layout.zones)
        .flatMap(({ zone, label }) =>
          label ? thingOf(zone.site!.name, fromPixels(label), zone.site!.id) : [],
        ),
      ...servers.map(({ name, box, machines }) =>
        thingOf(name, box, ...machines.map(({ vm }) => vm.id), ...pools.map(({ array }) => array.id)),
      ),
      ...shelves.flatMap(({ array, rect }) => (array.pool ? [] : thingOf(array.name, rect, array.id))),
      // The label of a guest cluster lies on its bracket, and that of a second writer in its host.
      ...panels
        .flatMap(({ chips, view }) =>
          chips.filter(({ part }) => !isOfTie(part?.kind) && (part ?? view.camera.detail !== 'writes')),
        )
        .map((chip) => thingOf(`label ${chip.text}`, chip, chip.part?.id)),
    ],
    inner: [
      ...pools.map(({ array, rect }) => thingOf(array.name, rect, array.id)),
      ...servers.flatMap(({ tiles: own }) =>
        own.map(({ machine: { vm }, rect, awaited = [] }) => thingOf(vm.name, rect, vm.id, ...awaited)),
      ),
    ],
  };
};

const overlapsAmong = (things: readonly Thing[]): string[] =>
  things.flatMap((one, i) =>
    things
      .slice(i + 1)
      .flatMap((other) => (overlaps(one.box, other.box) ? `${one.name} overlaps ${other.name}` : [])),
  );

const isInside = (box: Box, outer: Box): boolean =>
  [box, { x: rightOf(box), y: bottomOf(box) }].every((corner) => contains(around([outer], 0.01), corner));

/** Without memory, each machine is drawn, and each line of them begins where the one above it ends. */
const seatFaults = ({ panels }: Drawing): string[] =>
  panels
    .flatMap(({ servers }) => servers)
    .flatMap(({ name, tiles, tank, box, machines, hasMemory }) => {
      const follows = ({ y }: Box) =>
        [tank.y, ...tiles.map(({ rect }) => bottomOf(rect))].some((end) => Math.abs(y - end) < 1);
      return [
        tiles.some(({ rect }) => !isInside(rect, box)) && `a machine sticks out of ${name}`,
        !hasMemory && tiles.some(({ rect }) => !follows(rect)) && `${name} has a hole`,
        !hasMemory && tiles.length < machines.length && `${name} hides a machine`,
      ].flatMap((fault) => fault || []);
    });

const touches = ({ points }: FlowWire, box: Box): boolean => passes(points, toPixels(box), 0.5);

const wireFaults = ({ marks }: Drawing, things: readonly Thing[]): string[] =>
  marks.wires
    .filter(({ to, tone }) => to !== undefined && tone !== 'good')
    .flatMap((wire) =>
      things
        .filter(
          ({ box, holds }) => touches(wire, box) && !holds.includes(wire.to!) && !holds.includes(wire.tile!),
        )
        .map(({ name }) => `the wire of ${wire.tile} touches ${name}`),
    );

const pileFaults = ({ marks, panels }: Drawing, things: readonly Thing[]): string[] => {
  const icons = panels.flatMap(({ servers }) =>
    servers.flatMap(({ tiles }) => tiles.filter(({ isIcon }) => isIcon)),
  );
  const named = things.filter(({ box }) => !icons.some(({ rect }) => rect === box));
  return marks.piles.flatMap(({ of, dots }) => {
    const isBayOf = ({ box, holds }: Thing) =>
      holds.includes(of) &&
      dots.every(({ x, y }) => contains({ ...box, w: BAY_WIDTH + 1 }, { x: x * PIXEL, y: y * PIXEL }));
    return named.some(isBayOf) ? [] : `the pile of ${of} lies in no bay`;
  });
};

const faultsIn = (drawing: Drawing): string[] => {
  const { outer, inner } = thingsIn(drawing);
  return [
    ...overlapsAmong(outer),
    ...overlapsAmong(inner),
    ...seatFaults(drawing),
    ...wireFaults(drawing, [...outer, ...inner]),
    ...pileFaults(drawing, [...outer, ...inner]),
  ];
};

const placesOf = ({ rows, panels }: Drawing): string =>
  JSON.stringify([rows.map(({ layout }) => layout.tiles), panels.map(({ plan }) => plan)]);

const faultsOfBeat = (talk: Talk, beat: number, { from, to, camera, board, insurance }: Scene): string[] => {
  const isPicture = !board && !insurance;
  const films = INSTANTS.map((share) => {
    talk.showAt(beat, Math.round(from + share * (to - from)));
    const { seekableRun, work, designs } = talk.position.getState();
    const instant = { state: seekableRun.store.getState(), outage: null, voters: voters(seekableRun.store) };
    const view = {
      camera,
      selected: null,
      newsSince: from,
      isLive: false,
      services: work?.services,
      designs,
    };
    return Object.values(SCREENS).map((size) => drawingOf(instant, view, size));
  });
  return Object.keys(SCREENS).flatMap((screen, i) => {
    const drawings = films.map((all) => all[i]);
    const whole = new Set(drawings.map(placesOf)).size > 1 ? ['the layout changes'] : [];
    if (isPicture && drawings.some(({ rows }) => rows.some(({ tiles }) => tiles.length === 0)))
      whole.push('the picture has no people');
    if (screen !== 'phone' && drawings[0].size.h > SCREENS[screen].h + 0.01)
      whole.push('the picture scrolls');
    return [...new Set([...whole, ...drawings.flatMap(faultsIn)])].map(
      (fault) => `beat ${beat + 1}, ${screen}: ${fault}`,
    );
  });
};

it.each(eachNth(5, STORIES))(
  'given $title, then each beat keeps the rules of geometry on each screen',
  ({ id }) => {
    const talk = new Talk(played(id), createSeekableRun);
    const faults = talk.story.beats.flatMap((beat, i) =>
      beat.board || beat.insurance ? [] : faultsOfBeat(talk, i, beat),
    );
    expect(faults).toEqual([]);
  },
);
