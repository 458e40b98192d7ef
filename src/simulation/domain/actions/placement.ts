/** The actions that decide where virtual machines run: the settings of placement and of balancing, and PRO tips. */
import {
  CLUSTER_RESERVE_AMOUNTS,
  GOAL_NAMES,
  RESERVE_AMOUNTS,
  WEIGHT_AMOUNTS,
  type Amounts,
} from '../load/placement.ts';
import { AUTOMATION_LABELS, TIP_NAMES } from '../load/pro.ts';
import { allOptional, id, labeled, mapValues, whole, type Actions } from './field.ts';
import { CLUSTER_ROLE_SETTINGS } from './roles.ts';

const amount = ([title, min, max]: Amounts<string>[string]) => whole([min, max], { title });

export const PLACEMENT_SETTINGS = {
  goal: labeled(GOAL_NAMES, {
    title: 'Placement goal',
    description:
      'Load balancing prefers the host with the least load; resource maximization fills one host before the next',
  }),
  ...mapValues(WEIGHT_AMOUNTS, amount),
};

export const HOST_RESERVES = mapValues(RESERVE_AMOUNTS, amount);

/** The fields that select a tip. The first open tip that matches is used. */
const TIP = {
  tip: labeled(TIP_NAMES, { description: 'The kind of the tip', orNull: 'any' }),
  vm: id('vm', { description: 'The virtual machine that is its source', orNull: 'any' }),
  host: id('host', { description: 'The host that is its source', orNull: 'any' }),
  array: id('array', { description: 'The array that is its source', orNull: 'any' }),
};

export const PLACEMENT_ACTIONS = {
  configurePlacement: {
    on: null,
    path: 'placement/settings',
    summary: 'Placement settings: the goal of host ratings, and the importance of each resource from 0 to 10',
    tag: 'Hosts',
    ifMatch: 'the placement settings',
    present: 'placementSettings',
    fields: allOptional(PLACEMENT_SETTINGS),
  },
  configureHostReserves: {
    on: 'host',
    path: 'reserves',
    summary: 'Host reserves: what placement leaves free on the host. A failover ignores these reserves',
    ifMatch: 'the host reserves',
    present: 'hostReserves',
    fields: allOptional(HOST_RESERVES),
  },
  configureClusterReserve: {
    on: 'cluster',
    path: 'reserve',
    summary:
      'Cluster reserve: the number of node failures after which all virtual machines must still find memory',
    ifMatch: 'the cluster reserve',
    present: 'clusterReserve',
    fields: { nodes: { ...amount(CLUSTER_RESERVE_AMOUNTS.nodes), inFile: { defaultValue: 1 } } },
  },
  configureRoles: {
    on: 'cluster',
    path: 'role-settings',
    summary: 'Migration and balancing settings: how a cluster of 2012 R2 or later moves and starts its roles',
    ifMatch: 'the settings',
    present: 'roleSettings',
    fields: CLUSTER_ROLE_SETTINGS,
  },
  implementTip: {
    on: null,
    path: 'pro-tips/implement',
    summary: 'Implement PRO tip: VMM does what the first open tip that matches recommends',
    tag: 'PRO tips',
    fields: TIP,
  },
  dismissTip: {
    on: null,
    path: 'pro-tips/dismiss',
    summary:
      'Dismiss PRO tip: the first open tip that matches is hidden for a day, or until its source changes',
    tag: 'PRO tips',
    fields: TIP,
  },
  configurePro: {
    on: 'cluster',
    path: 'pro',
    summary: 'PRO settings: which PRO tips of a cluster are implemented automatically',
    tag: 'PRO tips',
    ifMatch: 'the PRO settings',
    present: 'proSettings',
    fields: {
      automatic: labeled(AUTOMATION_LABELS, {
        title: 'Implement automatically',
        description: 'Critical tips migrate a virtual machine. Warnings may also restart one',
        inFile: { defaultValue: 'critical' },
      }),
    },
  },
} as const satisfies Actions;

export type PlacementJob = 'configurePlacement' | 'configureHostReserves' | 'configureClusterReserve';
