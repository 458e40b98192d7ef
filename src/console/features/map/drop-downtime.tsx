/** Shows the predicted downtime of a migration before the drop or click that starts it. */
import { useMigrationForecasts, type Plan } from '../../api-hooks/forecasts.ts';
import { priceText } from '../../../simulation/domain/forecasts/move-price.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import type { DraggedVm } from './use-drag.ts';

type MoveProps = { carried: DraggedVm; to: HostId };

/** Returns the predicted downtime and its text, or null until the forecast arrives. */
const useDowntime = ({ carried: { vm, order }, to }: MoveProps) => {
  const plan: Plan = { way: order === 'liveMigrate' ? 'live' : 'quick', moves: [{ vm, to }] };
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const forecast = useMigrationForecasts(isRedacted ? [] : [plan])(plan);
  if (!forecast) return null;
  const [{ downtime, why }, ...along] = forecast.machines;
  const length = downtime && formatDuration(downtime.ms);
  const others =
    along.length > 0 ? ` Also moves ${formatQuantity(along.length, 'virtual machine')} on the same LUN.` : '';
  const price = forecast.price ? ` ${priceText(forecast.price)}` : '';
  return {
    length,
    along: along.length,
    text: `${length ? `About ${length} of downtime.` : `The migration will fail: ${why?.replace(/\.$/, '')}.`}${others}${price}`,
  };
};

/** Adds the predicted downtime to the label of a drag. */
export function DropDowntime(props: MoveProps) {
  const downtime = useDowntime(props);
  return downtime && <span className="map-ghost-forecast">{downtime.text}</span>;
}

const HEIGHTS = { twoLines: 40, icon: 84 };

/** The button that fills a host's free space while a virtual machine is selected. `MapStage` handles its click. */
export function MoveHere({
  host,
  room,
  ...props
}: MoveProps & { host: string; room: { w: number; h: number } }) {
  const downtime = useDowntime(props);
  const isBrief = room.h < HEIGHTS.twoLines;
  const length = downtime?.length;
  const cost = isBrief ? length : room.w < 160 ? `${length} down` : `about ${length} of downtime`;
  return (
    <button
      type="button"
      className={isBrief ? 'map-move map-move-brief' : 'map-move'}
      data-move={props.to}
      title={downtime?.text}
    >
      {room.h >= HEIGHTS.icon && <Icon name="migrate" size={20} />}
      <b role="img" aria-label={`Move here: ${props.carried.name} to ${host}. ${downtime?.text ?? ''}`}>
        Move here
      </b>
      {!(isBrief && room.w < 130) && (
        <span aria-hidden="true">{downtime && (length ? cost : 'will fail')}</span>
      )}
      {room.h >= HEIGHTS.icon && Boolean(downtime?.along) && (
        <span aria-hidden="true">with {downtime?.along} more</span>
      )}
    </button>
  );
}
