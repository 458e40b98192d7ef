/** Describes an action of the journal in the user's terms. */
import { actionOf, isAction } from '../../domain/actions.ts';
import { repairText } from '../../domain/diagnosis/plan-text.ts';
import { FAULT_CATALOGUE, type Fault } from '../../domain/faults.ts';
import type { AnyId, FaultId } from '../../domain/ids.ts';
import { faultSubject, type NameOf } from '../../domain/outages/event-text.ts';
import type { JournalEntry } from '../../protocol/commands.ts';

const SUBJECTS = ['vm', 'host', 'group', 'resource', 'guestCluster', 'cluster', 'lun', 'array'];
/** Labels for the commands whose names do not read well. */
const VERBS: Partial<Record<JournalEntry['name'], string>> = {
  configureMoney: 'Change cost figures',
  setTargets: 'Change targets',
  setProposal: 'Change proposal',
  setRunbook: 'Change runbook',
  offlineGroup: 'Take offline',
  onlineGroup: 'Bring online',
  rebalanceLuns: 'Rebalance LUNs',
  saveVm: 'Save state',
};

/** Looks up a fault that was active, because the action that heals it has only its id. */
export type FaultOf = (id: FaultId) => Fault | undefined;

/**
 * Returns the name of the action's object. Without one, it names the object that is created, or else the first that is
 * mentioned.
 */
const subjectOf = ({ name, args }: JournalEntry, nameOf: NameOf): string | undefined => {
  const fields = args as Partial<Record<string, unknown>>;
  const action = isAction(name) ? actionOf(name) : undefined;
  if (!action?.on && typeof fields.name === 'string' && fields.name) return fields.name;
  // A field of the same name can be an amount, such as the price of an array.
  const id = [action?.on ?? '', ...SUBJECTS]
    .map((field) => fields[field])
    .find((it) => typeof it === 'string');
  return id && nameOf(id as AnyId);
};

/** Returns a text such as `Quick migrate: VM-SQL01` or `Restore power to HVNODE02`. */
export const journalEntryText = (entry: JournalEntry, nameOf: NameOf, faultOf?: FaultOf): string => {
  if (entry.name === 'healFault') {
    const healed = faultOf?.(entry.args.fault);
    return healed ? repairText(healed, { nameOf }) : 'Heal a fault';
  }
  if (entry.name === 'injectFault')
    return `${FAULT_CATALOGUE[entry.args.fault.kind].label}: ${faultSubject(entry.args.fault, nameOf)}`;
  const words = entry.name.replace(/Vm$/, '').replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const verb = VERBS[entry.name] ?? words[0].toUpperCase() + words.slice(1).replace(/\blun\b/, 'LUN');
  const subject = subjectOf(entry, nameOf);
  return subject ? `${verb}: ${subject}` : verb;
};
