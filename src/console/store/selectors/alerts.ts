/**
 * The worst diagnosis warning for each object, shown in its row, its Summary and the tree. A drill redacts the
 * diagnosis before it reaches the window, so an alert gives nothing away.
 */
import { warningLine } from '../../../simulation/domain/diagnosis/warning-text.ts';
import type { Severity } from '../../../simulation/domain/diagnosis/warning-kinds/row.ts';
import { objectOf, warningRowOf, type Warning } from '../../../simulation/domain/diagnosis/warnings.ts';
import { capitalized } from '../../../simulation/domain/diagnosis/wording.ts';
import type { AnyId } from '../../../simulation/domain/ids.ts';
import { momentText } from '../clock.ts';
import type { DatacenterState } from '../datacenter-store.ts';
import { nameOfIn } from '../name-of.ts';
import { useDerived } from './rows.ts';
import { stableValue } from '../memo/stable-rows.ts';
import { copiedLuns } from '../../../simulation/domain/diagnosis/warning-kinds/storage.ts';

export type Alert = { status: 'error' | 'warning' | 'info'; text: string };
export type Alerts = Readonly<Partial<Record<string, Alert>>>;

const STATUSES: Record<Severity, Alert['status']> = { serious: 'error', warning: 'warning', note: 'info' };

/** Any other status marks something unusual, and weighs as much as a note. */
const WEIGHTS: Partial<Record<string, number>> = { ok: 0, running: 0, warning: 2, error: 3 };
const weightOf = (status = 'ok'): number => WEIGHTS[status] ?? 1;

/** Returns the alert unless the status that is already shown is as alarming. */
export const alertIfWorse = (shown: string | undefined, alert: Alert | undefined): Alert | undefined =>
  alert && weightOf(alert.status) > weightOf(shown) ? alert : undefined;

const subjectsOf = (it: Warning): readonly AnyId[] => {
  if (it.kind === 'replica') return it.vms;
  return 'luns' in it ? it.luns : it.kind === 'noLink' ? it.hosts : [objectOf(it)];
};

export const alertsIn = (state: DatacenterState): Alerts => {
  const alerts: Partial<Record<string, Alert>> = {};
  const raise = (ids: readonly (AnyId | undefined)[], alert: Alert) => {
    for (const id of ids) if (id && alertIfWorse(alerts[id]?.status, alert)) alerts[id] = alert;
  };
  const described = state.diagnosis.warnings.map((warning) => {
    const { severity, name, text } = warningLine(warning, {
      nameOf: nameOfIn(state.tables),
      get now() {
        return state.at;
      },
      clock: (time) => momentText(state.datacenter!.startsAt, time, state.at),
    });
    return { warning, alert: { status: STATUSES[severity], text: capitalized(`${name} ${text}`) } };
  });
  for (const { warning, alert } of described) raise(subjectsOf(warning), alert);
  // Red means down, so related objects get at most a warning.
  for (const { warning, alert } of described)
    raise(
      warningRowOf(warning).alsoMarks?.(warning, state.tables) ?? [],
      alert.status === 'error' ? { ...alert, status: 'warning' } : alert,
    );
  // A copy that falls behind can still be used, so only the array reports it.
  for (const { id, name, replication } of state.tables.arrays.values())
    if (replication?.interrupted)
      raise([id, ...copiedLuns(id, state.tables)], {
        status: 'warning',
        text: `${name} cannot replicate to ${nameOfIn(state.tables)(replication.to)}`,
      });
  return alerts;
};

const stableAlerts = stableValue(alertsIn);

export const useAlerts = (): Alerts => useDerived(stableAlerts);

/** `shown`: the status that the caller already shows of the object. */
export const useAlert = (id: string | undefined, shown?: string): Alert | undefined =>
  useDerived((store) => alertIfWorse(shown, stableAlerts(store)[id ?? '']));
