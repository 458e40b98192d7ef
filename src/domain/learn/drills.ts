/** The drills that come with the app. Each is the file `public/drills/ID.json`. */
import type { DrillCard } from './drill.ts';

export const DRILLS: readonly (DrillCard & { id: string })[] = [
  { id: 'empty-a-host', title: 'Empty a host for repair', level: 1, takes: '3 minutes' },
  {
    id: 'restart-two-hosts',
    title: 'Restart two hosts',
    level: 1,
    takes: '6 minutes, most of them in fast forward',
  },
  { id: 'sql-is-unreachable', title: 'Users cannot reach SQL Server', level: 2, takes: '5 minutes' },
  { id: 'the-file-server-froze', title: 'The file server froze for a moment', level: 2, takes: '5 minutes' },
  { id: 'the-file-server-is-paused', title: 'The file server is paused', level: 2, takes: '6 minutes' },
  { id: 'the-electrician', title: 'The electrician is coming', level: 2, takes: '5 minutes' },
  { id: 'sql-does-not-start', title: 'SQL Server does not start', level: 2, takes: '5 minutes' },
  { id: 'two-interruptions', title: 'Two interruptions', level: 2, takes: '5 minutes' },
  {
    id: 'before-the-weekend',
    title: 'Before the weekend',
    level: 2,
    takes: '8 minutes; the weekend passes in fast forward',
  },
  {
    id: 'four-minutes-too-long',
    title: 'Four minutes too long',
    level: 2,
    takes: '5 minutes; the evening passes in fast forward',
  },
  { id: 'the-active-node', title: 'The active node', level: 2, takes: '5 minutes' },
  { id: 'four-minutes-of-battery', title: 'Four minutes of battery', level: 3, takes: '5 minutes' },
  { id: 'after-the-blackout', title: 'After the blackout', level: 3, takes: '6 minutes' },
  { id: 'the-other-room-is-silent', title: 'The other room is silent', level: 3, takes: '8 minutes' },
  { id: 'site-a-is-silent', title: 'Site A is silent', level: 3, takes: '8 minutes' },
  { id: 'two-hosts-left', title: 'Two hosts left', level: 3, takes: '10 minutes' },
  { id: 'the-wrong-node-first', title: 'The wrong node first', level: 2, takes: '5 minutes' },
  { id: 'place-a-new-server', title: 'Place a new server', level: 1, takes: '5 minutes' },
  { id: 'build-a-cluster', title: 'Build a cluster', level: 2, takes: '6 minutes' },
  { id: 'bring-a-host-back', title: 'Bring a host back', level: 1, takes: '3 minutes' },
  {
    id: 'patch-night',
    title: 'Patch night on 2025',
    level: 2,
    takes: '6 minutes, most of them in fast forward',
  },
  {
    id: 'patch-four-servers',
    title: 'Patch four servers',
    level: 2,
    takes: '8 minutes, most of them in fast forward',
  },
  { id: 'a-first-day-after-the-move', title: 'A first day after the move', level: 1, takes: '5 minutes' },
  {
    id: 'fail-over-and-back',
    title: 'Fail over, and back',
    level: 2,
    takes: '10 minutes; the waits pass in fast forward',
  },
];
