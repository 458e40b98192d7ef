/** The services that are not available, in one line below the picture. */
import { useServiceTroubles } from '../../client/impact.ts';
import { listed } from '../../domain/text/listed.ts';
import { statusOfService } from '../../widgets/service-state.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import type { Position } from './talk.ts';

const MOST_NAMED = 4;
const MOST_NAMED_UPRIGHT = 2;

export function Services({ position, hasMoney }: { position: Position | null; hasMoney: boolean }) {
  const open = useServiceTroubles(position === null);
  // A story is about machines unless it prices or defines services, and designs side by side have none in common.
  const isBesideThePoint =
    position !== null &&
    (position.scene.camera.sides.length > 1 || !(hasMoney || position.scenario.services?.length));
  const troubled = isBesideThePoint ? [] : ((position?.reel.services() ?? open)?.troubled ?? []);
  const worst = troubled.filter(({ state }) => state === troubled[0].state);
  if (worst.length === 0) return null;
  const { state } = worst[0];
  const names = worst.map(({ name }) => name);
  const status = statusOfService(
    state,
    worst.every(({ planned }) => planned),
  );
  return (
    <p className="stage-services" data-tone={status}>
      <StatusShape status={status} title={state} /> <b>{state}:</b>{' '}
      <span className="stage-services-wide">{listed(names, MOST_NAMED)}</span>
      <span className="stage-services-upright">{listed(names, MOST_NAMED_UPRIGHT)}</span>
    </p>
  );
}
