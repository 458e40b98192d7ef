/** The stories that come with the app. Each has `story.json` and `datacenter.json` in `public/stories/ID`. */
import type { Sketch } from '../../simulation/domain/faults/sketch.ts';
import type { StoryCard } from '../../simulation/domain/replay/story.ts';

const TALK = 'ten-minutes-for-a-board';

/** The stories that Present lists first. The others appear under their topics. */
export const LEADING_STORIES = [
  TALK,
  'a-host-dies',
  'live-migration',
  'updates-during-office-hours',
  'a-site-goes-dark',
  'the-last-five-minutes',
  'the-same-jobs-on-hyper-v',
];

/** Further ids that open a story in an address. The manual shows them. */
export const STORY_ALIASES = new Map([
  ['one-server-or-three', TALK],
  ['does-it-pay', TALK],
]);

/** Each `sketch` is what `sketchesOf` derives from the story, so that the menu need not load any story. */
export const STORIES: readonly (StoryCard & { id: string; sketch: Sketch[] })[] = [
  {
    id: TALK,
    title: 'Ten minutes for a board',
    takes: '10 minutes',
    audience: 'Those who sign the order, and are not technical',
    shows: 'What a cluster prevents, what it does not, and what it costs',
    sketch: [
      { hosts: 1, part: 'host' },
      { hosts: 2, storage: 'pool', part: 'host' },
    ],
  },
  {
    id: 'a-dead-node',
    title: 'A dead node',
    takes: '2 minutes',
    audience: 'Everyone',
    shows: 'What happens in the two minutes after a server loses power',
    sketch: [{ hosts: 4, part: 'host' }],
  },
  {
    id: 'ten-workloads-on-one-server',
    title: 'Ten workloads on one server',
    takes: '4 minutes',
    audience: 'Managers who ask why virtualization needs a cluster',
    shows: 'What a single server takes down with it, and how a cluster handles the same failure',
    sketch: [
      { hosts: 1, part: 'host' },
      { hosts: 3, part: 'host' },
    ],
  },
  {
    id: 'half-of-the-servers',
    title: 'Half of the servers',
    takes: '1 minute',
    audience: 'Everyone, as an opener',
    shows: 'How much a cluster can lose, and that there is a limit',
    sketch: [{ hosts: 4, part: 'host', lost: 2, hasVotes: true }],
  },
  {
    id: 'one-restart-too-early',
    title: 'One restart too early',
    takes: '3 minutes',
    audience: 'Administrators who update a cluster without an array',
    shows: 'Why a server that is back is not yet ready for the restart of the next',
    sketch: [{ hosts: 2, storage: 'pool', work: 'restart' }],
  },
  {
    id: 'quorum-and-the-witness',
    title: 'Quorum and the witness',
    takes: '3 minutes',
    audience: 'Administrators, and everyone who has seen "Half of the servers"',
    shows: 'Why healthy servers turn off their virtual machines, and what a small disk changes',
    sketch: [
      { hosts: 4, part: 'split', hasVotes: true },
      { hosts: 4, part: 'split', hasVotes: true },
    ],
  },
  {
    id: 'quick-migration',
    title: 'Quick migration',
    takes: '4 minutes',
    audience: 'Administrators, and managers who hear the word "downtime"',
    shows: 'A planned move keeps unsaved work, and a power loss does not',
    sketch: [{ hosts: 4, part: 'host', work: 'move' }],
  },
  {
    id: 'a-whole-cluster-in-an-afternoon',
    title: 'A whole cluster in an afternoon',
    takes: '3 minutes',
    audience: 'Managers who pay for after-hours work',
    shows: 'How four servers are restarted during office hours',
    sketch: [{ hosts: 4, work: 'drain' }],
  },
  {
    id: 'server-core-or-full',
    title: 'Server Core or Full',
    takes: '90 seconds',
    audience: 'Administrators who like their desktop',
    shows: 'The same failure with two kinds of installation',
    sketch: [
      { hosts: 2, part: 'host' },
      { hosts: 2, part: 'host' },
    ],
  },
  {
    id: 'one-lun-or-many',
    title: 'One LUN or many',
    takes: '2 minutes',
    audience: 'Administrators and storage teams',
    shows: 'Why each virtual machine should have its own LUN',
    sketch: [
      { hosts: 2, work: 'move' },
      { hosts: 2, work: 'move' },
    ],
  },
  {
    id: 'host-and-guest-clustering',
    title: 'Host and guest clustering',
    takes: '3 minutes',
    audience: 'Database and mail administrators',
    shows: 'One database that only the hosts protect, and one that a guest cluster protects as well',
    sketch: [{ hosts: 3, part: 'host' }],
  },
  {
    id: 'one-outage-read-from-its-events',
    title: 'One outage, read from its events',
    takes: '2 minutes',
    audience: 'Administrators who have to explain an outage afterward',
    shows: 'What Windows Server 2025 logs when a server dies, and why the cause comes last',
    sketch: [{ hosts: 3, part: 'host' }],
  },
  {
    id: 'the-second-site',
    title: 'The second site',
    takes: '5 minutes',
    audience: 'Managers who ask what a fire would cost',
    shows: 'How much work is lost with a site, and how long users wait for the other one',
    sketch: [
      { hosts: 4, storage: 'sites', part: 'site', lost: 2, work: 'copy' },
      { hosts: 4, part: 'site', lost: 4 },
    ],
  },
  {
    id: '2008-beside-2008-r2',
    title: '2008 beside 2008 R2',
    takes: '2 minutes',
    audience: 'Anyone wondering whether to wait for R2, or what other products can do',
    shows: 'The same move and the same failure on two generations of Windows Server',
    sketch: [
      { hosts: 3, part: 'host', work: 'move' },
      { hosts: 3, part: 'host', work: 'move' },
    ],
  },
  {
    id: 'vmware-beside-hyper-v',
    title: 'VMware beside Hyper-V',
    takes: '4 minutes',
    audience: 'Anyone who already has VMware',
    shows: 'Where the two products of 2008 differ, and what has changed by 2025',
    sketch: [
      { hosts: 2, part: 'host', work: 'move' },
      { hosts: 2, part: 'host', work: 'move' },
    ],
  },
  {
    id: 'a-host-dies',
    title: 'The four-minute wait',
    takes: '1 minute',
    audience: 'Everyone',
    shows: 'Why users of Windows Server 2025 wait five minutes after a server loses power',
    sketch: [{ hosts: 3, part: 'host' }],
  },
  {
    id: 'live-migration',
    title: 'Live migration',
    takes: '1 minute',
    audience: 'Everyone',
    shows: 'How a running virtual machine changes hosts while its users keep working',
    sketch: [{ hosts: 3, work: 'move' }],
  },
  {
    id: 'updates-during-office-hours',
    title: 'Updates during office hours',
    takes: '1 minute',
    audience: 'Managers who pay for after-hours work',
    shows: 'How Cluster-Aware Updating restarts every server while users keep working',
    sketch: [{ hosts: 3, work: 'drain' }],
  },
  {
    id: 'left-behind',
    title: 'Left behind',
    takes: '1 minute',
    audience: 'Administrators who add machines to a cluster',
    shows: 'Why a cluster protects only the machines that are highly available',
    sketch: [{ hosts: 3, part: 'host' }],
  },
  {
    id: 'two-servers-and-a-witness',
    title: 'Two servers and a witness',
    takes: '1 minute',
    audience: 'Administrators',
    shows: 'Why two servers need a third vote, even with votes that adapt',
    sketch: [{ hosts: 2, part: 'host', hasVotes: true }],
  },
  {
    id: 'down-to-the-last-server',
    title: 'Down to the last server',
    takes: '1 minute',
    audience: 'Administrators',
    shows: 'How votes adapt after each loss, and why that does not help if most are lost at once',
    sketch: [{ hosts: 4, part: 'host', lost: 3, hasVotes: true }],
  },
  {
    id: 'when-the-storage-is-gone',
    title: 'When the storage is gone',
    takes: '1 minute',
    audience: 'Administrators and storage teams',
    shows: 'What a second network is for, and why machines pause when their storage fails',
    sketch: [{ hosts: 3, part: 'array' }],
  },
  {
    id: 'a-partner-that-is-running',
    title: 'A partner that is already running',
    takes: '1 minute',
    audience: 'Database and mail administrators',
    shows: 'What a guest cluster adds to the cluster of the hosts on Windows Server 2025',
    sketch: [{ hosts: 3, part: 'host' }],
  },
  {
    id: 'a-site-goes-dark',
    title: 'When a site goes dark',
    takes: '1 minute',
    audience: 'Managers who ask what a fire would cost',
    shows: 'How a cluster with a synchronous copy and a cloud witness fails over to its other site',
    sketch: [{ hosts: 4, storage: 'sites', part: 'site', lost: 2, hasVotes: true }],
  },
  {
    id: 'the-last-five-minutes',
    title: 'The last five minutes',
    takes: '3 minutes',
    audience: 'Anyone whose second site is Hyper-V Replica',
    shows: 'What a replica is, how much work it loses, and what it costs beside a backup',
    sketch: [{ hosts: 3, storage: 'sites', part: 'site', lost: 2, work: 'copy' }],
  },
  {
    id: 'the-same-jobs-on-hyper-v',
    title: 'The same jobs on Hyper-V',
    takes: '2 minutes',
    audience: 'Anyone who runs vSphere today',
    shows: 'What vMotion, maintenance mode and HA are in Windows Server 2025, and what the licenses cost',
    sketch: [{ hosts: 3, part: 'host', work: 'move' }],
  },
];
