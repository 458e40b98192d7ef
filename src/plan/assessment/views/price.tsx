/** The price of the candidates as physical servers beside that of the hosts, and the figures behind it. */
import { EnteredAmount } from '../../../console/components/entered-amount.tsx';
import type { ConsolidationPlan } from '../model/assessment.ts';
import { PRICE_ROWS, type ConsolidationPrice, type PriceAmounts } from '../model/price.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { FIGURES } from '../../../simulation/domain/business-figures/figures.ts';
import type { Figures } from '../../../simulation/domain/business-figures/money.ts';
import { figureText, readAmount } from '../../../simulation/domain/business-figures/typed-amount.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { PlainTable, type TableColumn } from '../../../console/ui/controls/plain-table.tsx';

type PriceProps = {
  price: ConsolidationPrice;
  plan: ConsolidationPlan;
  entered: Partial<Figures>;
  onChange: (entered: Partial<Figures>) => void;
};

const ROWS = Object.keys(PRICE_ROWS) as (keyof PriceAmounts)[];

export function AssessedPrice({ price, plan, entered, onChange }: PriceProps) {
  const { ways, currency, years, priceYear, server, purchases, figures } = price;
  const columnOf = (title: string, amounts: PriceAmounts): TableColumn<keyof PriceAmounts> => ({
    title,
    numeric: true,
    cell: (row) => amountText(amounts[row], currency),
  });
  return (
    <section className="assessment-price" aria-label="Price">
      <PlainTable
        title={`Price for ${formatQuantity(years, 'year')}`}
        rows={ROWS}
        rowId={(row) => row}
        columns={[
          { title: 'Item', cell: (row) => PRICE_ROWS[row] },
          columnOf(`Keep ${formatQuantity(plan.candidates, 'server')}`, ways.keep),
          columnOf(`Buy ${formatQuantity(plan.candidates, 'server')}`, ways.renew),
          columnOf(`Buy ${formatQuantity(plan.hosts, 'host')}`, ways.hosts),
        ]}
      />
      <ul className="assessment-working">
        <li>To buy: {purchases.join('; ')}.</li>
        <li>
          We count each server as a typical one of {priceYear}, with {formatCount(server.watts)} W and{' '}
          {formatQuantity(server.rackUnits, 'rack unit')}.
        </li>
        <li>Downtime, applications, and servers that stay physical are not counted.</li>
      </ul>
      <details className="assessment-details">
        <summary>Figures and their sources</summary>
        <div className="amount-fields">
          {figures.map(({ name, value, origin }) => {
            const [figure, present] = [FIGURES[name], entered[name] ?? value];
            return (
              <EnteredAmount
                key={name}
                label={figure.label}
                unit={{ amount: currency, percent: '%', count: undefined, number: undefined }[figure.unit]}
                hint={origin}
                value={figureText(present, figure.unit)}
                read={(text) => readAmount(text, figure, currency)}
                onApply={(typed) => typed !== present && onChange({ ...entered, [name]: typed })}
              />
            );
          })}
        </div>
        <Button disabled={Object.keys(entered).length === 0} onClick={() => onChange({})}>
          Restore the default figures
        </Button>
      </details>
    </section>
  );
}
