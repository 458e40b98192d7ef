import { Icon, type IconName } from './icons.tsx';
import './status.css';

const shapes = {
  /** The normal state, which needs neither shape nor color. */
  ok: null,
  /** Good news: available again, completed, passed. */
  good: 'check',
  warning: 'warning',
  error: 'error',
  info: 'info',
  busy: 'busy',
  idle: 'idle',
  running: 'running',
  stopped: 'stopped',
  saved: 'saved',
  paused: 'pause',
} satisfies Record<string, IconName | null>;

export type Status = keyof typeof shapes;

/** Shape, color and text together; `pill` is the framed form for headings and details. */
export function StatusBadge({ status, text, pill }: { status: Status; text: string; pill?: boolean }) {
  const shape = shapes[status];
  return (
    <span className={`ui-status ui-status-${status}${pill ? ' ui-status-pill' : ''}`}>
      {shape && <Icon name={shape} className="ui-status-shape" />}
      <span className="ui-status-text">{text}</span>
    </span>
  );
}

/** Only the shape, with an accessible name, for cells and tree rows where the text would not fit. */
export function StatusShape({ status, title }: { status: Status; title: string }) {
  return (
    <span className={`ui-status ui-status-${status}`}>
      <Icon name={shapes[status] ?? 'check'} title={title} className="ui-status-shape" />
    </span>
  );
}
