import { useAlert } from '../store/selectors/alerts.ts';
import { StatusShape, type Status } from '../ui/controls/status-badge.tsx';
import './alert-shape.css';

/** Adds a shape to the preceding status badge if the object has an alert that is worse than the `shown` status. */
export function AlertShape({ id, shown }: { id: string; shown: Status }) {
  const alert = useAlert(id, shown);
  return (
    alert && (
      <span className="alert-shape">
        <StatusShape status={alert.status} title={alert.text} />
      </span>
    )
  );
}
