/** A zone of the Map: the frame of a site, its groups of hosts, and its arrays. */
import { Fragment } from 'react';
import { cssPositionOf, type Box } from '../../view-models/layout/geometry.ts';
import type { GroupLayout, PictureLayout, ZoneLayout } from '../../view-models/layout/layout.ts';
import { BAY } from '../../view-models/layout/structure.ts';
import { TONES, type PicturePart } from '../../view-models/picture/part-state.ts';
import { HeadingChip } from './chip.tsx';
import type { Drawn } from './drawing/drawn.ts';
import { labelIn } from './drawing/labels.ts';
import { Node } from './node.tsx';
import type { ServerPool } from './pool.tsx';
import { QuietLine } from './quiet-line.tsx';
import { frameOf, inAllFrames, type MapFrame, type MapScene } from './scene.ts';
import { Storage } from './storage.tsx';
import { classes } from './thing.tsx';

type ZoneProps = { zone: ZoneLayout; drawn: Drawn; scene: MapScene };

type InScene = Pick<Drawn, 'piled'> & { scene: MapScene };
type HeadingProps = InScene & { part: PicturePart; box: Box; className: string };

/** The label of a site or switch. It moves aside for a pile. */
function Heading({ part, box, scene, piled, className }: HeadingProps) {
  const bay = piled.includes(part.id) ? BAY : 0;
  return (
    <HeadingChip
      box={box}
      label={labelIn(part, { ...box, x: box.x + bay, w: box.w - bay }, scene)}
      className={className}
    />
  );
}

export function Switches({ layout, ...props }: InScene & { layout: PictureLayout }) {
  const all = inAllFrames(props.scene.frames, ({ switches }) => switches);
  return layout.switches.map((box) => (
    <Heading
      key={box.id}
      {...props}
      part={all.find(({ id }) => id === box.id)!}
      box={box}
      className="map-pill map-switch"
    />
  ));
}

const poolOf = (
  host: string,
  { group, belt }: GroupLayout,
  frame: MapFrame,
  layout: PictureLayout,
): ServerPool | null => {
  const drives = frame.parts.paths.find((part) => part.host === host && part.isDrives);
  if (!group.pool || !drives) return null;
  return {
    id: group.pool.id,
    hosts: group.hosts,
    lines: belt && layout.extras.hasCopies ? group.pool.copies : 0,
    drives: layout.extras.hasDrives && group.pool.hasDrives ? drives : null,
  };
};

function Contents({ zone, drawn, scene }: ZoneProps) {
  const { layout, onPath } = drawn;
  const boxes = [...zone.arrays, ...zone.groups.flatMap(({ belt }) => belt ?? [])];
  const isShared = layout.zones.length === 1 && boxes.length === 1 && drawn.hosts.length > 1;
  return (
    <>
      {zone.groups.map((group) => {
        const frame = frameOf(group.group, scene);
        return (
          <Fragment key={group.hosts[0].id}>
            {group.isFramed && <div className="map-group" style={cssPositionOf(group.box)} />}
            {group.label && (
              <b className="map-room map-name" style={cssPositionOf(group.label)} translate="no" data-may-cut>
                {group.group.room}
              </b>
            )}
            {drawn.hosts
              .filter(({ box }) => group.hosts.includes(box))
              .map((host) => {
                const isOwn = (id: string) => host.row.tiles.some((tile) => tile.id === id);
                return (
                  <Node
                    key={host.box.id}
                    host={host}
                    names={frame.places.names.hosts}
                    onPath={onPath.filter(isOwn)}
                    pool={poolOf(host.box.id, group, frame, layout)}
                    measure={scene.measure}
                  />
                );
              })}
            {group.spareLanes.length > 0 && <QuietLine group={group} layout={layout} scene={scene} />}
          </Fragment>
        );
      })}
      {drawn.arrays
        .filter(({ box }) => boxes.includes(box))
        .map((array) => (
          <Storage
            key={`${array.box.id} ${boxes.indexOf(array.box)}`}
            drawn={array}
            caption={
              isShared && !scene.markWidth
                ? array.array.pool
                  ? 'Drives of all servers'
                  : 'Shared storage'
                : ''
            }
          />
        ))}
    </>
  );
}

export function Zone(props: ZoneProps) {
  const { zone, scene, drawn } = props;
  const { box, label } = zone;
  const site = scene.frames[0].parts.rooms.find(({ id }) => id === zone.zone.site?.id);
  if (!site || !label) return <Contents {...props} />;
  return (
    <div
      role="group"
      aria-label={site.name}
      className={classes(`map-site map-${TONES[site.state]}`, site.isRuin && 'map-ruin')}
      style={cssPositionOf(box)}
    >
      {/* The layout's coordinates begin at the corner of the picture. */}
      <div className="map-origin" style={{ left: -box.x, top: -box.y }}>
        <Heading part={site} box={label} scene={scene} piled={drawn.piled} className="map-title" />
        <Contents {...props} />
      </div>
    </div>
  );
}
