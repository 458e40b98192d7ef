/** Warnings about a host, which stand beside its state: maintenance, paths and links. */
import { formatQuantity } from '../../../../lib/format/format.ts';
import { networkPhrase } from '../../clusters/network-phrase.ts';
import { UPDATE_STAGES } from '../../hosts/update-stages.ts';
import type { ShownUpdateStage } from '../../hosts/updates.ts';
import type { HostId, NetworkId, VmId } from '../../ids.ts';
import { withDetail } from '../predicate.ts';
import { namesOf, verbsFor } from '../wording.ts';
import type { WarningRows } from './row.ts';

export type HostFinding =
  /** `away`: the node is not a working member anyway. `draining`: its evacuation is running. */
  | { kind: 'paused'; host: HostId; now?: 'away' | 'draining' }
  /** The node is paused, and `vms` did not leave it. */
  /** `errors`: why its migrations failed at the time, which need not be what is wrong now. */
  | { kind: 'drainFailed'; host: HostId; vms: VmId[]; errors: string[] }
  | { kind: 'maintenance'; host: HostId; isStarting: boolean }
  | { kind: 'updating'; host: HostId; stage: ShownUpdateStage }
  | { kind: 'storagePaths'; host: HostId; up: number; of: number }
  | { kind: 'noLink'; network: NetworkId; hosts: HostId[] };

const errorsText = (errors: readonly string[]): string => {
  const quoted = errors.slice(0, 2).map((error) => `"${error}"`);
  const noun = ['', 'the error', 'the errors'][errors.length] ?? 'errors such as';
  return noun && ` with ${noun} ${quoted.join(' and ')}`;
};

export const HOST_WARNINGS: WarningRows<HostFinding> = {
  paused: {
    phrase: ({ now }) =>
      now
        ? ['note', now === 'away' ? 'will still be paused when it is back' : 'is paused and being evacuated']
        : [
            'note',
            { ...withDetail('is paused', 'no virtual machine can move to it'), ofSeveral: 'are paused' },
          ],
    inDrill: 'shown',
    topic: 'pause',
  },
  drainFailed: {
    phrase: ({ errors, vms }, textContext) => [
      'warning',
      {
        ...withDetail(
          'is paused, but was not emptied',
          `the evacuation failed${errorsText(errors)}, and could not move ${namesOf(vms, textContext)}`,
        ),
        ofSeveral: 'are paused, but were not emptied',
      },
    ],
    inDrill: 'shown',
    topic: 'pause',
    alsoMarks: ({ vms }) => vms,
  },
  maintenance: {
    phrase: ({ isStarting }) => [
      'note',
      isStarting ? 'is entering maintenance mode' : 'is in maintenance mode',
    ],
    inDrill: 'shown',
    topic: 'maintenance',
  },
  updating: { phrase: ({ stage }) => ['note', UPDATE_STAGES[stage].text], inDrill: 'shown', topic: 'update' },
  storagePaths: {
    phrase: ({ up, of }) =>
      up === 0
        ? ['serious', 'has no working storage path']
        : ['warning', `has lost ${of - up} of ${formatQuantity(of, 'storage path')}`],
    inDrill: 'hidden',
    topic: 'paths',
    obvious: ['storagePathLoss', 'hostStorageLoss'],
  },
  noLink: {
    phrase: ({ hosts, network }, { nameOf }) => [
      'warning',
      `${verbsFor(hosts.length, {}).has} an adapter without a link on ${networkPhrase(nameOf(network))}`,
    ],
    inDrill: 'hidden',
    obvious: ['nicFailure'],
  },
};
