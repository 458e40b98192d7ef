/** The tables that the page Cost and its section of the Report share. */
import { amountText } from '../../domain/money/amount-text.ts';
import { minutesText, termText } from '../../domain/money/plan-text.ts';
import type { CostPlan, DesignCost } from '../../domain/money/plan.ts';
import { formatPercent } from '../../format/format.ts';
import { useIsColumn } from '../../ui/column.ts';
import '../../ui/plain-table.css';

type Row = [id: string, label: string, cell: (design: DesignCost) => string];

const rowsOf = ({ currency, designs }: CostPlan): Row[] => {
  const amount = (value: number) => amountText(value, currency);
  const leaving: Row[] = designs.some(({ lostCustomers }) => lostCustomers > 0)
    ? [['customers', 'Expected loss of customers', ({ lostCustomers }) => amount(lostCustomers)]]
    : [];
  return [
    ['hardware', 'Hardware', ({ hardware }) => amount(hardware)],
    ['licenses', 'Licenses', ({ licenses }) => amount(licenses)],
    ['setup', 'Move to hosts and cluster', ({ setup }) => amount(setup)],
    ['running', 'Power, rooms and administration', ({ running }) => amount(running)],
    ['support', 'Hardware support', ({ support }) => amount(support)],
    ['price', 'Price to buy and run', ({ price }) => amount(price)],
    [
      'failures',
      'Expected cost of outages',
      (it) => amount(it.downtime - it.restarts - it.lostData - it.lostCustomers),
    ],
    ['data', 'Expected cost of lost data', ({ lostData }) => amount(lostData)],
    ...leaving,
    ['restarts', 'Cost of planned restarts', ({ restarts }) => amount(restarts)],
    ['total', 'Total with expected losses', ({ total }) => amount(total)],
    ['minutes', 'Unplanned downtime a year, per server', ({ downtimeMs }) => minutesText(downtimeMs)],
    [
      'service',
      'Unplanned downtime a year, per service',
      ({ serviceDowntimeMs }) => minutesText(serviceDowntimeMs),
    ],
    ['planned', 'Planned restarts a year, per server', ({ restartsMs }) => minutesText(restartsMs)],
    ['mean', 'Failures in an average year', ({ meanYear }) => amount(meanYear)],
    ['bad', 'Failures in a bad year (1 in 20)', ({ badYear }) => amount(badYear)],
    ['risk', 'Risk of a total outage over 4 h', ({ longOutageChance }) => formatPercent(longOutageChance)],
  ];
};

export function DesignTable({ plan }: { plan: CostPlan }) {
  const isColumn = useIsColumn();
  return (
    <div
      className="cost-table"
      role="region"
      aria-label="The table behind the chart"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls sideways in one column.
      tabIndex={isColumn ? 0 : undefined}
    >
      <table className="ui-table">
        <thead>
          <tr>
            <th scope="col">In {termText(plan)}</th>
            {plan.designs.map(({ key, name }) => (
              <th key={key} scope="col" className="ui-numeric">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rowsOf(plan).map(([id, label, cell]) => (
            <tr key={id} data-row={id}>
              <th scope="row">{label}</th>
              {plan.designs.map((design) => (
                <td key={design.key} className="ui-numeric">
                  {cell(design)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Only the prices of 2025 have platforms. */
export function PlatformTable({ plan }: { plan: CostPlan }) {
  if (plan.platforms.length === 0) return null;
  return (
    <div className="cost-table cost-platforms">
      <table className="ui-table">
        <thead>
          <tr>
            <th scope="col">Licenses for this datacenter</th>
            <th scope="col" className="ui-numeric">
              In {termText(plan)}
            </th>
          </tr>
        </thead>
        <tbody>
          {plan.platforms.map(({ name, licenses, isInUse }) => (
            <tr key={name} data-row={isInUse ? 'used' : undefined}>
              <th scope="row">{isInUse ? `${name} (in use)` : name}</th>
              <td className="ui-numeric">{amountText(licenses, plan.currency)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="cost-assumed">
        List prices, with the licenses of Windows guests. VMware’s prices are unsure by a third or more.
      </p>
    </div>
  );
}
