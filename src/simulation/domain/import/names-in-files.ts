/** The names that an import read. A script for a real server may use no other, because it could select the wrong object. */
import type { Scenario } from '../scenario.ts';
import { ASSESSED } from './real-names.ts';

/** `groups`: the virtual machines whose clustered role is listed under the name of the machine. */
export type NamesInFiles = Record<'clusters' | 'hosts' | 'vms' | 'groups' | 'networks', string[]>;

export const NO_NAMES: NamesInFiles = { clusters: [], hosts: [], vms: [], groups: [], networks: [] };

type Origin = Partial<Pick<Scenario, 'name' | 'assumptions' | 'evidence' | 'namesInFiles'>>;

/**
 * Returns the names that were read, or undefined for a datacenter that was not made from an inventory. An import that
 * does not list them has none.
 */
export const namesInFilesOf = (datacenter: Origin): NamesInFiles | undefined => {
  const { name = '', assumptions, evidence, namesInFiles } = datacenter;
  const isFromFiles = (assumptions ?? evidence) !== undefined || ASSESSED.test(name);
  return namesInFiles ?? (isFromFiles ? NO_NAMES : undefined);
};
