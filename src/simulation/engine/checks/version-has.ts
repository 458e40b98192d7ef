import { OS_NAMES, type ClusterOs } from '../../domain/versions/cluster-os.ts';
import { can, versionWith, type Capability } from '../../domain/versions/versions.ts';
import { refuse, type CheckResult } from './command-rule.ts';

/** Refuses a capability that the cluster's version lacks. `what` is its name in lowercase. */
export const checkVersionHas = (
  { name, os }: { name: string; os: ClusterOs },
  capability: Capability,
  field: string,
  what: string,
): CheckResult =>
  can(os, capability)
    ? null
    : refuse('needs-later-version', field, {
        cluster: name,
        os: OS_NAMES[os],
        what: what.replace(/^./, (first) => first.toUpperCase()),
        version: OS_NAMES[versionWith(capability)],
      });
