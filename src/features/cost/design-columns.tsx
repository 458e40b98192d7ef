/** The designs side by side. Every cell has its room before its figure is known, so that nothing jumps. */
import { amountText } from '../../domain/money/amount-text.ts';
import { hasVerdict, termText } from '../../domain/money/plan-text.ts';
import { columnsOf, measuresOf, type Column, type Comparison } from '../../domain/money/side-by-side.ts';
import { sumOf } from '../../format/numbers.ts';
import { useIsColumn } from '../../ui/layout/column.ts';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { DesignSketch } from './design-sketch.tsx';
import { useImportedCosts } from './use-datacenter-file.ts';
import './design-columns.css';

const PARTS = ['Buy', 'Run', 'Losses'];

function Bar({ shares }: { shares: number[] }) {
  return (
    <svg className="cost-bar" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
      {PARTS.map((part, i) => (
        <rect
          key={part}
          data-part={part}
          x={sumOf(shares.slice(0, i), Number)}
          width={shares[i]}
          height="1"
        />
      ))}
    </svg>
  );
}

export function DesignColumns({ comparison }: { comparison: Comparison }) {
  const { prices } = comparison;
  const [isColumn, isImported] = [useIsColumn(), useImportedCosts() !== ''];
  // A phone has room for two columns, so it begins with the two that the headline is about.
  const { cluster, against } = comparison.plan?.breakEvens[0] ?? {};
  const rankOf = ({ id }: Column) => (id === 'open' ? 0 : id === against || id === cluster ? 1 : 2);
  const columns = columnsOf(comparison).toSorted((a, b) => (isColumn ? rankOf(a) - rankOf(b) : 0));
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls sideways in one column.
    <div className="cost-columns" role="region" aria-label="Designs" tabIndex={isColumn ? 0 : undefined}>
      <table>
        <thead>
          <tr>
            <td rowSpan={2}>
              Prices of {prices.basis.priceYear}
              {isImported && <small className="cost-imported">Import: partly assumed</small>}
              {comparison.earlier && (
                <small>The other designs are built from your changed hosts and networks.</small>
              )}
            </td>
            {columns.map(({ id, title, caption, design }) => (
              <th key={id} scope="col" data-design={id} title={design.equipment}>
                <span>{title}</span> <small>{caption}</small>
              </th>
            ))}
          </tr>
          <tr aria-hidden="true">
            {columns.map(({ id, design }) => (
              <td key={id} data-design={id}>
                <DesignSketch design={design} workloads={prices.workloads} />
              </td>
            ))}
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">
              Price over {termText(prices)}
              <span className="cost-key" aria-hidden="true">
                {PARTS.slice(0, hasVerdict(prices) ? 3 : 2).map((part) => (
                  <span key={part} data-part={part}>
                    {part}
                  </span>
                ))}
              </span>
            </th>
            {columns.map(({ id, design, bar }) => (
              <td key={id} data-design={id}>
                <b>{amountText(design.price, prices.currency)}</b>
                <Bar shares={bar} />
              </td>
            ))}
          </tr>
          {measuresOf(columns, comparison).map(({ label, cells }) => (
            <tr key={label}>
              <th scope="row">{label}</th>
              {cells.map(({ text, isWorst }, i) => (
                <td key={columns[i].id} data-design={columns[i].id} data-worst={isWorst || undefined}>
                  {isWorst && <StatusShape status="warning" title="Highest" />}
                  {text || '…'}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
