/** The single-column layout of the Cost table: the recommended design first, then the targets, then the other designs. */
import { TARGET_LABELS } from '../../../simulation/domain/targets/stored-targets.ts';
import type { DesignColumn, Recommendation } from '../model/recommend.ts';
import { TARGET_ROW_LABELS, TARGET_ROWS, FIRST_TARGETS } from '../../../simulation/domain/targets/targets.ts';
import { DesignName, DesignPrice, DesignResult, priceLabel } from './design-table/design-parts.tsx';
import type { DesignControls } from './design-table/design-table.tsx';

type CardsProps = { decision: Recommendation; controls: DesignControls };

function Card({ column, decision, controls }: CardsProps & { column: DesignColumn }) {
  return (
    <article
      className="cost-card"
      aria-label={column.name}
      data-best={column === decision.recommended || undefined}
    >
      <DesignName column={column} caption={controls.caption(column)} />
      <div>
        {priceLabel(decision)}
        <DesignPrice column={column} decision={decision} />
      </div>
      {decision.targets &&
        TARGET_ROWS.map((row) => (
          <div key={row} role="group" aria-label={TARGET_ROW_LABELS[row]}>
            {TARGET_ROW_LABELS[row]}
            <DesignResult cell={column.cells[row]} onClick={() => controls.onShow(column, row)} />
          </div>
        ))}
    </article>
  );
}

export function DesignCards(props: CardsProps) {
  const {
    decision: { columns, recommended, closest, targets },
    controls,
  } = props;
  const first = recommended ?? closest;
  return (
    <div className="cost-cards">
      {first && <Card column={first} {...props} />}
      {targets && (
        <div className="design-corner">
          <b>{controls.title}</b>
          {controls.presets}
          {FIRST_TARGETS.map((name) => (
            <div key={name} className="design-target">
              {TARGET_LABELS[name]} {controls.target(name)}
            </div>
          ))}
          <div className="design-keeps">{controls.keeps}</div>
        </div>
      )}
      {columns.map((column) => column !== first && <Card key={column.key} column={column} {...props} />)}
    </div>
  );
}
