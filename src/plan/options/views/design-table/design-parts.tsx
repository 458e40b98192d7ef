/** The name, a result and the price of a design, for its column and for its card on a phone. */
import type { ComponentProps, ReactNode } from 'react';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { outcomeTimeText, noteText } from '../../model/cell-text.ts';
import type { JudgedOutcome } from '../../model/judge.ts';
import type { DesignColumn, Recommendation } from '../../model/recommend.ts';
import { columnStatusText } from '../../model/text.ts';
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import { DesignSketch } from '../../../../console/components/design-sketch/design-sketch.tsx';
import './design-table.css';

const TERMS: Partial<Record<number, string>> = { 3: 'Three', 4: 'Four', 5: 'Five' };

export const priceLabel = ({ years }: Recommendation): string => `${TERMS[years] ?? years}-year price`;

export function DesignName({ column, caption }: { column: DesignColumn; caption?: ReactNode }) {
  return (
    <div className="design-name">
      <b>{column.name}</b> <small>{caption || column.caption}</small>
      <DesignSketch design={column.design} />
    </div>
  );
}

type ResultProps = { cell: JudgedOutcome | null } & Pick<
  ComponentProps<'button'>,
  'onClick' | 'onKeyDown' | 'onFocus' | 'tabIndex'
>;

/**
 * The result of one failure for one design. With `onClick` it is a button even before the result is simulated, so that
 * it keeps the focus.
 */
export function DesignResult({ cell, ...button }: ResultProps) {
  const note = cell && noteText(cell);
  const content = (
    <>
      {cell?.status === 'met' && <Icon name="check" title="Met" />}
      {cell?.status === 'missed' && <Icon name="warning" title="Missed" />}
      <b>{cell ? outcomeTimeText(cell) : '…'}</b>{' '}
      {note && <small data-missed={cell.losesTooMuch || undefined}>{note}</small>}
    </>
  );
  const shared = { className: 'design-result', 'data-status': cell?.status ?? 'waiting' };
  return button.onClick ? (
    <button type="button" title="Show this failure" aria-disabled={!cell} {...shared} {...button}>
      {content}
    </button>
  ) : (
    <div {...shared}>{content}</div>
  );
}

/**
 * The price of a design. It is not rounded, so that each saving and each price of a fix equals the difference of two
 * columns.
 */
export function DesignPrice({ column, decision }: { column: DesignColumn; decision: Recommendation }) {
  const { currency, columns } = decision;
  const highest = Math.max(...columns.map(({ bill }) => bill.total));
  return (
    <div className="design-price" data-long={amountText(highest, currency).length > 10 || undefined}>
      <b>{amountText(column.bill.total, currency)}</b>{' '}
      <span data-missed={column.missed.length > 0 || undefined}>{columnStatusText(column, decision)}</span>
    </div>
  );
}
