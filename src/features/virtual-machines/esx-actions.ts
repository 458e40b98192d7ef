/** Why entries in the menu of a virtual machine are disabled on ESX. */
import type { ActionName } from '../../domain/actions.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { esxRefusal } from '../../domain/vmware/limits.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { refusalText } from '../../domain/refusals.ts';
import { reasonAndNext } from '../../domain/refusals/refusal-info.ts';

/** Why the console does not offer an action for a virtual machine of ESX; undefined if it does, or on Hyper-V. */
export const esxObstacle = (
  action: ActionName,
  { name, esx, lastHost }: Vm,
  { hosts }: Tables,
): string | undefined => {
  const refusal = esx && esxRefusal(action, 'vm', { kind: 'vm', name, host: hosts.get(lastHost) });
  return refusal ? reasonAndNext(refusalText(refusal)) : undefined;
};
