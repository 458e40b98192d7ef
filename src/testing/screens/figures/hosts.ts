/** The expected figures of hosts and clusters, and of the dialogs that act on them. */
import { priceText } from '../../../simulation/domain/forecasts/move-price.ts';
import type { ActionForecast } from '../../../simulation/domain/forecasts/action-forecast.ts';
import { DEFAULT_UPDATE } from '../../../simulation/domain/hosts/updates.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { freeMemoryMB } from '../../../simulation/engine/hardware/free-memory.ts';
import { formatDuration, formatMB, formatQuantity } from '../../../lib/format/format.ts';
import { range, slowest, type ScreenContext, type Screen } from './statement.ts';

const ofHost = ({ host }: ScreenContext) => `#/hosts?selected=${host}`;
const ofCluster = ({ cluster }: ScreenContext) => `#/hosts?selected=${cluster}`;

const ofQuorum = ({ quorum }: ActionForecast) => ({
  'nodes left':
    quorum?.outcome === 'kept' && `keeps quorum*: ${formatQuantity(quorum.count!.nodes, 'node')} left`,
  votes:
    quorum?.outcome === 'kept' &&
    !quorum.count!.voter &&
    quorum.count!.votes < quorum.count!.total &&
    `left, ${quorum.count!.votes} of ${quorum.count!.total} votes, ${quorum.count!.need} needed`,
});

