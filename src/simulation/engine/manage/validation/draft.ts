/**
 * Validates hosts that are not yet a cluster, by running the normal tests on a draft of the datacenter in which they
 * form one.
 */
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { ClusterProposal } from '../../../domain/clusters/cluster-proposal.ts';
import type { AnyId, LunId } from '../../../domain/ids.ts';
import type { ClusterPlan } from '../../../domain/records/failover-cluster.ts';
import type { ValidationTest } from '../../../domain/validation.ts';
import { buildCluster, defaultSettings } from '../../build/clusters.ts';
import type { NewLun } from '../../hardware/new-lun.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { copy } from '../../kernel/copy.ts';
import type { World } from '../../kernel/world.ts';
import { newLun } from '../../records/hardware.ts';
import { reportOn } from './report.ts';
import { validationContextOf } from './context.ts';

/** Returns a world that copies the tables that building a cluster changes, and shares the rest with the original. */
const draftOf = (world: World, { nodes }: ClusterPlan): World => ({
  ...world,
  hosts: { ...world.hosts, ...Object.fromEntries(nodes.map((host) => [host, copy(world.hosts[host])])) },
  clusters: { ...world.clusters },
  components: { ...world.components },
  nodes: { ...world.nodes },
  groups: { ...world.groups },
  resources: { ...world.resources },
  luns: { ...world.luns },
  links: { ...world.links },
  nextId: { ...world.nextId },
});

const DRAFT_LUN: LunId = 'lun:0';
const DRAFT_NAME = 'the new cluster';

const capitalized = (text: string): string => text.replace(/^the new cluster/, 'The new cluster');

/** Leaves out the ids that exist only in the draft. */
const withoutDraft = (test: ValidationTest, drafted: readonly AnyId[]): ValidationTest => ({
  ...test,
  says: test.says && capitalized(test.says),
  findings: test.findings.map((finding) => ({
    ...finding,
    text: capitalized(finding.text),
    about: finding.about.filter((id) => !drafted.includes(id)),
  })),
});

/** `witness` is the LUN that is created with the cluster. No disk is in use yet, so the storage tests run on all of them. */
export const validateDraft = (
  world: ReadWorld,
  plan: ClusterPlan,
  { os, witness }: { os: ClusterOs; witness: NewLun | null },
): ClusterProposal['validation'] => {
  const draft = draftOf(world as World, plan);
  if (witness)
    draft.luns[DRAFT_LUN] = newLun({
      ...witness,
      id: DRAFT_LUN,
      controller: 'A',
      letter: null,
      inPool: null,
    });
  const { nodes, model: quorumModel, share } = plan;
  const id = buildCluster(draft, {
    ...defaultSettings(os),
    name: DRAFT_NAME,
    nodes,
    quorumModel,
    share,
    witness: null,
  });
  const { at, result, tests } = reportOn({ ...validationContextOf(draft, id), isDraft: true });
  return { at, result, tests: tests.map((test) => withoutDraft(test, [id, DRAFT_LUN])) };
};
