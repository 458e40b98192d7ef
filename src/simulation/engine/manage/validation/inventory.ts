/** The category Inventory: lists that never fail, but show where nodes differ. */
import { OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import { editionIn } from '../../../domain/versions/limits.ts';
import { fabricText } from '../../../domain/storage/fabric-names.ts';
import { pathsOf } from '../../../domain/storage/fabrics.ts';
import { counted } from '../../../domain/text/listed.ts';
import {
  listedNames,
  osOf,
  checkResult,
  type Host,
  type ValidationCheck,
  type ValidationChecks,
  type ValidationContext,
} from './context.ts';

/** Makes a test that returns one value if all nodes have the same, or else the value of each node. */
export const listingTest =
  (what: (host: Host, context: ValidationContext) => string): ValidationCheck =>
  (context) => {
    const same = [...Map.groupBy(context.hosts, (host) => what(host, context))];
    if (same.length === 1) return checkResult(`All nodes: ${same[0][0]}.`);
    return checkResult(
      `The nodes differ. ${same.map(([value, hosts]) => `${listedNames(hosts)}: ${value}.`).join(' ')}`,
    );
  };

export const inventory: ValidationChecks<'Inventory'> = {
  'List Host Bus Adapters': listingTest((host) => {
    const { up, of } = pathsOf(host);
    return `${fabricText(host.fabric, of)}, ${counted(of, 'path')}${up < of ? `, ${up} working` : ''}`;
  }),
  'List Memory Information': listingTest(({ ramMB }) =>
    ramMB % 1_024 === 0 ? `${ramMB / 1_024} GB` : `${ramMB} MB`,
  ),
  'List Operating System Information': listingTest(
    (host, context) =>
      `${OS_NAMES[osOf(host, context)]} ${host.otherOs ? host.edition : editionIn(host.edition, osOf(host, context))}, ${host.install === 'Core' ? 'Server Core' : 'full'} installation`,
  ),
  'List Software Updates': listingTest(({ otherUpdates, processorUpdate, updateLevel }) =>
    [
      otherUpdates ? 'updates that are missing on other nodes' : 'standard updates',
      ...(updateLevel > 0 ? [`${counted(updateLevel, 'update')} from WSUS`] : []),
      ...(processorUpdate ? ['the update for six-core processors'] : []),
    ].join(', '),
  ),
  'List System Information': listingTest(
    ({ model, cpu, logicalCpus }) =>
      `${model}, ${cpu.vendor} ${cpu.family}, ${logicalCpus} logical processors`,
  ),
};
