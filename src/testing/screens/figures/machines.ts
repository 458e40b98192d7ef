/** The expected figures of a virtual machine, and of the dialogs that act on it. */
import { isServing, vmHost } from '../../../simulation/domain/machines/vm-status.ts';
import { priceText } from '../../../simulation/domain/forecasts/move-price.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import { formatDuration, formatMB, formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { allIn } from '../clicks.ts';
import { range, type ScreenContext, type Screen } from './statement.ts';

const address = ({ vm }: ScreenContext) => `#/virtual-machines?selected=${vm}`;

const tenths = (ms: number) => (ms < 59_950 ? `${(ms / 1_000).toFixed(1)} s` : formatDuration(ms));
const orNone = (ms: number | null) => (ms === null ? '–' : ms === 0 ? 'None' : formatDuration(ms));

/** Returns the text beside the options that a dialog has preselected. */
const proposed = (): string =>
  allIn(document, '[role=dialog] input:checked')
    .map((input) => (input.closest('tr') ?? input.closest('label'))?.textContent)
    .join();

const replicaFailover = (kind: 'planned' | 'test', label: string): Screen => ({
  address,
  clicks: ['Replication', label],
  says: ({ ask, vm, name, clock }) => ({
    rows: ask('replicaForecast', { vms: [vm], kind, point: 0, turnOff: 'paused' }).machines.map(
      ({ pointAt, workLostMs, downtimeMs }) =>
        pointAt !== null && `${name(vm)}|${clock(pointAt)}|${orNone(workLostMs)}|${orNone(downtimeMs)}|`,
    ),
  }),
});

export const MACHINE_SCREENS: Record<string, Screen> = {
  'Virtual Machines': {
    address,
    says: ({ ask, vm, name, world }) => {
      const { outages } = ask('outages', { vm, since: world.now - HOUR + 1 });
      const { outages: all } = ask('outages', { vm });
      const isOver =
        outages.length > 0 && outages.every(({ to }) => to !== null) && world.vms[vm].migration === null;
      return {
        downtime: isOver && `${name(vm)}|*|${formatDuration(sumOf(all, ({ ms }) => ms))}|`,
        'last outage': isOver && `${formatDuration(outages[0].ms)} down`,
        cause: isOver && !outages[0].planned && outages[0].cause,
      };
    },
  },
  'If its host fails': {
    address,
    clicks: ['Properties'],
    says: ({ ask, vm, name, world }) => {
      const { phase } = world.vms[vm];
      if (!isServing(world.vms[vm])) return {};
      const { outcome, to, downtime } = ask('restartForecast', { host: vmHost(phase)! })!.find(
        (one) => one.vm === vm,
      )!;
      const isWide = downtime && downtime.mostMs - downtime.leastMs >= 2_000;
      return {
        time:
          downtime &&
          `restarts on ${to ? name(to) : 'another *'}. It is available again in ${isWide ? range(downtime) : formatDuration(downtime.ms)}.`,
        'stays down': outcome === 'staysDown' && `${name(vm)} goes down and stays down`,
      };
    },
  },
  Migrate: {
    address,
    clicks: ['Migrate…'],
    says: ({ ask, vm, name }) => {
      const way = /Live/.test(proposed()) ? 'live' : 'quick';
      const all = (ask('migrationTargets', { vm }) ?? [])
        .filter((target) => (way === 'live' ? target.live : target).refusal === null)
        .map(({ host: to }) => ask('migrationForecast', { way, moves: [{ vm, to }] }).machines)
        .flatMap(([one, ...along]) =>
          one.downtime && along.length === 0 ? { ...one, downtime: one.downtime } : [],
        );
      const chosen = all.find(({ to }) => proposed().includes(name(to)));
      const price =
        chosen && ask('migrationForecast', { way, moves: [{ vm, to: chosen.to }], isPriced: true }).price;
      return {
        rows: all.map(({ to, downtime }) => `${name(to)}*|${tenths(downtime.ms)}|`),
        downtime: chosen && `${name(vm)} will be unavailable for ${range(chosen.downtime, tenths)}.`,
        cost: price && priceText(price),
        steps:
          way === 'quick' &&
          chosen?.parts &&
          `Save memory ${formatDuration(chosen.parts.saveMs)}*Restore memory ${formatDuration(chosen.parts.restoreMs)}`,
      };
    },
  },
  'Move here': {
    address: ({ vm }) => `#/overview?selected=${vm}`,
    says: ({ ask, vm }) => ({
      downtime: (ask('migrationTargets', { vm }) ?? [])
        .filter(({ host }) => document.querySelector(`[data-move="${host}"] span`))
        .map(({ host: to, live }) => {
          const way = live.refusal === null ? 'live' : 'quick';
          const [{ downtime }] = ask('migrationForecast', { way, moves: [{ vm, to }] }).machines;
          return downtime && `Move here*${formatDuration(downtime.ms)}`;
        }),
    }),
  },
  Delete: {
    address: ({ world }) => `#/virtual-machines?selected=${Object.keys(world.vms).at(-1)}`,
    clicks: ['More actions', 'Delete…'],
    says: ({ ask, name, world }) => {
      const { disks, luns } = ask('deletion', { vms: [Object.values(world.vms).at(-1)!.id] })!;
      return {
        count: disks.length > 0 && `deleted permanently, with ${formatQuantity(disks.length, 'disk')}`,
        disks: disks.map((disk) => `${disk.name}|${name(disk.lun)}|${formatMB(disk.usedMB)}|`),
        luns: luns.map((lun) => `${lun.name}|${formatMB(lun.sizeMB)}|`),
      };
    },
  },
  Why: {
    address,
    clicks: ['Why'],
    says: ({ ask, vm, clock }) => {
      const { outage } = ask('why', { vm })!;
      if (!outage) return {};
      const { items } = ask('serviceOutages', { vm, from: outage.from, to: outage.to ?? undefined });
      const others = ask('outages', { vm }).outages.filter(
        ({ from, to }) => from !== outage.from && to !== null,
      );
      return {
        length: outage.to !== null && formatDuration(outage.to - outage.from),
        noticed: items.map(({ name, notice }) => `${name}: *. ${notice}`),
        others:
          others.length <= 3 &&
          others.map(
            ({ from, ms, planned }) =>
              `${clock(from)}${formatDuration(ms)}${planned ? 'Planned' : 'Unplanned'}`,
          ),
      };
    },
  },
  Replication: {
    address,
    clicks: ['Replication'],
    says: ({ ask, vm, clock }) => {
      const report = ask('replica', { vm });
      if (report?.mode !== 'Primary') return {};
      const { summary, lastCopyAt, pendingMB, points } = report;
      return {
        summary,
        'last copy': lastCopyAt !== null && `Last copy|${clock(lastCopyAt)}|`,
        pending: `Not yet sent|${formatMB(Math.round((pendingMB * 1e6) / 2 ** 20))}|`,
        points:
          points.length > 1 &&
          `Recovery points|${points.length}, back to ${clock(Math.min(...points.map(({ at }) => at)))}|`,
      };
    },
  },
  'Planned failover': replicaFailover('planned', 'Planned failover…'),
  'Test failover': replicaFailover('test', 'Test failover…'),
};
