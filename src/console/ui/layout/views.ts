/** The views. Their names are addresses that people keep, so those of the parts are listed here, too. */
import type { IconName } from '../controls/icons.tsx';

type ViewRow = {
  name: string;
  title: string;
  /** Opens the view together with Alt. */
  key: string;
  icon: IconName;
  /** Its page of the manual. */
  manual: string;
  /** The entry of the view bar, if views share one as its tabs. The entry opens the first. */
  entry?: string;
  /** A page that another view of its entry opens. */
  hasNoTab?: true;
  /** A choice in the tree stays in this view and narrows it, instead of opening Hosts. */
  followsTree?: true;
};

const ROWS = [
  { name: 'overview', title: 'Overview', key: '1', icon: 'overview', manual: 'overview.html' },
  {
    name: 'hosts',
    title: 'Hosts',
    key: '2',
    icon: 'host',
    manual: 'hosts.html',
    entry: 'Hosts',
    followsTree: true,
  },
  { name: 'sites', title: 'Sites', key: 'T', icon: 'network', manual: 'sites.html', entry: 'Hosts' },
  {
    name: 'virtual-machines',
    title: 'Virtual Machines',
    key: '3',
    icon: 'vm',
    manual: 'virtual-machines.html',
    followsTree: true,
  },
  {
    name: 'storage',
    title: 'Storage',
    key: '4',
    icon: 'array',
    manual: 'storage.html',
    entry: 'Storage',
  },
  {
    name: 'backups',
    title: 'Backups',
    key: 'B',
    icon: 'store',
    manual: 'disasters.html#backup-stores',
    entry: 'Storage',
  },
  { name: 'services', title: 'Services', key: 'S', icon: 'user', manual: 'services.html' },
  {
    name: 'library',
    title: 'Library',
    key: '0',
    icon: 'library',
    manual: 'virtual-machines.html#the-library',
  },
  {
    name: 'jobs',
    title: 'Jobs',
    key: '6',
    icon: 'jobs',
    manual: 'jobs-and-events.html',
    entry: 'Jobs and Events',
  },
  { name: 'weak-points', title: 'Risks', key: 'W', icon: 'chart', manual: 'risks.html', entry: 'Plan' },
  {
    name: 'continuity',
    title: 'Runbook',
    key: 'N',
    icon: 'chart',
    manual: 'continuity.html',
    entry: 'Plan',
    hasNoTab: true,
  },
  { name: 'cost', title: 'Options', key: 'C', icon: 'chart', manual: 'options.html', entry: 'Plan' },
  { name: 'assessment', title: 'Assessment', key: 'A', icon: 'columns', manual: 'assessment.html' },
  {
    name: 'events',
    title: 'Events',
    key: '8',
    icon: 'book',
    manual: 'jobs-and-events.html',
    entry: 'Jobs and Events',
    followsTree: true,
  },
  {
    name: 'outages',
    title: 'Outages',
    key: '9',
    icon: 'clock',
    manual: 'jobs-and-events.html',
    entry: 'Jobs and Events',
    followsTree: true,
  },
] as const satisfies readonly ViewRow[];

export type ViewName = (typeof ROWS)[number]['name'];
export type ViewTitle = (typeof ROWS)[number]['title'];

export const VIEWS: readonly (ViewRow & { name: ViewName })[] = ROWS;

export const viewRowOf = (view: ViewName) => VIEWS.find(({ name }) => name === view)!;
