/** What every view gets from the window: its part of the address, and how to go elsewhere. */
export type ViewName =
  | 'overview'
  | 'services'
  | 'hosts'
  | 'sites'
  | 'virtual-machines'
  | 'storage'
  | 'library'
  | 'jobs'
  | 'weak-points'
  | 'cost'
  | 'assessment'
  | 'events'
  | 'outages';

/** The most characters of a filter, and of any other value in the address. */
export const LONGEST_FILTER = 200;

export type ViewProps = {
  /** The selected row. */
  selected: string | null;
  onSelect: (id: string | null) => void;
  /** The tab of the details pane. */
  tab: string | null;
  onTab: (tab: string) => void;
  query: string;
  onQuery: (text: string) => void;
  /** What is chosen in the tree (a cluster, a host, an array), or the one thing that a link named; null for everything. */
  within: string | null;
  goTo: (view: ViewName, selected?: string | null, tab?: string | null, within?: string | null) => void;
};
