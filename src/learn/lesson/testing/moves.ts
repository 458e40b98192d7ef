/** Shorthands for the actions, conditions and changes that lesson claims often use. */
import type { FaultKind } from '../../../simulation/domain/faults.ts';
import type { LessonAction } from '../../model/lesson.ts';
import type { Condition } from '../../../simulation/domain/replay/condition.ts';
import type { NamedFaultFields } from '../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { Change } from './datacenters.ts';

/** Longer than any failover. */
export const LATER = 10 * MINUTE;

export const fault = (kind: FaultKind, fields: NamedFaultFields): LessonAction => ({
  do: 'injectFault',
  fault: kind,
  ...fields,
});

export const UP: Condition = { cluster: 'HVCLUSTER01', up: true };
export const DOWN: Condition = { cluster: 'HVCLUSTER01', up: false };
export const ALL_AVAILABLE: Condition = { all: true, unavailable: 0 };
export const NOBODY_NOTICED: Condition = { all: true, unavailable: 0, downtime: '<=0s' };

export const withoutWitness: Change = ({ clusters }) =>
  Object.assign(clusters![0], { quorumModel: 'NM', witness: undefined });

export const withVm =
  (name: string, fields: object): Change =>
  ({ vms }) =>
    Object.assign(
      vms!.find((vm) => vm.name === name)!,
      fields,
    );

/** Adds a copy of the first host to the cluster. */
export const withNode =
  (name: string): Change =>
  ({ hosts, clusters }) => {
    hosts.push({ ...hosts[0], name });
    clusters![0].nodes.push(name);
  };
