/** The props that every view gets from the window: its part of the URL, and callbacks for navigation. */
import type { ViewName } from './views.ts';

/** The maximum length of a filter, and of any other value in the URL. */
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
  /**
   * The scope selected in the tree (a cluster, a host or an array), or the single object that a link named; null for
   * everything.
   */
  within: string | null;
  goTo: (view: ViewName, selected?: string | null, tab?: string | null, within?: string | null) => void;
};
