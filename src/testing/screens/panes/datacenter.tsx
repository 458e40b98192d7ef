import { useState } from 'react';
import type { LazyFiles } from '../../../app/datacenters/lazy-files.ts';
import { parseRoute } from '../../../app/routing/routing.ts';
import { View } from '../../../app/routing/view.tsx';
import { Window } from '../../../app/window/window.tsx';
import { useBusinessImpact, useWork } from '../../../api/client/impact.ts';
import { cardActions } from '../../../view-models/picture/card-actions.ts';
import { cardOf } from '../../../view-models/picture/card.ts';
import { ActionsDialog } from '../../../features/commands/actions-dialog.tsx';
import { EventsView } from '../../../features/events/events-view.tsx';
import { FaultsPanel } from '../../../features/faults/faults-panel.tsx';
import { JobDetails } from '../../../features/jobs/job-details.tsx';
import { JobsView } from '../../../features/jobs/jobs-view.tsx';
import { carriedOf } from '../../../features/map/carried.ts';
import { DropDowntime, MoveHere } from '../../../features/map/drop-downtime.tsx';
import { SelectedDetails, DetailsLine } from '../../../features/map/selection-details.tsx';
import { WatchedMap } from '../../../features/map/watched-map.tsx';
import { OutagesView } from '../../../features/outages/outages-view.tsx';
import { Figures } from '../../../features/overview/figures.tsx';
import { Foot } from '../../../features/overview/foot.tsx';
import { NextSteps } from '../../../features/overview/next-steps.tsx';
import { JobList } from '../../../features/overview/job-list.tsx';
import { News } from '../../../features/overview/news.tsx';
import { OverviewBand } from '../../../features/overview/overview-band.tsx';
import { EntityCharts } from '../../../features/performance/entity-charts.tsx';
import { SummaryCharts } from '../../../features/performance/summary-charts.tsx';
import { ProButton } from '../../../features/pro/pro-button.tsx';
import { ServicesView } from '../../../features/services/services-view.tsx';
import { Forecast } from '../../../features/present/forecast.tsx';
import { Scenery } from '../../../features/present/scenery.tsx';
import { useCaption } from '../../../features/present/use-caption.ts';
import { jobRows } from '../../../store/selectors/job-rows.ts';
import { noted } from './outgoing.ts';
import { AROUND, nothing, withId, type Pane } from './pane.ts';
import { Card } from '../../../components/picture/card-view.tsx';
import { WhereTimeGoes } from '../../../components/where-time-goes.tsx';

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
  return <View name={route.view} props={given} callbacks={given} files={files} />;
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
  problems: () => <News {...AROUND} />,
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
