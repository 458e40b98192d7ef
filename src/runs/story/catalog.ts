/** The stories that come with the app. Each has `story.json` and `datacenter.json` in `public/stories/ID`. */
import type { StoryCard } from '../../domain/runs/story.ts';

/** It has no files: `does-it-pay.ts` writes it for the open datacenter. */
export const DOES_IT_PAY = {
  id: 'does-it-pay',
  title: 'Does it pay?',
  takes: '2 minutes',
  audience: 'Those who sign the order',
  shows: 'What a cluster costs and saves in the open datacenter, with its figures',
};

export const STORIES: readonly (StoryCard & { id: string })[] = [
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
    takes: '3 minutes',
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
    takes: '2 minutes',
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
    takes: '2 minutes',
    audience: 'Administrators, and managers who hear the word "downtime"',
    shows: 'How a running virtual machine changes hosts, and where the time goes',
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
    takes: '4 minutes',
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
    takes: '3 minutes',
    audience: 'Anyone who already has VMware',
    shows: 'Where the two products of 2008 differ, and where they do not',
  },
];
