/** A fix in a few words, for a heading and a button. `fixCandidateText` has the long form. */
import { formatCount } from '../../../lib/format/format.ts';
import type { Change, ChangeKind } from '../../../simulation/domain/replay/changes.ts';
import { listed, capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import type { BrokenPart } from './analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { fixCandidateText } from './risk-text.ts';
import { spelled } from './wording.ts';

/** `name` follows "With" or "Fix:". `button` defaults to `heading`. `text`: what else the fix requires. */
type LabelsInput = { name: string; heading: string; button?: string; text?: string };
export type FixLabels = Required<LabelsInput>;

const adding = (thing: string): LabelsInput => ({
  name: `a ${thing}`,
  heading: `Add a ${thing}`,
  button: `Add the ${thing}`,
});
const more = (name: string): LabelsInput => ({ name, heading: `Add ${name}` });
const DOUBLED: LabelsInput = {
  name: 'twice the memory',
  heading: 'Double the memory of each host',
  button: 'Double the memory',
};

const LABELS: Partial<Record<ChangeKind, LabelsInput>> = {
  secondSwitch: { ...adding('second switch'), text: 'Each host gets another adapter.' },
  secondPath: adding('second path'),
  secondController: adding('second controller'),
  secondNetwork: adding('cluster network'),
  secondDomainController: adding('domain controller'),
  replicaSite: adding('replica site'),
  standbyHost: adding('standby host'),
  frequentReplicas: { name: 'replication every 30 s', heading: 'Replicate every 30 s' },
  continuousCopy: { name: 'continuous replication', heading: 'Replicate continuously' },
  synchronousCopy: { name: 'synchronous replication', heading: 'Replicate synchronously' },
  teamedAdapters: adding('second adapter'),
  witness: { ...adding('witness'), text: 'A file share gets a vote.' },
  outsideWitness: {
    name: 'an outside witness',
    heading: 'Move the witness outside the sites',
    button: 'Move the witness',
  },
  nodeVotes: { name: 'votes for the nodes', heading: 'Give the nodes votes' },
  quarterMoreMemory: more('25 % more memory'),
  halfMoreMemory: more('50 % more memory'),
  moreMemory: DOUBLED,
  moreEsxMemory: DOUBLED,
  highlyAvailable: { name: 'high availability', heading: 'Turn on high availability' },
  allOwners: { name: 'all nodes as owners', heading: 'Allow all nodes as owners' },
  autoStart: { name: 'automatic start', heading: 'Turn on automatic start' },
  processorCompatibility: { name: 'processor compatibility', heading: 'Turn on processor compatibility' },
  shorterIsolation: { name: 'a shorter wait', heading: 'Shorten the wait for a lost node' },
  newestVersion: { name: 'Windows Server 2025', heading: 'Move to Windows Server 2025' },
  sameProcessors: { name: 'equal processors', heading: 'Use equal processors' },
};

const ORDINALS = ['second', 'third', 'fourth', 'fifth', 'sixth', 'seventh'];

const ofChanges = (alike: readonly Change[], hosts: number): LabelsInput | undefined => {
  const [{ kind }] = alike;
  if (kind !== 'oneMoreNode') return LABELS[kind];
  if (alike.length > 1) return more(`${spelled(alike.length)} more hosts`);
  return hosts > 0 && hosts <= ORDINALS.length
    ? adding(`${ORDINALS[hosts - 1]} host`)
    : more('one more host');
};

const ofRepairs = (broken: readonly BrokenPart[]): LabelsInput => {
  if (broken.length === 0) return { name: 'repairs', heading: 'Repair what is broken' };
  if (broken.every(({ state }) => state === 'catching up'))
    return {
      name: 'a healthy pool',
      heading: 'Wait for the storage pool',
      button: 'Skip the wait',
      text: 'It is catching up, and needs no change.',
    };
  const [{ name, isFault }] = broken;
  if (broken.length > 1)
    return { name: `${spelled(broken.length)} repairs`, heading: `Make ${spelled(broken.length)} repairs` };
  return isFault
    ? { name: `${name} repaired`, heading: `Repair ${name}`, text: '' }
    : { name: `${name} in service`, heading: `Put ${name} back into service`, text: '' };
};

/** `hosts`: how many the cluster has. `broken`: the broken parts that the analysis found. */
export const fixLabels = (
  candidate: FixCandidate,
  hosts: number,
  broken: readonly BrokenPart[] = [],
): FixLabels => {
  const { repairs, changes, fixes = [] } = candidate;
  const kinds = [...Map.groupBy(changes, ({ kind }) => kind).values()];
  const count = kinds.length + fixes.length + Number(repairs);
  const known = count === 1 && kinds.length === 1 && ofChanges(kinds[0], hosts);
  if (known) return { button: known.heading, text: '', ...known };
  const names = kinds.flatMap((alike) => ofChanges(alike, hosts)?.name ?? []);
  const text =
    names.length === count && count > 1
      ? `${capitalizeFirst(listed(names))}.`
      : `With ${fixCandidateText(candidate, broken.length > 0 ? listed(broken.map(({ name }) => name)) : undefined)}.`;
  const [fix] = fixes;
  const labels: LabelsInput =
    count > 1
      ? {
          name: `${spelled(count)} changes`,
          heading: `Make ${spelled(count)} changes`,
          button: count === 2 ? 'Apply both' : 'Apply these changes',
        }
      : repairs
        ? ofRepairs(broken)
        : fix?.kind === 'memory'
          ? { name: `${formatCount(fix.gigabytes)} GB in each host`, heading: 'Add memory' }
          : { name: 'a corrected setup', heading: 'Correct the setup', button: 'Apply this change' };
  return { button: labels.heading, text, ...labels };
};
