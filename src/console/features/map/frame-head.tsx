/** The heading of a cluster in the heat map: its name, and its votes. */
import { Shape } from '../../components/picture/shape.tsx';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useClusterHealth } from '../../store/selectors/rows.ts';
import { TONES } from '../../view-models/picture/part-state.ts';
import type { ClusterFrame } from '../../view-models/picture/topology.ts';
import { decisionText, quorumNoteOf } from './quorum-note.ts';

export function FrameHead({ frame: { cluster, title } }: { frame: ClusterFrame }) {
  const health = useClusterHealth().find(({ id }) => id === cluster);
  const decision = useDatacenter(({ tables, at }) => (cluster ? decisionText(cluster, tables, at) : ''));
  const note = health && quorumNoteOf(health, decision);
  const tone = TONES[note?.state ?? 'fine'];
  return (
    <div className="map-frame-head">
      <h3 className="map-name">{health?.name ?? title ?? 'Not clustered'}</h3>
      {health && (
        <span className={`map-count map-name map-${tone}`}>
          <Shape tone={tone} />{' '}
          {note?.texts[0] ??
            `${health.votes} of ${formatQuantity(health.total, 'vote')}, ${health.need} needed`}
        </span>
      )}
    </div>
  );
}
