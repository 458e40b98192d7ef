/** The bill of an option. Each unit price can be typed over, and the user can add lines. */
import type { Entries } from './use-entries.ts';
import { type Bill, isYearly, amountOf, lineOf, item } from '../model/bill.ts';
import { PROPOSAL_LIMITS, type OwnLine } from '../../../simulation/domain/targets/proposal.ts';
import { EnteredAmount } from '../../../console/components/entered-amount.tsx';
import { unitPriceText, type BillRow, exactText, billRowsOf, countsIn } from '../model/entries.ts';
import { readAmount } from '../../../simulation/domain/business-figures/typed-amount.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { EnteredText } from './entered-text.tsx';
import { COLUMN_NAMES } from '../../../simulation/domain/targets/options.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import './bill.css';

/** `isOffer`: what is typed here counts for this option alone, as the prices of one vendor do. */
type Props = Entries & { bill: Bill; option: string; isOffer: boolean; currency: string };

const PRICE = { unit: 'amount', min: 0, max: PROPOSAL_LIMITS.amount } as const;
const QUANTITY = { unit: 'number', min: 0, max: PROPOSAL_LIMITS.quantity } as const;

type PriceProps = Pick<Props, 'currency' | 'disabled'> & {
  item: string;
  typed: number | undefined;
  estimate?: number;
  onApply: (price: number | undefined) => void;
};

/** An empty field stands for the estimate. */
function UnitPrice({ item, typed, estimate, currency, disabled, onApply }: PriceProps) {
  return (
    <EnteredAmount
      isInSentence
      label={`Unit price: ${item}`}
      value={typed === undefined ? '' : unitPriceText(typed, currency)}
      placeholder={unitPriceText(estimate ?? 0, currency)}
      disabled={disabled !== undefined}
      title={disabled}
      read={(text) => (text.trim() === '' ? { value: Number.NaN } : readAmount(text, PRICE, currency))}
      onApply={(price) => onApply(Number.isNaN(price) ? undefined : Math.round(100 * price) / 100)}
    />
  );
}

function Amounts({
  now,
  perYear,
  currency,
}: {
  now: number | null;
  perYear: number | null;
  currency: string;
}) {
  return [now, perYear].map((amount, i) => (
    <td key={i} data-label={amount === null ? undefined : ['Now', 'Each year'][i]}>
      {amount !== null && amountText(amount, currency)}
    </td>
  ));
}

function ItemRow({
  row,
  entries,
  change,
  option,
  isOffer,
  ...props
}: Omit<Props, 'bill'> & { row: BillRow }) {
  const { label, quantity, unitPrice, estimate, key, now, perYear } = row;
  const [{ unitPrices = [] }, only] = [entries, isOffer ? option : undefined];
  const own = unitPrices.find((it) => it.item === label && it.option === only);
  const others = unitPrices.filter((it) => it !== own);
  const shared = others.find((it) => it.item === label && it.option === undefined);
  return (
    <tr>
      <th scope="row">{label}</th>
      <td data-label="Quantity">{exactText(quantity)}</td>
      <td>
        <UnitPrice
          {...props}
          item={label}
          typed={own?.unitPrice}
          estimate={shared?.unitPrice ?? estimate ?? unitPrice}
          onApply={(price) =>
            change({
              unitPrices:
                price === undefined
                  ? others
                  : [...others, { item: label, unitPrice: price, ...(isOffer && { option }) }],
            })
          }
        />
      </td>
      <Amounts
        now={isYearly(key) ? null : now}
        perYear={isYearly(key) ? perYear : null}
        currency={props.currency}
      />
    </tr>
  );
}

function OwnRow({ at, option, entries, change, currency, disabled }: Omit<Props, 'bill'> & { at: number }) {
  const lines = entries.ownLines!;
  const line = lines[at];
  const edit = (part: Partial<OwnLine>) => change({ ownLines: lines.with(at, { ...line, ...part }) });
  const amount = amountOf(lineOf('own', [item(line.item, line.unitPrice ?? 0, line.quantity)]).items[0]);
  const check = (label: string, isOn: boolean, onChange: (isOn: boolean) => void) => (
    <label>
      <input
        type="checkbox"
        checked={isOn}
        disabled={disabled !== undefined}
        onChange={({ target }) => onChange(target.checked)}
      />
      {label}
    </label>
  );
  return (
    <tr className="bill-own">
      <th scope="row" aria-label={line.item}>
        <div>
          <EnteredText
            label="Own line"
            value={line.item}
            maxLength={PROPOSAL_LIMITS.item}
            disabled={disabled}
            onApply={(text) => text && edit({ item: text })}
          />
          {check('Yearly', line.yearly === true, (isOn) => edit({ yearly: isOn || undefined }))}
          {line.option !== COLUMN_NAMES.today &&
            check('All options', line.option === undefined, (isOn) =>
              edit({ option: isOn ? undefined : option }),
            )}
          <button
            type="button"
            aria-label={`Remove ${line.item}`}
            title="Remove"
            disabled={disabled !== undefined}
            onClick={() => change({ ownLines: lines.toSpliced(at, 1) })}
          >
            <Icon name="close" size={12} />
          </button>
        </div>
      </th>
      <td>
        <EnteredAmount
          isInSentence
          label={`Quantity: ${line.item}`}
          value={exactText(line.quantity)}
          disabled={disabled !== undefined}
          read={(text) => readAmount(text, QUANTITY, currency)}
          onApply={(quantity) => edit({ quantity })}
        />
      </td>
      <td>
        <UnitPrice
          {...{ currency, disabled }}
          item={line.item}
          typed={line.unitPrice}
          onApply={(unitPrice) => edit({ unitPrice })}
        />
      </td>
      <Amounts now={line.yearly ? null : amount} perYear={line.yearly ? amount : null} currency={currency} />
    </tr>
  );
}

export function BillTable({
  bill,
  term,
  hasOwnLines,
  ...props
}: Props & { term: string; hasOwnLines: boolean }) {
  const { entries, change, option, isOffer, currency, disabled } = props;
  const { ownLines = [] } = entries;
  const line = {
    item: 'Further item',
    quantity: 1,
    ...((isOffer || option === COLUMN_NAMES.today) && { option }),
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- each entry applies itself, so the dialog need not ask before it closes
    <table className="bill" aria-label="The bill" onChange={(event) => event.stopPropagation()}>
      <thead>
        <tr>
          {['Item', 'Quantity', 'Unit price', 'Now', 'Each year'].map((head) => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {billRowsOf(bill).map(
          (row) =>
            !row.isOwn && (
              <ItemRow
                key={`${row.key} ${row.label} ${row.estimate ?? row.unitPrice}`}
                {...props}
                row={row}
              />
            ),
        )}
        {ownLines.map(
          (it, at) => hasOwnLines && countsIn(it, option) && <OwnRow key={at} {...props} at={at} />,
        )}
        {hasOwnLines && disabled === undefined && ownLines.length < PROPOSAL_LIMITS.lines && (
          <tr>
            <td colSpan={5} className="bill-add">
              <LinkButton onClick={() => change({ ownLines: [...ownLines, line] })}>
                <Icon name="add" /> Add a line
              </LinkButton>
            </td>
          </tr>
        )}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row" colSpan={3}>
            Total
          </th>
          <Amounts now={bill.now} perYear={bill.perYear} currency={currency} />
        </tr>
        <tr className="bill-total">
          <th scope="row" colSpan={3}>
            In {term}
          </th>
          <td colSpan={2}>{amountText(bill.total, currency)}</td>
        </tr>
      </tfoot>
    </table>
  );
}
