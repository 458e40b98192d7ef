/** Rolling updates of a cluster. */
import type { FactInfo } from '../facts.ts';

export const updateFacts = {
  updatesApproved: {
    area: 'node',
    level: 'info',
    text: '{count|update was|updates were} approved for the nodes of {cluster}',
    rule: 'R-380',
  },
  updatesInstalling: {
    area: 'node',
    level: 'info',
    text: '{host} began to install {count|update|updates}',
    rule: 'R-381',
  },
  updatesInstalled: { area: 'node', level: 'info', text: '{host} has all approved updates', rule: 'R-381' },
  clusterUpdated: {
    area: 'node',
    level: 'info',
    text: 'all nodes of {cluster} were updated',
    rule: 'R-381',
  },
  updateStopped: {
    area: 'node',
    level: 'error',
    text: 'the update of {cluster} stopped: {reason}',
    rule: 'R-384',
  },
  nodeLeftPaused: {
    area: 'node',
    level: 'warning',
    text: '{host} did not finish its update, and stays paused until an administrator resumes it',
    rule: 'R-384',
  },
  updateFinishesRestart: {
    area: 'node',
    level: 'info',
    text: '{host} will be resumed after its restart, and no other node will be updated',
    rule: 'R-385',
  },
} as const satisfies Record<string, FactInfo>;
