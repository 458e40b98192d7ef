import type { ReactNode } from 'react';
import type { LazyFiles } from '../../../console/datacenters/lazy-files.ts';
import type { DatacenterStore } from '../../../console/store/datacenter-store.ts';
import { noted } from './outgoing.ts';

/** Renders one part of the console alone. `subject` has the words after the time in a case's heading. */
export type Pane = (subject: never[], store: DatacenterStore, files: LazyFiles) => ReactNode;

export const nothing = () => undefined;

/** The props that panes get from their view or window. Slots are empty, since their content has separate panes. */
export const AROUND = {
  selected: null,
  tab: null,
  within: null,
  query: '',
  goTo: noted('goTo'),
  onBuild: noted('onBuild'),
  onClose: noted('onClose'),
  onCommand: noted('onCommand'),
  onCompare: noted('onCompare'),
  onConnect: noted('onConnect'),
  onDialog: noted('onDialog'),
  onFaults: noted('onFaults'),
  onHeal: noted('onHeal'),
  onAgenda: noted('onAgenda'),
  onImport: noted('onImport'),
  onImportAgain: noted('onImportAgain'),
  onInject: noted('onInject'),
  onKill: noted('onKill'),
  onBranches: noted('onBranches'),
  onContinue: noted('onContinue'),
  onPrint: noted('onPrint'),
  onPresent: noted('onPresent'),
  onReady: nothing,
  onOpen: noted('onOpen'),
  onQuery: noted('onQuery'),
  onReport: noted('onReport'),
  onSetup: noted('onSetup'),
  onResume: noted('onResume'),
  onSelect: noted('onSelect'),
  onShow: noted('onShow'),
  onTab: noted('onTab'),
  onWhy: noted('onWhy'),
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
