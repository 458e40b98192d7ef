/** What an import has assumed, and what its files show. */
import type { Scenario } from '../scenario.ts';
import type { Assumption } from './assumptions.ts';
import type { ImportEvidence } from './evidence.ts';

export type Findings = { assumptions: Assumption[]; evidence: ImportEvidence[] };

type Origins = Pick<Scenario, 'assumptions' | 'evidence'>;

/** Older imports without evidence have the single topic `hardware` for all of these. */
const HARDWARE: Assumption[] = [
  { topic: 'array' },
  { topic: 'site' },
  { topic: 'switches' },
  { topic: 'paths' },
];

export const assumptionsOf = ({ assumptions = [], evidence }: Origins): Assumption[] =>
  evidence === undefined && assumptions.some(({ topic }) => topic === 'hardware')
    ? [...assumptions, ...HARDWARE.filter(({ topic }) => !assumptions.some((it) => it.topic === topic))]
    : assumptions;

/** Every import assumes boot times, which distinguishes its file from one with handwritten assumptions. */
export const importEvidenceIn = ({ assumptions = [], evidence }: Origins): ImportEvidence[] =>
  evidence ?? (assumptions.some(({ topic }) => topic === 'boot-times') ? [{ topic: 'not-kept' }] : []);

/** Returns the findings of a setup at its start, or undefined if it is no import. The size of a host that is down is moot. */
export const findingsOf = (setup: Scenario): Findings | undefined => {
  if (!(setup.assumptions ?? setup.evidence)) return undefined;
  const down = new Set(setup.hosts.flatMap(({ name, power }) => (power === 'on' ? [] : name)));
  const isMoot = ({ topic, hosts }: Assumption) =>
    topic === 'host-size' && hosts?.every((it) => down.has(it));
  return { assumptions: assumptionsOf(setup).filter((it) => !isMoot(it)), evidence: importEvidenceIn(setup) };
};

/** Whether a setup has the hosts of an import, rather than hosts that Plan has designed for its machines. */
export const hasImportedHosts = ({ assumptions = [] }: Origins): boolean =>
  assumptions.some(({ topic }) => topic === 'boot-times');

/** Whether an assumption or evidence applies to the named cluster, or to all clusters. */
export const appliesToCluster = ({ cluster }: Assumption | ImportEvidence, name: string | null): boolean =>
  cluster === undefined || cluster === name;

/** The machines that have a file on the disks of their host, although the import simulates them on an array. */
export const onLocalDisks = (imported: Pick<Findings, 'evidence'> | undefined): Set<string> =>
  new Set(
    imported?.evidence.flatMap(({ topic, vms = [] }) =>
      topic === 'local-only' || topic === 'local-disk' ? vms : [],
    ),
  );
