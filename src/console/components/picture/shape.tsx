import { Icon, type IconName } from '../../ui/controls/icons.tsx';
import type { Status } from '../../ui/controls/status-badge.tsx';

/** `busy` uses an arrow instead of the spinner, because a picture full of spinners would be distracting. */
const SHAPES: Partial<Record<Status, IconName>> = {
  error: 'error',
  warning: 'warning',
  good: 'check',
  busy: 'migrate',
  idle: 'stopped',
  stopped: 'stopped',
  saved: 'saved',
  paused: 'pause',
};

/** The icon that accompanies a status color. A healthy object has none. */
export function Shape({ tone, size = 12 }: { tone: Status; size?: number }) {
  const name = SHAPES[tone];
  return name && <Icon name={name} size={size} className="map-shape" />;
}
