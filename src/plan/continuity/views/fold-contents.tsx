/** The folds of Continuity. */
import { Button } from '../../../console/ui/controls/button.tsx';
import { PlainTable } from '../../../console/ui/controls/plain-table.tsx';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import type { Fold } from '../../components/plan-page/folds.tsx';
import type { Continuity } from '../model/table.ts';
import { ATTACK_CAVEAT } from '../model/text.ts';

export const assumptionsFold = ({ assumptions }: Continuity, onChange: () => void): Fold => ({
  id: 'assumptions',
  title: 'Assumptions',
  content: (
    <div className="continuity-fold">
      <PlainTable
        title="The assumptions that move the results most"
        rows={assumptions}
        rowId={({ label }) => label}
        columns={[
          { title: 'Assumption', cell: ({ label }) => label },
          { title: 'Value', cell: ({ value }) => value },
        ]}
        emptyText="No result depends on an assumed time."
      />
      <p>Lost work is that of the worst moment, just before the next copy. {ATTACK_CAVEAT}</p>
      <Button onClick={onChange}>Change all figures…</Button>
    </div>
  ),
});

export const pricesFold = ({ purchases, currency }: Continuity, onChange: () => void): Fold => ({
  id: 'prices',
  title: 'Prices',
  content: (
    <div className="continuity-fold">
      {purchases.map(({ title, lines }, index) => (
        <PlainTable
          key={index}
          title={`${index + 1}. ${title}`}
          rows={lines}
          rowId={({ text }) => text}
          columns={[
            { title: 'Item', cell: ({ text }) => text },
            { title: 'Price', numeric: true, cell: ({ amount }) => amountText(amount, currency) },
            { title: 'Source', cell: ({ source }) => source },
          ]}
        />
      ))}
      <Button onClick={onChange}>Change all figures…</Button>
    </div>
  ),
});

/** A simulation is no test of a backup, so the dates are only those that the user has entered. */
export const testsFold = ({ copies }: Continuity, onEnter: () => void): Fold => {
  const stores = copies.filter(({ kind }) => kind === 'store');
  const last = stores
    .flatMap(({ lastTested }) => lastTested ?? [])
    .sort()
    .at(-1);
  return {
    id: 'tests',
    title: `Last real test: ${last ?? 'none'}`,
    content: (
      <div className="continuity-fold">
        <PlainTable
          title="The last real restore from each backup"
          rows={stores}
          rowId={({ key }) => key}
          columns={[
            { title: 'Backup', cell: ({ name }) => name },
            { title: 'Last tested', cell: ({ lastTested }) => lastTested ?? 'Never' },
          ]}
          emptyText="No backup is entered."
        />
        <Button onClick={onEnter}>Enter a test in Setup…</Button>
      </div>
    ),
  };
};
