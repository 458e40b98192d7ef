/** Routes the heartbeats of a cluster along its quiet line. */
import { rightOf, type Point } from '../layout/geometry.ts';
import { groupsIn, type GroupLayout, type PictureLayout } from '../layout/layout.ts';
import type { Beat } from './heartbeat-ways.ts';
import { spaced, type FlowSign } from './marks.ts';

export const groupLayoutOf = (host: string, layout: PictureLayout): GroupLayout | undefined =>
  groupsIn(layout).find(({ hosts }) => hosts.some(({ id }) => id === host));

const routeOf = ({ from, to }: Beat, layout: PictureLayout): Point[] => {
  const [start, end] = [groupLayoutOf(from, layout), groupLayoutOf(to, layout)];
  if (!start || !end || start.line.y !== end.line.y) return [];
  const { line, group } = start;
  const jointOf = (host: Beat['to'], of: GroupLayout) => of.line.joints[of.group.hosts.indexOf(host)];
  if (start !== end || line.isSpread)
    return [jointOf(from, start), jointOf(to, end)].map((x) => ({ x, y: line.y }));
  // Where the joints stand close together, one spike on the rest of the line stands for all.
  return group.hosts.indexOf(from) === 0
    ? [line.joints.at(-1)!, rightOf(line)].map((x) => ({ x, y: line.y }))
    : [];
};

export const heartbeatSigns = (beats: readonly Beat[], layout: PictureLayout): FlowSign[] =>
  beats.flatMap((beat) =>
    spaced(1, { kind: 'spike', tone: 'ok', points: routeOf(beat, layout), periodMs: beat.everyMs }, -0.25),
  );
