/** The stories that come with the app. Each has `story.json` and `datacenter.json` in `public/stories/ID`. */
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

export const STORIES: readonly (StoryCard & { id: string })[] = [
  {
    id: TALK,
    title: 'Ten minutes for a board',
    takes: '10 minutes',
    audience: 'Those who sign the order, and are not technical',
    shows: 'What a cluster prevents, what it does not, and what it costs',
  },
  {
    id: 'a-dead-node',
    title: 'A dead node',
    takes: '2 minutes',
    audience: 'Everyone',
    shows: 'What happens in the two minutes after a server loses power',
  },
  {
    id: 'ten-workloads-on-one-server',
    title: 'Ten workloads on one server',
    takes: '4 minutes',
    audience: 'Managers who ask why virtualization needs a cluster',
    shows: 'What a single server takes down with it, and how a cluster handles the same failure',
  },
  {
    id: 'half-of-the-servers',
    title: 'Half of the servers',
    takes: '1 minute',
    audience: 'Everyone, as an opener',
    shows: 'How much a cluster can lose, and that there is a limit',
  },
  {
    id: 'one-restart-too-early',
    title: 'One restart too early',
    takes: '3 minutes',
    audience: 'Administrators who update a cluster without an array',
    shows: 'Why a server that is back is not yet ready for the restart of the next',
  },
  {
    id: 'quorum-and-the-witness',
    title: 'Quorum and the witness',
    takes: '3 minutes',
    audience: 'Administrators, and everyone who has seen "Half of the servers"',
    shows: 'Why healthy servers turn off their virtual machines, and what a small disk changes',
  },
  {
    id: 'quick-migration',
    title: 'Quick migration',
    takes: '4 minutes',
    audience: 'Administrators, and managers who hear the word "downtime"',
    shows: 'A planned move keeps unsaved work, and a power loss does not',
  },
  {
    id: 'a-whole-cluster-in-an-afternoon',
    title: 'A whole cluster in an afternoon',
    takes: '3 minutes',
    audience: 'Managers who pay for after-hours work',
    shows: 'How four servers are restarted during office hours',
  },
  {
    id: 'server-core-or-full',
    title: 'Server Core or Full',
    takes: '90 seconds',
    audience: 'Administrators who like their desktop',
    shows: 'The same failure with two kinds of installation',
  },
  {
    id: 'one-lun-or-many',
    title: 'One LUN or many',
    takes: '2 minutes',
    audience: 'Administrators and storage teams',
    shows: 'Why each virtual machine should have its own LUN',
  },
  {
    id: 'host-and-guest-clustering',
    title: 'Host and guest clustering',
    takes: '3 minutes',
    audience: 'Database and mail administrators',
    shows: 'One database that only the hosts protect, and one that a guest cluster protects as well',
  },
  {
    id: 'one-outage-read-from-its-events',
    title: 'One outage, read from its events',
    takes: '2 minutes',
    audience: 'Administrators who have to explain an outage afterward',
    shows: 'What Windows Server 2025 logs when a server dies, and why the cause comes last',
  },
  {
    id: 'the-second-site',
    title: 'The second site',
    takes: '5 minutes',
    audience: 'Managers who ask what a fire would cost',
    shows: 'How much work is lost with a site, and how long users wait for the other one',
  },
  {
    id: '2008-beside-2008-r2',
    title: '2008 beside 2008 R2',
    takes: '2 minutes',
    audience: 'Anyone wondering whether to wait for R2, or what other products can do',
    shows: 'The same move and the same failure on two generations of Windows Server',
  },
  {
    id: 'vmware-beside-hyper-v',
    title: 'VMware beside Hyper-V',
    takes: '4 minutes',
    audience: 'Anyone who already has VMware',
    shows: 'Where the two products of 2008 differ, and what has changed by 2025',
  },
  {
    id: 'a-host-dies',
    title: 'The four-minute wait',
    takes: '1 minute',
    audience: 'Everyone',
    shows: 'Why users of Windows Server 2025 wait five minutes after a server loses power',
  },
  {
    id: 'live-migration',
    title: 'Live migration',
    takes: '1 minute',
    audience: 'Everyone',
    shows: 'How a running virtual machine changes hosts while its users keep working',
  },
  {
    id: 'updates-during-office-hours',
    title: 'Updates during office hours',
    takes: '1 minute',
    audience: 'Managers who pay for after-hours work',
    shows: 'How Cluster-Aware Updating restarts every server while users keep working',
  },
  {
    id: 'left-behind',
    title: 'Left behind',
    takes: '1 minute',
    audience: 'Administrators who add machines to a cluster',
    shows: 'Why a cluster protects only the machines that are highly available',
  },
  {
    id: 'two-servers-and-a-witness',
    title: 'Two servers and a witness',
    takes: '1 minute',
    audience: 'Administrators',
    shows: 'Why two servers need a third vote, even with votes that adapt',
  },
  {
    id: 'down-to-the-last-server',
    title: 'Down to the last server',
    takes: '1 minute',
    audience: 'Administrators',
    shows: 'How votes adapt after each loss, and why that does not help if most are lost at once',
  },
  {
    id: 'when-the-storage-is-gone',
    title: 'When the storage is gone',
    takes: '1 minute',
    audience: 'Administrators and storage teams',
    shows: 'What a second network is for, and why machines pause when their storage fails',
  },
  {
    id: 'a-partner-that-is-running',
    title: 'A partner that is already running',
    takes: '1 minute',
    audience: 'Database and mail administrators',
    shows: 'What a guest cluster adds to the cluster of the hosts on Windows Server 2025',
  },
  {
    id: 'a-site-goes-dark',
    title: 'When a site goes dark',
    takes: '1 minute',
    audience: 'Managers who ask what a fire would cost',
    shows: 'How a cluster with a synchronous copy and a cloud witness fails over to its other site',
  },
  {
    id: 'the-last-five-minutes',
    title: 'The last five minutes',
    takes: '3 minutes',
    audience: 'Anyone whose second site is Hyper-V Replica',
    shows: 'What a replica is, how much work it loses, and what it costs beside a backup',
  },
  {
    id: 'the-same-jobs-on-hyper-v',
    title: 'The same jobs on Hyper-V',
    takes: '2 minutes',
    audience: 'Anyone who runs vSphere today',
    shows: 'What vMotion, maintenance mode and HA are in Windows Server 2025, and what the licenses cost',
  },
];
