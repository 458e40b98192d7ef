/**
 * The board that compares a story's failover to replicas with the recovery of a destroyed site that has only a
 * backup.
 */
import { amountText, rough, roughText } from '../../simulation/domain/business-figures/amount-text.ts';
import { ratesOf } from '../../simulation/domain/business-figures/figures.ts';
import { moneyIn } from '../../simulation/engine/business/figures/figures.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { yearlyPriceIn } from '../../plan/years/worker/averages/plan.ts';
import { worstOfRecovery } from '../../plan/risks/model/recovery.ts';
import { oftenText, type BoardWithFinding } from './boards.ts';
import { spokenTime } from './figures.ts';
import { measured, siteLossIn } from './planned-figures.ts';
import { rebuildOf } from './rebuild.ts';
import type { Take } from './take.ts';

/** Returns the yearly price without and with the hosts and clusters that hold only replicas. */
const pricesOf = (world: World) => {
  const endOf = (host: string) => world.hosts[host].cluster ?? host;
  const vms = Object.values(world.vms);
  const spare = new Set(vms.flatMap(({ replica }) => (replica ? endOf(replica.host) : [])));
  for (const { lastHost } of vms) spare.delete(endOf(lastHost));
  const hosts = new Set(Object.values(world.hosts).flatMap(({ id }) => (spare.has(endOf(id)) ? [] : id)));
  return [hosts, undefined].map((own) => rough(yearlyPriceIn(world, own)));
};

/** Null unless a virtual machine has had an unplanned failover to a replica that it had from the start. */
export const backupBoard = (take: Take): BoardWithFinding | null => {
  const [{ world }, start] = [take.engine, createEngine(take.scenario).world];
  const hit = Object.values(world.vms).filter(
    ({ id, replica }) => replica?.lastFailover?.isPlanned === false && start.vms[id]?.replica,
  );
  if (hit.length === 0) return null;
  const money = moneyIn(world);
  const { downtimeMs, lostWorkMs } = worstOfRecovery(rebuildOf(take.scenario));
  const from = Math.min(
    ...hit.map(({ outage, pastOutages }) => (outage ?? pastOutages.at(0))?.from ?? world.now),
  );
  const waiting = siteLossIn(take, hit);
  const prices = pricesOf(start);
  const amount = (value: number) => amountText(value, money.currency);
  const played = (figure: string) => measured(figure, take, from).value;
  const [interval, rebuild] = [spokenTime(lostWorkMs).value, spokenTime(downtimeMs).value];
  const rows = [
    ['Work lost', `up to ${interval}`, played('workLost')],
    ['Downtime', rebuild, played('longest')],
    [
      'Cost of that downtime',
      roughText(waiting, money.currency),
      roughText(measured('cost', take, from).amount, money.currency),
    ],
    ['Price a year', ...prices.map(amount)],
  ];
  return {
    finding: `Pay ${amount(prices[1] - prices[0])} a year, or risk ${rebuild} of downtime?`,
    board: {
      heading: 'A backup needs new servers first. A replica is ready to start.',
      columns: ['Backup alone', 'Backup and replica'],
      rows: rows.map(([label, ...values]) => ({ label, cells: values.map((value) => ({ value })) })),
      note: `Keep the backup: a replica also copies every mistake. Assumed: a site is destroyed ${oftenText(ratesOf(money).siteDestroyed.perYear)}, rebuilding takes ${rebuild}, and a backup leaves the site every ${interval}. Prices of ${played('priceYear')}, without the backup; ${played('employees')} employees.`,
    },
  };
};
