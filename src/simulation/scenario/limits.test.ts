import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { LIMITS } from './limits.ts';

const page = readFileSync(new URL('../../../docs/datacenter-files.md', import.meta.url), 'utf8');

const written = (amount: number): string => amount.toLocaleString('en-US');

it.each([
  ['text', `${LIMITS.characters / 1024 / 1024} MB, in UTF-8 or UTF-16`],
  ['hosts', written(LIMITS.hosts)],
  ['virtual machines', written(LIMITS.vms)],
  ['clusters', `${LIMITS.clusters}, with ${LIMITS.nodes} nodes each`],
  ['arrays', `${LIMITS.arrays}, with ${written(LIMITS.luns)} LUNs each`],
  ['networks', written(LIMITS.networks)],
  ['timed actions', written(LIMITS.orders)],
  ['expectations', written(LIMITS.expectations)],
])('given the limit of %s, then the page on datacenter files shows it', (what, max) => {
  expect(page).toContain(`| ${what} | ${max} |`);
});
