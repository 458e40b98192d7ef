/** Shows a story on an earlier version as it would be on the newest: a live migration, and the licenses of its hosts. */
import { lastOutageMs } from '../../simulation/replay/conditions/tally.ts';
import { amountText } from '../../simulation/domain/business-figures/amount-text.ts';
import {
  BILLED_CORES,
  coresOf,
  MIN_VMWARE_CORES,
  PACK_CORES,
  type PLATFORMS,
} from '../../simulation/domain/business-figures/core-licenses.ts';
import type { Design, HostPool } from '../../simulation/domain/business-figures/designs.ts';
import { termText } from '../../simulation/domain/business-figures/plan-text.ts';
import { platformCostsOf } from '../../simulation/domain/business-figures/plan.ts';
import type { StorySide } from '../../simulation/domain/replay/story.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { HOUR, type SimMs } from '../../simulation/domain/units.ts';
import { moneyIn } from '../../simulation/engine/business/figures/figures.ts';
import { openDesign } from '../../simulation/engine/business/figures/open-design.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { onVersion } from '../../simulation/scenario/move-to-version.ts';
import type { BoardWithFinding } from './boards.ts';

const TODAY = '2025';

/** The datacenter as it started, on the newest version; null if that cannot run it. */
const engineOfToday = (scenario: Scenario): Engine | null => {
  const moved = onVersion({ ...scenario, orders: [] }, TODAY);
  return 'reason' in moved ? null : createEngine(moved);
};

/** Plays a live migration to another node, and returns its downtime; null if the machine cannot migrate live. */
export const liveMigrationMs = (scenario: Scenario, vm: string): SimMs | null => {
  const on = scenario.vms.find(({ name }) => name === vm)?.on ?? '';
  const to = scenario.clusters.find(({ nodes }) => nodes.includes(on))?.nodes.find((node) => node !== on);
  const engine = engineOfToday(scenario);
  if (!engine || !to || !runTimedAction(engine, { at: 0, do: 'liveMigrate', vm, to }).ok) return null;
  engine.runUntil(HOUR);
  return lastOutageMs(engine.world, named(engine.world, 'vms', vm)!);
};

/** The platforms that use the story's array. The first two are equivalent. */
const SHOWN = [
  ['Hyper-V with System Center', 'Microsoft', 'With central management'],
  ['VMware vSphere Foundation', 'VMware', 'Its equal, as a subscription'],
  ['Hyper-V', 'Microsoft', 'Less: no central management'],
  ['VMware Cloud Foundation', 'VMware', 'More: a whole private cloud'],
] satisfies [keyof typeof PLATFORMS, keyof typeof BILLED_CORES, string][];

/** A typical current server: two processors of 16 cores, and a dozen virtual machines. */
const TYPICAL_SERVER = { logicalCpus: 64, machines: 12 };

/** For hosts far below both vendors' core minimums, a comparison would show only those minimums. */
const isOutdated = ({ pools }: Design): boolean =>
  pools.length > 0 && pools.every(({ hosts }) => hosts.every((host) => coresOf(host) < PACK_CORES));

const renewed = ({ hosts, workloads, ...pool }: HostPool): HostPool => ({
  ...pool,
  hosts: hosts.map((host) => ({ ...host, logicalCpus: TYPICAL_SERVER.logicalCpus })),
  workloads: Array.from(
    { length: workloads.length && Math.max(workloads.length, TYPICAL_SERVER.machines * hosts.length) },
    (_, i) => workloads[i % workloads.length],
  ),
});

/** The table of licenses of Options, for the hosts of a side or for all. Null if the newest version cannot run the datacenter. */
export const licenses = (scenario: Scenario, side?: StorySide): BoardWithFinding | null => {
  const world = engineOfToday(scenario)?.world;
  if (!world) return null;
  const own = Object.values(world.hosts).filter(({ name }) => side?.hosts.includes(name) ?? true);
  const design = openDesign(world, new Set(own.map(({ id }) => id)));
  const money = moneyIn(world);
  const isRenewed = isOutdated(design);
  const pools = isRenewed ? design.pools.map(renewed) : design.pools;
  const [servers, machines] = [
    pools.flatMap(({ hosts }) => hosts),
    pools.flatMap(({ workloads }) => workloads),
  ];
  const platforms = platformCostsOf({ ...design, pools }, money);
  const cores = isRenewed
    ? `The servers of the story are too small to buy today, so these have ${coresOf(servers[0])} cores each.`
    : `The processors have ${formatQuantity(sumOf(servers, coresOf), 'core')} in all; Microsoft charges for at least ${PACK_CORES} a server, VMware for ${MIN_VMWARE_CORES}.`;
  const rows = SHOWN.map(([label, vendor, scope]) => {
    const amount = platforms.find(({ name }) => name === label)!.licenses;
    return {
      label,
      detail: `${scope}; ${formatQuantity(sumOf(servers, BILLED_CORES[vendor]), 'core')} billed`,
      cells: [{ value: amountText(amount, money.currency), amount, tone: 'load' as const }],
    };
  });
  const [hyperV, vmware] = rows.map(({ cells }) => cells[0].value);
  return {
    finding: `Like for like: Hyper-V ${hyperV}, VMware ${vmware}.`,
    board: {
      heading: `The choice in ${TODAY}: licenses for ${termText({ years: money.termYears })}, on ${formatQuantity(servers.length, isRenewed ? 'new server' : 'server')} with ${formatQuantity(machines.length, 'virtual machine')}`,
      rows,
      note: `US list prices of ${TODAY}. Each includes the licenses for Windows inside the virtual machines. ${cores} VMware’s prices are unsure by a third or more. The work of changing over is left out.`,
    },
  };
};
