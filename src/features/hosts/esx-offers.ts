/** The reasons that replace those of a Hyper-V host in the menu of an ESX host. */
import type { ActionName } from '../../domain/actions.ts';
import { refusalText, type Refusal } from '../../domain/refusals.ts';
import { esxRefusal } from '../../domain/vmware/limits.ts';
import type { HostRow } from '../../store/host-rows.ts';

const noCredentials = ({ name: host, esx, power }: HostRow): Refusal | null => {
  const because = esx!.credentials ? 'has-credentials' : power === 'on' ? null : 'host-not-on';
  return because && { ok: false, because, field: 'host', facts: { host, state: power } };
};

export const esxOffers = (host: HostRow, readOnly: string | undefined) => {
  const reasonOf = (refusal: Refusal | null) =>
    readOnly ?? (refusal ? refusalText(refusal).reason : undefined);
  const of = (action: ActionName) =>
    reasonOf(esxRefusal(action, 'host', { kind: 'host', name: host.name, host }));
  return {
    credentials: reasonOf(noCredentials(host)),
    evacuate: of('evacuateNode'),
    bringBack: readOnly ?? 'Use VMotion to move virtual machines back to an ESX host.',
    maintain: of('startMaintenanceMode'),
    plan: of('changePowerPlan'),
    evict: of('evictNode'),
    force: of('forceQuorum'),
    adapter: of('addHostAdapter'),
  };
};
