/** Draws the spare lanes of a group. */
import { useMemo } from 'react';
import { StateShape } from '../../components/picture/glyphs.tsx';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useClusterHealth, useDerived } from '../../store/selectors/rows.ts';
import { centerOf, cssPositionOf } from '../../view-models/layout/geometry.ts';
import { picturePartOf, TONES } from '../../view-models/picture/part-state.ts';
import { transferOf } from '../../view-models/picture/transfers.ts';
import { PlacedChip } from './chip.tsx';
import { partLabelOf, type Label } from './drawing/labels.ts';
import { spareLanesOf, type DrawnLane } from './drawing/spare-lanes.ts';
import { Paths } from './paths.tsx';
import { decisionText, quorumNoteOf } from './quorum-note.ts';
import { frameOf, type GroupProps } from './scene.ts';
import { Thing } from './thing.tsx';

/** Returns the first live migration of a machine on these hosts. One label stands for all. */
const transferOn = (hosts: readonly HostId[], state: DatacenterState) => {
  for (const host of hosts)
    for (const id of state.tables.hosts.get(host)?.vms ?? []) {
      const vm = state.tables.vms.get(id);
      const transfer = vm && transferOf(vm, state);
      if (transfer?.way === 'live') return { host, text: transfer.text };
    }
  return null;
};

/** Returns the labels that change with time: the quorum of the group's cluster, and memory on its way. */
const useLaneNotes = ({ group, scene }: GroupProps): Label[] => {
  const { hosts, title } = group.group;
  const cluster = title === null ? null : frameOf(group.group, scene).places.cluster;
  const health = useClusterHealth().find(({ id }) => id === cluster);
  const decision = useDatacenter(({ tables, at }) => (cluster ? decisionText(cluster, tables, at) : ''));
  const transfer = useDerived(useMemo(() => stableValue((state) => transferOn(hosts, state)), [hosts]));
  const isRuined = useDatacenter(({ tables }) => hosts.every((id) => tables.hosts.get(id)?.damage));
  const quorum = health && !isRuined && quorumNoteOf(health, decision);
  const notes: Label[] = [];
  if (quorum) {
    const part = picturePartOf(`${cluster}.votes`, 'cluster', quorum.texts[0], {
      state: quorum.state,
      word: '',
    });
    notes.push(partLabelOf(part, { texts: quorum.texts, near: centerOf(group.line.title!), use: 'note' }));
  }
  if (transfer && !scene.notes) {
    const { host, text } = transfer;
    const part = picturePartOf(`${host}.memory`, 'link', text, { state: 'moving', word: '' });
    const { x, w } = group.hosts[hosts.indexOf(host)];
    notes.push(partLabelOf(part, { texts: [text, text.split(',')[0], 'Memory'], near: x + w, use: 'note' }));
  }
  return notes;
};

function Lane({ lane: { line, ends, labels } }: { lane: DrawnLane }) {
  return (
    <>
      {line && (
        <span
          className={`map-line map-forward map-${TONES[line.part.state]}`}
          style={{ left: line.x, top: line.y, width: line.w }}
        />
      )}
      {labels.map((label) => (
        <PlacedChip
          key={label.part.id}
          label={label}
          className={line ? (line.part === label.part ? 'map-pill' : 'map-off-line') : undefined}
        />
      ))}
      {ends.map((end) => {
        const { id, name, word, state } = end.part;
        return (
          <Thing
            key={id}
            id={id}
            part={end.part}
            label={`${name}, ${word}`}
            className={`map-cable map-${TONES[state]}`}
            style={cssPositionOf(end)}
          >
            {state !== 'halted' && <StateShape state={state} size={14} />}
          </Thing>
        );
      })}
    </>
  );
}

export function SpareLanes(props: GroupProps) {
  const lanes = spareLanesOf(props, useLaneNotes(props));
  return (
    <>
      <Paths {...props} covering={lanes.flatMap(({ labels, ends }) => [...labels, ...ends])} />
      {lanes.map((lane, i) => (
        <Lane key={i} lane={lane} />
      ))}
    </>
  );
}
