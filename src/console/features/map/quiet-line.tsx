/** What is drawn below a group of hosts: the quiet line with its votes and labels, the storage paths, and the spare lanes. */
import { memo } from 'react';
import { Glyph, StateShape } from '../../components/picture/glyphs.tsx';
import type { ClusterId } from '../../../simulation/domain/ids.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useVoters } from '../../store/selectors/clusters/voters.ts';
import { useClusterHealth } from '../../store/selectors/rows.ts';
import { bottomOf, cssPositionOf } from '../../view-models/layout/geometry.ts';
import type { GroupLayout } from '../../view-models/layout/layout.ts';
import type { LineLabel } from '../../view-models/layout/quiet-line.ts';
import { TONES } from '../../view-models/picture/part-state.ts';
import type { WitnessPart } from '../../view-models/picture/quorum-parts.ts';

import { useMore } from './lazy-parts.tsx';
import { Paths } from './paths.tsx';
import { frameOf, type GroupProps, type MapFrame } from './scene.ts';
import { classes, Thing } from './thing.tsx';
import { Vote } from './vote.tsx';

/** Clicking the thing with this id, followed by a frame's first host, lists the frame's networks. */
export const NETWORKS = 'networks:';

function Title({ label, cluster }: { label: LineLabel; cluster: ClusterId | null }) {
  const health = useClusterHealth().find(({ id }) => id === cluster);
  const name = (
    <span className="map-name" translate="no" data-may-cut>
      {label.text}
    </span>
  );
  if (!health)
    return (
      <span className="map-chip map-pill map-hugging map-ok" style={cssPositionOf(label)} title={label.text}>
        <span className="map-face">{name}</span>
      </span>
    );
  const { id, up, forced, votes, total, need } = health;
  return (
    <Thing
      id={id}
      label={`Quorum of ${label.text}: ${votes} of ${formatQuantity(total, 'vote')}, ${need} needed`}
      className={`map-chip map-pill map-hugging map-cluster map-${up ? (forced ? 'warning' : 'ok') : 'error'}`}
      style={cssPositionOf(label)}
    >
      {name}
    </Thing>
  );
}

/** With `isUpright`, the name stands above the diamond, as between two sites. */
export function WitnessMark({
  label,
  part,
  isUpright,
}: {
  label: LineLabel;
  part: WitnessPart;
  isUpright?: boolean;
}) {
  const { id, name, word, state, votes } = part;
  const vote = state === 'failed' ? 'lost' : state === 'moving' ? 'contested' : votes ? 'cast' : 'spare';
  return (
    <Thing
      id={id}
      part={part}
      label={`${name}, ${word}`}
      className={classes(`map-witness map-${TONES[state]}`, isUpright && 'map-upright')}
      style={cssPositionOf(label)}
    >
      {state === 'atRisk' ? <StateShape state={state} size={14} /> : <Vote vote={vote} isWitness />}
      {label.text !== '' && <span>{label.text}</span>}
    </Thing>
  );
}

type JointsProps = { group: GroupLayout; frame: MapFrame; isForAudience: boolean };

/** An audience counts the dots to check a label, so a vote stays until the cluster or its side has lost it. */
function Joints({ group, frame: { places, parts }, isForAudience }: JointsProps) {
  const voters = useVoters(places.cluster);
  const { line, hosts } = group;
  const sideOf = (i: number) => parts.sides.findIndex((side) => side.hosts.includes(hosts[i].id));
  return hosts.map((host, i) => {
    const voter = voters.find(({ id }) => id === places.nodes[places.hosts.indexOf(host.id)]);
    const isOnSide = isForAudience && sideOf(i) >= 0;
    const isLost =
      voter !== undefined &&
      !isOnSide &&
      (!voter.isPresent || (voter.state === 'No heartbeat' && !isForAudience));
    const startsSide =
      i > 0 && line.isSpread && sideOf(i) >= 0 && sideOf(i - 1) >= 0 && sideOf(i) !== sideOf(i - 1);
    const top = line.isSpread ? bottomOf(host) : line.y;
    return (
      <span
        key={host.id}
        className={classes('map-joint', isLost && 'map-cut', startsSide && 'map-starts-side')}
        style={{ left: line.joints[i], top, height: line.y - top }}
      >
        {voter && (
          <Vote
            voter={voter}
            vote={isLost ? 'lost' : voter.votes || (isOnSide && voter.current) ? 'cast' : 'spare'}
          />
        )}
      </span>
    );
  });
}

export const QuietLine = memo((props: GroupProps) => {
  const more = useMore();
  const { group, scene } = props;
  const { line } = group;
  const frame = frameOf(group.group, scene);
  const { witness } = frame.parts;
  return (
    <>
      {scene.detail !== 'plain' && (
        <>
          <span className="map-line" style={{ left: line.x, top: line.y, width: line.w }} />
          <Joints group={group} frame={frame} isForAudience={scene.detail !== undefined} />
        </>
      )}
      {line.title && <Title label={line.title} cluster={frame.places.cluster} />}
      {line.networks && (
        <Thing
          id={NETWORKS + frame.places.hosts[0]}
          label={`Networks of ${frame.places.name}`}
          className={classes(
            'map-chip map-pill map-ok',
            line.networks.text === '' ? 'map-icon-only' : 'map-hugging',
          )}
          style={cssPositionOf(line.networks)}
        >
          {line.networks.text || <Glyph kind="switch" size={14} />}
        </Thing>
      )}
      {line.witness && witness && <WitnessMark label={line.witness} part={witness} />}
      {more ? <more.SpareLanes {...props} /> : <Paths {...props} covering={[]} />}
    </>
  );
});
