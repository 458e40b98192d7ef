import { OS_KEYS, OS_YEARS, type ClusterOs } from '../versions/cluster-os.ts';
import { can, type Capability } from '../versions/versions.ts';

/** Where a test comes from: the validation wizard of Windows, or only this product. */
export const TEST_ORIGINS = ['Windows', 'Failover Lab'] as const;
export type TestOrigin = (typeof TEST_ORIGINS)[number];

/** The origin of a test, and the versions that it applies to: from the first with `needs` to the last without `unless`. */
export type TestScope = { origin: TestOrigin; needs?: Capability; unless?: Capability | undefined };

export const versionsOf = ({ needs, unless }: TestScope): ClusterOs[] =>
  OS_KEYS.filter((os) => (!needs || can(os, needs)) && !(unless && can(os, unless)));

/** `all versions`, `from 2016`, `to 2008 R2`, `2008 R2 to 2012 R2` or `2008`, as in the rules of the manual. */
export const versionsText = (versions: readonly ClusterOs[]): string => {
  const [first, last] = [versions[0], versions.at(-1)!];
  if (first === last) return OS_YEARS[first];
  if (last === OS_KEYS.at(-1)) return first === OS_KEYS[0] ? 'all versions' : `from ${OS_YEARS[first]}`;
  return `${first === OS_KEYS[0] ? '' : `${OS_YEARS[first]} `}to ${OS_YEARS[last]}`;
};

export type TestInfo = {
  /** Why the test matters; the report shows it next to the result. */
  why: string;
  scope: TestScope;
  /** Why the test does not apply to later versions. Their reports show this text or, without it, leave the test out. */
  outdated?: string;
  /** The test exists only for clusters with Storage Spaces Direct, or only for the others. */
  storage?: 'pool' | 'array';
  /** Set if the simulation lacks what the test needs: the end of the sentence "The simulation has …". */
  lacks?: string;
  /** For a best practice: why "Show me" has no failure to play. Every other best practice has one. */
  noFailure?: string;
};

/** Goes with advice about quorum, because the rule of 2008 is wrong for the clusters that most readers run today. */
export const QUORUM_TODAY =
  'Since Windows Server 2012 R2, votes adjust after each loss, and a witness is recommended for any number of nodes.';

/** The outcome of a test that would check assumed parts of an imported datacenter. */
export const NOT_IN_INVENTORY = 'Not in the inventory.';
