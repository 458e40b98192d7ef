/** The assumptions and prices on which the table rests. */
import type { RiskTable } from '../../model/table/table.ts';
import { PlainTable } from '../../../../console/ui/controls/plain-table.tsx';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { attackNoteOf } from '../../model/table/attack.ts';
import { capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';

export function Assumptions({ table, onChange }: { table: RiskTable; onChange: () => void }) {
  const { assumptions, purchases, currency, caveats } = table;
  const lines = purchases.flatMap(({ lines: own, title }) => own.map((line) => ({ ...line, title })));
  return (
    <div className="planning-facts">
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
      <p>
        {sentences(
          'The failures are played on the setup, without injected faults.',
          'Lost work is that of the worst moment, just before the next copy. All times are for the servers only.',
          attackNoteOf(table) ?? false,
          ...caveats,
        )}
      </p>
      {lines.length > 0 && (
        <PlainTable
          title="The prices of the fixes"
          rows={lines}
          rowId={({ title, text }) => title + text}
          columns={[
            { title: 'Fix', cell: ({ title }) => capitalizeFirst(title) },
            { title: 'Item', cell: ({ text }) => text },
            { title: 'Price', numeric: true, cell: ({ amount }) => amountText(amount, currency) },
            { title: 'Source', cell: ({ source }) => source },
          ]}
        />
      )}
      <Button onClick={onChange}>Change all figures…</Button>
    </div>
  );
}
