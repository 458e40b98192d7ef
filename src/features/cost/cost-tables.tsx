/** The tables that the page Cost and its section of the Report share. */
import { amountText } from '../../domain/money/amount-text.ts';
import { minutesText, termText } from '../../domain/money/plan-text.ts';
import type { CostPlan, DesignCost, DesignCosts } from '../../domain/money/plan.ts';
import { EARLIER_TITLE, longOutageLabel, titleOf } from '../../domain/money/side-by-side.ts';
import { formatPercent } from '../../format/format.ts';
import '../../ui/controls/plain-table.css';

type Row = [id: string, label: string, cell: (design: DesignCost) => string];

const rowsOf = ({ currency, designs, years }: CostPlan): Row[] => {
  const amount = (value: number) => amountText(value, currency);
  const leaving: Row[] = designs.some(({ lostCustomers }) => lostCustomers > 0)
    ? [['customers', 'Expected loss of customers', ({ lostCustomers }) => amount(lostCustomers)]]
    : [];
  return [
    ['equipment', 'Equipment', ({ equipment }) => equipment],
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
    [
      'minutes',
      'Unplanned downtime a year, per virtual machine',
      ({ downtimeMs }) => minutesText(downtimeMs),
    ],
    [
      'service',
      'Unplanned downtime a year, per service',
      ({ serviceDowntimeMs }) => minutesText(serviceDowntimeMs),
    ],
    ['planned', 'Planned restarts a year, per virtual machine', ({ restartsMs }) => minutesText(restartsMs)],
    ['mean', 'An average year’s failures cost', ({ meanYear }) => amount(meanYear)],
    ['bad', 'A bad year (1 in 20) costs', ({ badYear }) => amount(badYear)],
    ['risk', longOutageLabel({ years }), ({ longOutageChance }) => formatPercent(longOutageChance)],
  ];
};

export function DesignTable({ plan, earlier }: { plan: CostPlan; earlier: DesignCosts | undefined }) {
  const columns = [
    ...(earlier ? [{ title: EARLIER_TITLE, design: earlier.designs[0] }] : []),
    ...plan.designs.map((design) => ({ title: titleOf(design), design })),
  ];
  return (
    <div
      className="cost-table"
      role="region"
      aria-label="All designs"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls sideways if the designs find no room.
      tabIndex={0}
    >
      <table className="ui-table">
        <thead>
          <tr>
            <th scope="col">In {termText(plan)}</th>
            {columns.map(({ title }) => (
              <th key={title} scope="col" className="ui-numeric">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rowsOf(plan).map(([id, label, cell]) => (
            <tr key={id} data-row={id}>
              <th scope="row">{label}</th>
              {columns.map(({ title, design }) => (
                <td key={title} className="ui-numeric">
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

/** Only the prices of 2025 have other platforms. */
export function LicenseTable({ plan }: { plan: CostPlan }) {
  if (plan.platforms.length === 0)
    return (
      <p>
        The licenses of this datacenter cost {amountText(plan.designs[0].licenses, plan.currency)}. Each host
        has the cheapest edition of Windows Server that covers its virtual machines. Other platforms are
        compared only with the prices of 2025.
      </p>
    );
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
        List prices{plan.quoteShare !== 1 && ', without your quote'}, with the licenses of Windows guests.
        VMware’s prices may be off by a third or more.
      </p>
    </div>
  );
}
