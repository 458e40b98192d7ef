/** The company of the exercise that *Present* offers, and two of its disasters. */
import { readFileSync } from 'node:fs';
import { checked } from '../../../testing/datacenters/own-company.ts';

export const WHOLESALER = checked(
  JSON.parse(readFileSync('public/stories/the-backups-are-gone/cloud.json', 'utf8')) as object,
);

export const ATTACK = { failure: 'ransomware', subject: null } as const;
export const FIRE = { failure: 'site', subject: 'Server room' } as const;
