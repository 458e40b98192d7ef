/** Connects the runbooks to the open datacenter, its workers, Setup and the Report. */
import { drawFigures, drawWatched } from './dialogs.tsx';
import { tableSourceOf } from './table-source.ts';
import { RunbookView } from '../runbook/views/runbook-view.tsx';
import type { ViewContext } from '../../console/routing/slots.ts';
import { fixCallbacksOf } from './change-design.ts';

export function Runbook({ files, tab, onTab, goTo, onOpen, onPractice, onPresent, onPrint }: ViewContext) {
  return (
    <RunbookView
      {...{ tab, onTab, goTo, drawWatched, drawFigures, onPractice }}
      changes={fixCallbacksOf({ files, goTo })}
      source={tableSourceOf(files)}
      onSetup={(start) => onOpen({ kind: 'setup', ...start })}
      onTabletop={(setup, strike) => onPresent({ tabletop: { setup, strike } })}
      onReport={() => onPrint('continuity')}
    />
  );
}
