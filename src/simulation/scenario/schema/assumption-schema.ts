/** Schema of the assumptions and the evidence of an imported datacenter, and of the changes that were applied since. */
import { z } from 'zod';
import { ASSUMPTION_TOPICS } from '../../domain/import/assumptions.ts';
import { CHECKS, EVIDENCE_TOPICS, PRODUCTS } from '../../domain/import/evidence.ts';
import { CHANGE_KINDS, type ChangeKind } from '../../domain/replay/changes.ts';
import { line, listSchema, name, oneOf, wholeSchema } from './fields.ts';
import { LIMITS } from '../limits.ts';

const megabytes = wholeSchema(0, 2 ** 40, 'MB').optional();

const about = {
  cluster: name
    .optional()
    .meta({ description: 'The cluster that it concerns; default: the whole datacenter' }),
  hosts: listSchema(name, LIMITS.hosts).optional(),
  vms: listSchema(name, LIMITS.vms).optional(),
  volume: line.optional(),
  count: wholeSchema(0, 2 ** 31).optional(),
  hasMB: megabytes,
};

const assumption = z.strictObject({
  topic: oneOf(ASSUMPTION_TOPICS),
  ...about,
  answered: z.boolean().optional().meta({ description: 'The user has confirmed or corrected it' }),
  logicalCpus: wholeSchema(1, 2 ** 31).optional(),
});

export const assumptions = listSchema(assumption, LIMITS.evidence).meta({
  description:
    'What an imported inventory did not tell, and storage that is not simulated. Weak points asks about them, and keeps what depends on them out of its headline',
});

export const namesInFiles = z
  .strictObject({
    clusters: listSchema(name, LIMITS.clusters),
    hosts: listSchema(name, LIMITS.hosts),
    vms: listSchema(name, LIMITS.vms),
    groups: listSchema(name, LIMITS.vms),
    networks: listSchema(name, LIMITS.networks),
  })
  .meta({
    description:
      'The names that an import read from its files. In a datacenter with "assumptions", no script uses any other name',
  });

const checks = listSchema(oneOf(CHECKS), CHECKS.length).optional();

const piece = z.strictObject({
  topic: oneOf(EVIDENCE_TOPICS),
  ...about,
  host: name.optional(),
  network: line.optional(),
  array: name.optional(),
  neededMB: megabytes,
  ofAdapters: z.boolean().optional(),
  cpuPercent: wholeSchema(0, 1_000).optional(),
  cores: wholeSchema(0, 2 ** 31).optional(),
  coreMHz: wholeSchema(0, 2 ** 31).optional(),
  product: oneOf(PRODUCTS).optional(),
  checked: checks,
  notInFiles: checks,
  notChecked: checks,
});

export const evidence = listSchema(piece, LIMITS.evidence).meta({
  description:
    'What an imported inventory shows beyond the design, such as VMware HA that is off, or why a virtual machine has few possible owners. Weak points reports it',
});

const change = z.strictObject({
  kind: oneOf(CHANGE_KINDS as [ChangeKind, ...ChangeKind[]]),
  name: line.exactOptional(),
  site: line.exactOptional(),
  gigabytes: wholeSchema(1, 2 ** 30, 'GB').exactOptional(),
});

const fix = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('mend'), evidence: piece }),
  z.strictObject({ kind: z.literal('memory'), cluster: name, gigabytes: wholeSchema(1, 2 ** 30, 'GB') }),
  z.strictObject({ kind: z.literal('answer'), assumption, isYes: z.boolean() }),
]);

const appliedChange = z.strictObject({
  repairs: z.boolean().default(false),
  changes: listSchema(change, LIMITS.evidence).default([]),
  fixes: listSchema(fix, LIMITS.evidence).exactOptional(),
  edited: z.literal(true).exactOptional().meta({ description: 'The file was changed by hand' }),
  resumed: listSchema(name, LIMITS.hosts)
    .exactOptional()
    .meta({ description: 'The hosts that the repairs put into service' }),
});

export const applied = listSchema(appliedChange, LIMITS.evidence).meta({
  description:
    'The changes and answers that this design already includes. They change nothing; weak points lists them above its verdict',
});
