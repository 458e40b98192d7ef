/** The sums of a proposal: both platforms on the same hardware, and each amount as a quantity and a unit price. */
import { amountText } from '../../../domain/money/amount-text.ts';
import { phraseOf } from '../../../domain/targets/alternatives.ts';
import { itemRows } from '../../../domain/targets/item-table.ts';
import { otherPlatform, waysOf, totalWithout, mixedText } from '../../../domain/targets/platforms.ts';
import type { Column, Recommendation } from '../../../domain/targets/recommend.ts';
import { asOpening } from '../../../domain/weak-points/page/words.ts';
import { formatQuantity } from '../../../format/format.ts';
import { MOST_CLUSTERS } from './clusters.tsx';
import { Page } from './page.tsx';
import { Figures } from './table.tsx';
import { listed } from '../../../domain/text/listed.ts';

const SUPPORTED: Record<string, string> = {
  hosts: 'hosts',
  storage: 'storage',
  network: 'network and domain controllers',
};

const supportText = ({ bill }: Column, currency: string): string =>
  listed(
    Object.entries(bill.supported ?? {}).flatMap(([key, price]) =>
      price > 0 ? `${amountText(price, currency)} for ${SUPPORTED[key]}` : [],
    ),
  );

export function PricesPage({ decision, column }: { decision: Recommendation; column: Column }) {
  const { currency, years } = decision;
  const other = otherPlatform(column, decision);
  const columns = other ? [column, other] : [column];
  const moving = columns.find(({ key }) => key !== 'stay')?.bill.byCluster?.clusters;
  const licensed = moving && moving.length <= MOST_CLUSTERS ? moving : undefined;
  const heads = columns.flatMap(({ key }) => [
    'Units',
    other ? (key === 'stay' ? 'VMware' : 'Hyper-V') : 'Amount',
  ]);
  const ways = (other ? waysOf(decision) : []).map((one) => ({
    label:
      asOpening(phraseOf(one, decision)) +
      (one.missed.length > 0 ? ` (misses ${formatQuantity(one.missed.length, 'target')})` : ''),
    cells: [one.bill.total, totalWithout('isWindows', one), totalWithout('isSystemCenter', one)].map(
      (amount) => amountText(amount, currency),
    ),
    isSum: columns.includes(one),
  }));
  return (
    <Page
      title="Prices"
      headline="How the prices add up"
      detail={`${other ? 'The best way for each platform is bold, and itemized below. ' : ''}Each amount is rounded separately. ${mixedText(column, decision)}`}
    >
      <Figures
        head={['Ways compared', formatQuantity(years, 'year'), 'If Windows is owned', 'No System Center']}
        rows={ways}
      />
      <div className="decision-items">
        <Figures head={['Due now', 'Unit price', ...heads]} rows={itemRows(columns, 'now', currency)} />
        <Figures head={['Each year', 'Unit price', ...heads]} rows={itemRows(columns, 'perYear', currency)} />
      </div>
      <p>
        Support is based on estimated new prices{other && `, with ${heads[1]}`}:{' '}
        {supportText(column, currency)}. Rack units, power and staff time are estimates, too.
      </p>
      {columns.some((one) => totalWithout('isWindows', one) < one.bill.total) && (
        <p>
          Each cluster gets the cheapest Windows licenses, for at least 16 cores a host: Datacenter, which
          Storage Spaces Direct needs; Standard once for every two guests after a failover; or Software
          Assurance for at least 8 cores a guest, plus Standard for Hyper-V hosts. Software Assurance is due
          again after the term.{licensed?.map(({ name, licenses }) => licenses && ` ${name}: ${licenses}.`)}
        </p>
      )}
    </Page>
  );
}
