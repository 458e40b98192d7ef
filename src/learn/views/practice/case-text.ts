/** The texts that describe a case of the quorum practice. */
import { OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { PracticeCase, PracticeStep, PracticeOutcome, PracticeWitness } from '../../model/practice.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';

const WITNESSES: Record<PracticeWitness, string> = {
  none: 'no witness',
  disk: 'a witness disk',
  share: 'a file share witness',
  cloud: 'a cloud witness',
};

export const practiceAnswerText = ({ steps }: PracticeCase, outcome: PracticeOutcome): string => {
  const isSplit = steps.at(-1)!.kind === 'split';
  return {
    runs: isSplit ? 'One side keeps quorum.' : 'It keeps quorum.',
    stops: isSplit ? 'Both sides lose quorum.' : 'It loses quorum.',
    depends: 'That depends on which nodes are hit.',
  }[outcome];
};

export const clusterText = ({ os, nodes, witness }: PracticeCase): string =>
  `A cluster with ${OS_NAMES[os]} has ${nodes} nodes and ${WITNESSES[witness]}.`;

/** Describes a step. Without `hosts`, the text does not name the affected nodes. */
export const practiceStepText = ({ kind, count }: PracticeStep, hosts?: readonly string[]): string => {
  const isOne = count === 1;
  const who = hosts ? listed(hosts, Infinity) : isOne ? 'One node' : `${count} nodes`;
  return {
    witness: 'The witness fails.',
    shutDown: `${who} is shut down cleanly.`,
    powerLoss: isOne ? `${who} loses power.` : `${who} lose power at the same moment.`,
    split: `The network splits, and separates ${hosts ? who : who.toLowerCase()} from the others.`,
  }[kind];
};

/** Explains the quorum rules that decide this case. */
export const quorumRuleText = ({ os, steps }: PracticeCase): string => {
  const has = (kind: PracticeStep['kind']) => steps.some((step) => step.kind === kind);
  if (!can(os, 'dynamicQuorum'))
    return `More than half of the votes must be left. In ${OS_NAMES[os]} the total never changes: whatever has failed or is off still counts in it.`;
  return sentences(
    'More than half of the votes must be left.',
    'The total is odd: with an even number of nodes, a working witness votes, or else one node does not.',
    steps.length > 1 &&
      'After each loss that it survives, the cluster counts again, so the last count decides.',
    has('shutDown') && 'A node that shuts down hands its vote over first.',
  );
};
