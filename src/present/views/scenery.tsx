/** The middle of the stage: the datacenter, or the comparison that a story shows instead. */
import type { WorkStatus } from '../../simulation/domain/services/work.ts';
import { currentOutage } from '../../console/view-models/outages/outage.ts';
import type { Board } from '../../simulation/domain/replay/story.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { useDatacenter, useStableValue } from '../../console/store/hooks.tsx';
import { useDerived } from '../../console/store/selectors/rows.ts';
import { StageBoard } from './board.tsx';
import { ClosingBoard } from './closing/board.tsx';
import { EVERYTHING } from './picture/framing.ts';
import { StagePicture } from './picture/picture.tsx';
import type { PickedTarget } from './picture/picture.tsx';
import { TimeLineChart } from './picture/time-line.tsx';
import { WithConnect } from './stage-connect.tsx';
import type { TalkPosition } from './talk.ts';
import { SideBoard } from './verdict-board.tsx';

type SceneryProps = {
  position: TalkPosition | null;
  /** The work status of the open datacenter. */
  work?: WorkStatus | undefined;
  selected: string | null;
  onPick: (picked: PickedTarget) => void;
  onHour?: (hour: number) => void;
};

const MOVES_ARE_NEWS_MS = 3 * MINUTE;

/** Updates the bars of the camera detail `cost` from their figures while a scene plays. */
const boardAt = (board: Board, { scene, at, figures }: TalkPosition): Board => {
  if (at >= scene.to || scene.plan) return board;
  const rows = board.rows.map((row, i) => {
    const { value, amount } = figures[i];
    return { ...row, cells: [{ ...row.cells[0], value, amount }] };
  });
  return { ...board, rows };
};

const insteadOfPicture = (position: TalkPosition, onHour: SceneryProps['onHour']) => {
  const { board, insurance, timeLine, to } = position.scene;
  if (board) return <StageBoard board={boardAt(board, position)} />;
  if (insurance) return <ClosingBoard insurance={insurance} hour={position.hour} onHour={onHour} />;
  return timeLine && position.at >= to && <TimeLineChart line={timeLine} />;
};

export function Scenery({ position, work, selected, onPick, onHour }: SceneryProps) {
  const services = useStableValue((position ? position.work : work)?.services);
  const designs = useStableValue(position?.designs);
  const outage = useDerived(currentOutage);
  const now = useDatacenter(({ at }) => at);
  const lastFaultAt = useDatacenter(
    ({ events }) => events.findLast(({ kind }) => kind === 'faultInjected')?.at ?? 0,
  );
  const instead = position && insteadOfPicture(position, onHour);
  if (instead) return instead;
  // A story highlights what followed its latest action. The live stage omits moves before the latest fault, which would
  // look like its result.
  const newsSince = position
    ? (position.scenario.orders.findLast(({ at }) => at <= now)?.at ?? 0)
    : Math.max(lastFaultAt, outage?.since ?? now - MOVES_ARE_NEWS_MS);
  return (
    <WithConnect position={position}>
      <StagePicture
        view={{
          camera: position?.scene.camera ?? EVERYTHING,
          selected,
          newsSince,
          isLive: position === null,
          services,
          designs,
        }}
        speed={position?.speed}
        onPick={onPick}
      />
      {position?.scene.sideBoard && <SideBoard board={position.scene.sideBoard} />}
    </WithConnect>
  );
}
