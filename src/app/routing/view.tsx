/** Renders the current view. Each view but the Overview is a separate chunk. */
import type { FC } from 'react';
import type { LoadSubject } from '../../simulation/domain/load/history.ts';
import type { ArrayId, ClusterId, HostId, VmId } from '../../simulation/domain/ids.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { DialogPart, Part } from '../../console/ui/loading/part.tsx';
import { ViewTabsContext, type ViewTab } from '../../console/ui/layout/view-tabs.tsx';
import { Overview } from '../views/overview.tsx';
import { tabsOf } from '../../console/routing/routing.ts';
import type { ViewContext } from '../../console/routing/slots.ts';
import { viewRowOf, type ViewName } from '../../console/ui/layout/views.ts';
import { SLOTS, type OpenedDialog } from '../parts.tsx';

const MigrateDialog = lazyComponent(
  async () =>
    (await import('../../console/features/virtual-machines/migrate/migrate-dialog.tsx')).MigrateDialog,
);
const ValidationTab = lazyComponent(
  async () => (await import('../../console/features/validation/validation.tsx')).ValidationTab,
);
const EventsOf = lazyComponent(
  async () => (await import('../../console/features/events/events-of.tsx')).EventsOf,
);
const WhyPane = lazyComponent(async () => (await import('../views/why.tsx')).Why);
const ProvedAdvice = lazyComponent(async () => (await import('../dialogs/compare.tsx')).ProvedAdvice);
const EntityCharts = lazyComponent(
  async () => (await import('../../console/features/performance/entity-charts.tsx')).EntityCharts,
);
const SummaryCharts = lazyComponent(
  async () => (await import('../../console/features/performance/summary-charts.tsx')).SummaryCharts,
);
const HistoryCount = lazyComponent(async () => (await import('../views/history-count.tsx')).HistoryCount);
const ReplicationPart = lazyComponent(
  async () => (await import('../../console/features/performance/replication-part.tsx')).ReplicationPart,
);

const performance = (of: string) => (
  <Part name="The charts">
    <EntityCharts of={of} />
  </Part>
);

const charts = (of: LoadSubject) => (
  <Part name="The charts" loading={<div />}>
    <SummaryCharts of={of} />
  </Part>
);

const replication = (array: ArrayId) => (
  <Part name="The replication">
    <ReplicationPart array={array} />
  </Part>
);

const migrate = (vms: readonly VmId[], to: HostId, onClose: () => void) => (
  <DialogPart title="Migrate virtual machines" onClose={onClose}>
    <MigrateDialog vms={vms} to={to} onClose={onClose} />
  </DialogPart>
);

const countedTabsOf = (view: ViewName): ViewTab[] | null =>
  tabsOf(view)?.map(({ name, ...tab }) => ({
    ...tab,
    count: (name === 'jobs' || name === 'events' || name === 'outages') && (
      <Part name="The count" look="line" loading={null}>
        <HistoryCount of={name} />
      </Part>
    ),
  })) ?? null;

type Context = ViewContext<OpenedDialog>;

/** What one feature draws inside another. Each view takes the pieces that it needs. */
const piecesFor = (context: Context) => {
  const { goTo, onCompare, onPrint } = context;
  const why = (vm: VmId, from?: number) => (
    <Part name="The explanation">
      <WhyPane
        vm={vm}
        from={from}
        goTo={goTo}
        proofs={(examined, changes) => (
          <Part name="The advice" look="line">
            <ProvedAdvice examined={examined} changes={changes} onCompare={onCompare} />
          </Part>
        )}
      />
    </Part>
  );
  const events = (about: string) => (
    <Part name="The list of events">
      <EventsOf about={about} goTo={goTo} />
    </Part>
  );
  const validation = (cluster: ClusterId) => (
    <ValidationTab
      {...context}
      cluster={cluster}
      onShow={(practice) => onCompare({ practice })}
      onReport={() => onPrint('validation')}
    />
  );
  return { why, replication, slots: { charts, performance, events, migrate, validation, why, replication } };
};

type ViewComponent = FC<Context & ReturnType<typeof piecesFor>> & {
  load?: () => Promise<unknown>;
};

const COMPONENTS: Partial<Record<ViewName, ViewComponent>> = {
  overview: Overview,
  hosts: lazyComponent(async () => (await import('../views/hosts.tsx')).Hosts),
  sites: lazyComponent(async () => (await import('../views/sites.tsx')).Sites),
  'virtual-machines': lazyComponent(
    async () =>
      (await import('../../console/features/virtual-machines/virtual-machines-view.tsx')).VirtualMachinesView,
  ),
  storage: lazyComponent(
    async () => (await import('../../console/features/storage/storage-view.tsx')).StorageView,
  ),
  backups: lazyComponent(
    async () => (await import('../../console/features/backups/backups-view.tsx')).BackupsView,
  ),
  library: lazyComponent(
    async () => (await import('../../console/features/library/library-view.tsx')).LibraryView,
  ),
  jobs: lazyComponent(async () => (await import('../../console/features/jobs/jobs-view.tsx')).JobsView),
  services: lazyComponent(
    async () => (await import('../../console/features/services/services-view.tsx')).ServicesView,
  ),
  events: lazyComponent(
    async () => (await import('../../console/features/events/events-view.tsx')).EventsView,
  ),
  outages: lazyComponent(
    async () => (await import('../../console/features/outages/outages-view.tsx')).OutagesView,
  ),
  ...SLOTS.views,
};

/** Preloads a view that is about to be shown. A failure is ignored here, because rendering the view reports it. */
export const loadView = async (name: ViewName): Promise<void> => {
  await COMPONENTS[name]?.load?.().catch(() => {});
};

export function View({ name, context }: { name: ViewName; context: Context }) {
  const hasTabs = useDatacenter(({ tables }) => name !== 'hosts' || tables.sites.size > 0);
  const Chosen = COMPONENTS[name];
  return (
    <Part key={name} name={`The ${viewRowOf(name).title} view`}>
      <ViewTabsContext value={hasTabs ? countedTabsOf(name) : null}>
        {Chosen && <Chosen {...context} {...piecesFor(context)} />}
      </ViewTabsContext>
    </Part>
  );
}
