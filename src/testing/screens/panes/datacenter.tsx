import { useState } from 'react';
import type { LazyFiles } from '../../../console/datacenters/lazy-files.ts';
import { parseRoute } from '../../../console/routing/routing.ts';
import { View } from '../../../app/routing/view.tsx';
import { Window } from '../../../app/window/window.tsx';
import { useBusinessImpact, useWork } from '../../../console/api-hooks/impact.ts';
import { cardActions } from '../../../console/view-models/picture/card-actions.ts';
import { cardOf } from '../../../console/view-models/picture/card.ts';
import { ActionsDialog } from '../../../console/features/commands/actions-dialog.tsx';
import { EventsView } from '../../../console/features/events/events-view.tsx';
import { FaultsPanel } from '../../../console/features/faults/faults-panel.tsx';
import { JobDetails } from '../../../console/features/jobs/job-details.tsx';
import { JobsView } from '../../../console/features/jobs/jobs-view.tsx';
import { carriedOf } from '../../../console/features/map/carried.ts';
import { DropDowntime, MoveHere } from '../../../console/features/map/drop-downtime.tsx';
import { SelectedDetails, DetailsLine } from '../../../console/features/map/selection-details.tsx';
import { WatchedMap } from '../../../console/features/map/watched-map.tsx';
import { OutagesView } from '../../../console/features/outages/outages-view.tsx';
import { Figures } from '../../../console/features/overview/figures.tsx';
import { Foot } from '../../../console/features/overview/foot.tsx';
import { NextSteps } from '../../../console/features/overview/next-steps.tsx';
import { JobList } from '../../../console/features/overview/job-list.tsx';
import { News } from '../../../console/features/overview/news.tsx';
import { ShowPlanProvider } from '../../../console/features/overview/show-plan.tsx';
import { OverviewBand } from '../../../console/features/overview/overview-band.tsx';
import { EntityCharts } from '../../../console/features/performance/entity-charts.tsx';
import { SummaryCharts } from '../../../console/features/performance/summary-charts.tsx';
import { ProButton } from '../../../console/features/pro/pro-button.tsx';
import { ServicesView } from '../../../console/features/services/services-view.tsx';
import { Forecast } from '../../../present/views/forecast.tsx';
import { Scenery } from '../../../present/views/scenery.tsx';
import { useCaption } from '../../../present/views/use-caption.ts';
import { jobRows } from '../../../console/store/selectors/job-rows.ts';
import { noted } from './outgoing.ts';
import { AROUND, nothing, withId, type Pane } from './pane.ts';
import { Card } from '../../../console/components/picture/card-view.tsx';
import { WhereTimeGoes } from '../../../console/components/where-time-goes.tsx';

function StagePicture() {
  return <Scenery position={null} work={useWork()} selected={null} onPick={nothing} />;
}

function Caption() {
  const { sentence, detail, figures } = useCaption(true, useBusinessImpact());
  return (
    <>
      <p>{sentence}</p>
      <p>{detail}</p>
      {figures.map(({ value, label, isBad }) => (
        <p key={label} data-tone={isBad ? 'error' : undefined}>
          {value} {label}
        </p>
      ))}
    </>
  );
}

/** Renders a whole view, with state for its selected row, tab and query. */
function ViewAt({ address, files }: { address: string; files: LazyFiles }) {
  const route = parseRoute(address);
  const [selected, onSelect] = useState(route.selected);
  const [tab, onTab] = useState(route.tab);
  const [query, onQuery] = useState(route.query);
  const given = { ...AROUND, ...route, query, onQuery, selected, onSelect, tab, onTab };
  return <View name={route.view} context={{ ...given, files }} />;
}

const fieldsIn = (words: string[]) => JSON.parse(words.join(' ')) as never;

export const DATACENTER_PANES: Record<string, Pane> = {
  view: ([address], _, files) => <ViewAt address={address} files={files} />,
  window: (_, __, files) => <Window apiMode={() => 'page'} files={files} />,
  headline: () => <OverviewBand />,
  figures: () => <Figures {...AROUND} />,
  'next-steps': () => (
    <>
      <NextSteps {...AROUND} />
      <Foot {...AROUND} />
    </>
  ),
  problems: () => (
    <ShowPlanProvider>
      <News {...AROUND} />
    </ShowPlanProvider>
  ),
  'where-time-goes': () => (
    <>
      <WhereTimeGoes />
      <DetailsLine selected={null} />
      <JobList {...AROUND} />
    </>
  ),
  map: () => <WatchedMap cluster={null} />,
  'map-selection': ([id]) => <SelectedDetails selected={id} onOpen={null} />,
  'map-move': ([vm, to, order], store) => {
    const move = { carried: { ...carriedOf(store.getState().tables, vm)!, order }, to };
    return (
      <>
        <DropDowntime {...move} />
        {[30, 60, 100].map((h) => (
          <MoveHere key={h} {...move} host={to} room={{ w: 90 + h, h }} />
        ))}
      </>
    );
  },
  'map-card': ([id], store) => {
    const entries = cardOf(store.getState().tables, id)!;
    const actions = cardActions(entries, {
      ...AROUND,
      order: async (...order) => {
        noted('order')(...order);
        return false;
      },
      inject: noted('inject'),
      readOnly: undefined,
      isRedacted: false,
    });
    return (
      <Card
        {...AROUND}
        card={{ id, at: { x: 0, y: 0 }, name: entries.choices.name, about: entries.about }}
        actions={actions}
      />
    );
  },
  'stage-caption': () => <Caption />,
  'stage-picture': () => <StagePicture />,
  'stage-forecast': ([selected]) => <Forecast show={{ selected, position: null }} />,
  faults: () => <FaultsPanel {...AROUND} />,
  'job-list': () => <JobsView {...AROUND} />,
  'job-details': ([id], store) => <JobDetails {...AROUND} job={withId(jobRows(store), id)} />,
  events: ([id]) => <EventsView {...AROUND} selected={id ?? null} />,
  outages: ([id]) => <OutagesView {...AROUND} within={id ?? null} why={nothing} />,
  services: ([tab, ...name]) => <ServicesView {...AROUND} tab={tab} selected={name.join(' ')} />,
  'pro-tips': () => <ProButton />,
  charts: ([id]) => <EntityCharts of={id} />,
  'summary-charts': ([id]) => <SummaryCharts of={id} />,
  'action-form': ([name, ...fields]) => (
    <ActionsDialog
      {...AROUND}

      on={null}
      actions={[]}
      forecast={nothing}
      again={{ name, fields: fieldsIn(fields) }}
    />
  ),
};
