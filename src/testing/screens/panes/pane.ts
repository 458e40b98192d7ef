import type { ReactNode } from 'react';
import type { FilesLater } from '../../../app/datacenters/files-later.ts';
import type { DatacenterStore } from '../../../store/datacenter-store.ts';

/** Draws a part of the console by itself. `subject` has the words that follow the instant in the heading of a case. */
export type Pane = (subject: never[], store: DatacenterStore, files: FilesLater) => ReactNode;

export const nothing = () => undefined;

/** What panes get from their view or window. Whatever another feature would draw has a pane of its own. */
export const AROUND = {
  selected: null,
  tab: null,
  within: null,
  query: '',
  goTo: nothing,
  onClose: nothing,
  onCommand: nothing,
  onCompare: nothing,
  onConnect: nothing,
  onDialog: nothing,
  onFaults: nothing,
  onHeal: nothing,
  onImport: nothing,
  onInject: nothing,
  onKill: nothing,
  onBranches: nothing,
  onContinue: nothing,
  onPrint: nothing,
  onReady: nothing,
  onOpen: nothing,
  onQuery: nothing,
  onReport: nothing,
  onResume: nothing,
  onSelect: nothing,
  onShow: nothing,
  onTab: nothing,
  onWhy: nothing,
  slots: {
    charts: nothing,
    events: nothing,
    migrate: nothing,
    performance: nothing,
    replication: nothing,
    validation: nothing,
    why: nothing,
  },
};

export const withId = <Row extends { id: string }>(rows: readonly Row[], id: string): Row =>
  rows.find((row) => row.id === id)!;
