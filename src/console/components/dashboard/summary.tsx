/** The frame of a Summary, and the caption of a picture in it. */
import type { ReactNode } from 'react';
import { useAlert } from '../../store/selectors/alerts.ts';
import { StatusBadge, type Status } from '../../ui/controls/status-badge.tsx';
import './summary.css';

export type AbnormalProperty = { status: Status; text: string };

/**
 * The frame of a Summary, with one line for its `abnormal` properties, worst first. If the object `of` has a worse
 * alert, that replaces the first property, since both usually describe the same problem.
 */
export function SummaryFrame({
  of,
  abnormal,
  children,
}: {
  of?: string;
  abnormal: readonly (AbnormalProperty | false | null | undefined)[];
  children: ReactNode;
}) {
  const own = abnormal.flatMap((one) => one || []);
  const alert = useAlert(of, own.at(0)?.status);
  const shown = alert ? [alert, ...own.slice(1)] : own;
  const text = [...new Set(shown.map((one) => one.text))].join(' · ');
  return (
    <div className="summary">
      {text && (
        <div className="summary-abnormal" title={text} data-may-cut>
          <StatusBadge status={shown[0].status} text={text} />
        </div>
      )}
      {children}
    </div>
  );
}

export function PictureCaption({
  title,
  note,
  children,
}: {
  title: string;
  note?: string;
  children?: ReactNode;
}) {
  return (
    <div className="summary-caption">
      <h3>{title}</h3>{' '}
      <span title={note} data-may-cut>
        {note}
      </span>{' '}
      {children}
    </div>
  );
}