export const HOST_SCREENS: Record<string, Screen> = {
  Hosts: {
    address: ofHost,
    says: ({ world, ask, host, name }) => {
      const { restarts = [], quorum } = ask('actionForecast', { action: 'nodePowerLoss', host });
      const isSmooth =
        restarts.length > 1 &&
        restarts.every(({ outcome }) => outcome === 'restarts') &&
        quorum?.outcome === 'kept';
      const last = slowest(restarts);
      const hasForecast = world.hosts[host].power.kind === 'on' && !world.hosts[host].evacuation;
      return {
        rows: Object.values(world.hosts).map(
          ({ id, power, vms, shells }) =>
            power.kind === 'on' &&
            [...vms, ...shells].every((vm) => !world.vms[vm].dynamicMemory) &&
            `${name(id)}|*${formatMB(Math.max(0, freeMemoryMB({ world }, id)))} free|`,
        ),
        verdict: hasForecast && isSmooth && `All ${restarts.length} restart`,
        slowest: hasForecast && isSmooth && last && `${name(last.vm)}${formatDuration(last.downtime.ms)}`,
        stop: hasForecast && quorum?.outcome === 'lost' && 'The cluster would stop',
      };
    },
  },
  Kill: {
    address: ofHost,
    clicks: ['Kill (power loss)…'],
    says: ({ ask, host, name }) => {
      const forecast = ask('actionForecast', { action: 'nodePowerLoss', host });
      const { restarts = [], quorum } = forecast;
      const last = slowest(restarts);
      const isWide = last && last.downtime.mostMs - last.downtime.leastMs >= 2_000;
      const waitMs = Math.max(0, ...restarts.map((one) => one.waitMs ?? 0));
      return {
        ...ofQuorum(forecast),
        'quorum lost':
          quorum?.outcome === 'lost' &&
          quorum.count &&
          quorum.count.total > 1 &&
          `needs ${quorum.count.need} of ${quorum.count.total} votes`,
        count:
          restarts.length > 0 &&
          `${formatQuantity(restarts.length, 'virtual machine')} lose* all data in memory`,
        last:
          last &&
          `${name(last.vm)} will be * in ${isWide ? range(last.downtime) : `about ${formatDuration(last.downtime.ms)}`}.`,
        wait: waitMs > 0 && quorum && `the cluster waits *${formatDuration(waitMs)} for ${name(host)}`,
      };
    },
  },
  'Restart host': {
    address: ofHost,
    clicks: ['Power', 'Restart host…'],
    says: ({ ask, host, name }) => {
      const forecast = ask('actionForecast', { action: 'restartHost', host });
      const last = slowest(forecast.machines);
      return {
        ...ofQuorum(forecast),
        longest: last && `${name(last.vm)} will be unavailable *for about ${range(last.downtime)}`,
        rows: forecast.machines.map(
          ({ vm, to, downtime }) =>
            `${name(vm)}|*${to ? name(to) : ''}|${downtime ? formatDuration(downtime.ms) : ''}|`,
        ),
      };
    },
  },
  'Pause node': {
    address: ofHost,
    clicks: ['Pause node…'],
    says: ({ ask, host, world }) => {
      const cluster = world.hosts[host].cluster!;
      const [before, after] = [
        ask('memoryReserve', { cluster })!,
        ask('memoryReserve', { cluster, paused: host })!,
      ];
      return {
        memory: `will be ${formatMB(after.freeMB)} instead of ${formatMB(before.freeMB)}.`,
        'last node': after.up.length === 1 && `${after.up[0]} is the only node that is Up`,
      };
    },
  },
  'Evacuate node': {
    address: ofHost,
    clicks: ['Evacuate node…'],
    says: ({ ask, host, name, world }) => {
      const { items, failure, price } = ask('departures', { host, machines: 'move', isPriced: true })!;
      const moved = items.filter(
        ({ why, gapMs, vm }) => why === null && gapMs !== null && isServing(world.vms[vm]),
      );
      const last = moved.toSorted((a, b) => b.afterMs! - a.afterMs!).at(0);
      const ms = last?.afterMs ?? 0;
      return {
        rows: moved.map(
          ({ vm, how, to, ...times }) =>
            `${name(vm)}|${how === 'live' ? 'Live' : 'Quick'} migration to ${name(to!)}|*|${formatDuration(times.ms!)}|${formatDuration(times.gapMs!)}|`,
        ),
        price: price && moved.length === items.length && priceText(price),
        end:
          last &&
          !failure &&
          moved.length === items.length &&
          `after ${range({ ms, leastMs: ms, mostMs: ms, ...last.afterRange })}.`,
      };
    },
  },
  Cluster: {
    address: ofCluster,
    says: ({ ask, cluster }) => {
      const { freeMB, up, survives, breaks, isOverCommitted } = ask('memoryReserve', { cluster })!;
      const { free, slotMB, needed, checks } = ask('clusterSlots', { cluster })!;
      return {
        free: `Free memory|${formatMB(freeMB)} on nodes`,
        state: `Cluster reserve|${isOverCommitted ? 'Over-committed' : 'OK'}`,
        survives:
          up.length > 1 &&
          breaks &&
          survives > 0 &&
          `the loss of any ${['one node', 'two nodes', 'three nodes'][survives - 1]}.`,
        slots:
          up.length > 0 &&
          slotMB > 0 &&
          checks === null &&
          `: ${formatQuantity(free, 'free slot')} of ${formatMB(slotMB)}; the reserve needs more than ${needed}.`,
      };
    },
  },
  Updates: {
    address: ofCluster,
    clicks: ['Updates'],
    says: ({ ask, cluster, name, world }) => {
      const { nodes, updates } = ask('clusterUpdates', { cluster })!;
      const open = updates.filter(({ status }) => status !== 'Installed');
      if (world.clusters[cluster].updateRun) return {};
      return {
        open: open.length > 0 && `${formatQuantity(open.length, 'update')} to install.`,
        nodes: nodes.map(
          ({ host, level, needed }) =>
            `${name(host)}|${level}|${needed > 0 ? `Needs ${needed} update` : 'Up to date'}`,
        ),
        updates: updates
          .slice(-3)
          .map((one) => `${one.number}|${one.title}*|${one.needsRestart ? 'Yes' : 'No'}|${one.status}|`),
      };
    },
  },
  'Update cluster': {
    address: ofCluster,
    clicks: ['Update cluster…'],
    says: ({ ask, cluster, name }) => {
      const { ms, stops, moves, downtimeMs, machines, refusal } = ask('updateForecast', {
        cluster,
        ...DEFAULT_UPDATE,
      });
      if (refusal || ms === null) return {};
      return {
        sum:
          stops === null &&
          `after about ${formatDuration(ms)}, with ${formatQuantity(moves.length, 'move')} and ${formatDuration(downtimeMs)} of downtime`,
        rows: machines.map((one) => `${name(one.vm)}|${one.moves}|${formatDuration(one.downtimeMs)}|`),
      };
    },
  },
};
