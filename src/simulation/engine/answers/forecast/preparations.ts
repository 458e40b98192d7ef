/** Answers which preparations the next step of a rolling upgrade has, and which of them are missing. */
import type { UpgradeSubject } from '../../../domain/hosts/preparations.ts';
import type { Answer } from '../../../protocol/queries.ts';
import { checkKnownHost, refuse, checkKnownCluster } from '../../checks/command-rule.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { preparationsOf } from '../../manage/upgrades/preparations.ts';

export const upgradePreparations = (
  world: ReadWorld,
  subject: UpgradeSubject,
): Answer<'upgradePreparations'> => {
  const { cluster, host } = subject;
  const unknown = checkKnownCluster(world, cluster) ?? (host ? checkKnownHost(world, host, 'host') : null);
  if (unknown) return unknown;
  if (!host || world.hosts[host].cluster === cluster) return preparationsOf(world, subject);
  const facts = { host: world.hosts[host].name, cluster: world.clusters[cluster].name };
  return refuse('target-not-in-cluster', 'host', facts);
};
