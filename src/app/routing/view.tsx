/** Renders the current view. Each view but the Overview is a separate chunk. */
import type { CommandName } from '../../api/contract/commands.ts';
import type { DecisionToPresent } from '../../plan/cost/model/to-present.ts';
import type { LoadSubject } from '../../simulation/domain/load/history.ts';
import type { CompareRequest } from '../../simulation/domain/replay/comparison.ts';
import type { ArrayId, ClusterId, HostId, VmId } from '../../simulation/domain/ids.ts';
import type { ReportSection } from '../../console/features/report/sections.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import type { ViewName, ViewProps } from '../../console/ui/layout/view-props.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { DialogPart, Part } from '../../console/ui/loading/part.tsx';
import { ViewTabsContext, type ViewTab } from '../../console/ui/layout/view-tabs.tsx';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { Overview } from '../views/overview.tsx';
import { tabsOf, VIEWS } from '../../console/routing/routing.ts';

const HostsView = lazyComponent(async () => (await import('../views/hosts.tsx')).Hosts);
const VirtualMachinesView = lazyComponent(
  async () =>
    (await import('../../console/features/virtual-machines/virtual-machines-view.tsx')).VirtualMachinesView,
);
const MigrateDialog = lazyComponent(
  async () =>
    (await import('../../console/features/virtual-machines/migrate/migrate-dialog.tsx')).MigrateDialog,
);
const SitesView = lazyComponent(async () => (await import('../views/sites.tsx')).Sites);
const StorageView = lazyComponent(
  async () => (await import('../../console/features/storage/storage-view.tsx')).StorageView,
);
const LibraryView = lazyComponent(
  async () => (await import('../../console/features/library/library-view.tsx')).LibraryView,
);
const JobsView = lazyComponent(
  async () => (await import('../../console/features/jobs/jobs-view.tsx')).JobsView,
);
const ValidationTab = lazyComponent(
  async () => (await import('../../console/features/validation/validation.tsx')).ValidationTab,
);
const Risks = lazyComponent(async () => (await import('../../plan/risks/risks.tsx')).Risks);
const CostView = lazyComponent(async () => (await import('../../plan/cost/cost.tsx')).Cost);
const AssessmentView = lazyComponent(
  async () => (await import('../../plan/assessment/assessment.tsx')).Assessment,
);
const ServicesView = lazyComponent(
  async () => (await import('../../console/features/services/services-view.tsx')).ServicesView,
);
const EventsView = lazyComponent(
  async () => (await import('../../console/features/events/events-view.tsx')).EventsView,
);
const OutagesView = lazyComponent(
  async () => (await import('../../console/features/outages/outages-view.tsx')).OutagesView,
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

const VIEW_PARTS = {
  hosts: HostsView,
  sites: SitesView,
  'virtual-machines': VirtualMachinesView,
  storage: StorageView,
  library: LibraryView,
  jobs: JobsView,
  services: ServicesView,
  'weak-points': Risks,
  cost: CostView,
  assessment: AssessmentView,
  events: EventsView,
  outages: OutagesView,
} satisfies Record<Exclude<ViewName, 'overview'>, unknown>;

/** Preloads a view that is about to be shown. A failure is ignored here, because rendering the view reports it. */
export const loadView = async (name: ViewName): Promise<void> => {
  if (name !== 'overview') await VIEW_PARTS[name].load().catch(() => {});
};

/** Callbacks for the dialogs and actions that belong to the window rather than to one view. */
type ViewCallbacks = {
  onKill: (host: HostId | null) => void;
  onHeal: (host: HostId) => void;
  /** Resumes a node, then offers to bring back the virtual machines that left it. */
  onResume: (host: HostId) => void;
  /** Opens the faults that can be injected into an object, or all faults. */
  onInject: (on: string | null) => void;
  /** Opens the form of a command, prefilled from the object `on`. */
  onCommand: (name: CommandName, on: string | null) => void;
  onFaults: () => void;
  onImport: (...files: File[]) => void;
  onImportAgain: () => void;
  onReport: () => void;
  /** Opens the Report with this section. */
  onPrint: (section: ReportSection) => void;
  onCompare: (request: CompareRequest) => void;
  onPresent: (decision: DecisionToPresent) => void;
};

type ViewSwitchProps = { name: ViewName; props: ViewProps; callbacks: ViewCallbacks; files: LazyFiles };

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

export function View(props: ViewSwitchProps) {
  const hasTabs = useDatacenter(({ tables }) => props.name !== 'hosts' || tables.sites.size > 0);
  return (
    <Part key={props.name} name={`The ${VIEWS.find(({ name }) => name === props.name)!.title} view`}>
      <ViewTabsContext value={hasTabs ? countedTabsOf(props.name) : null}>
        <Chosen {...props} />
      </ViewTabsContext>
    </Part>
  );
}

function Chosen({ name, props, callbacks, files }: ViewSwitchProps) {
  const { onInject, onCommand } = callbacks;
  const why = (vm: VmId, from?: number) => (
    <Part name="The explanation">
      <WhyPane
        vm={vm}
        from={from}
        goTo={props.goTo}
        proofs={(examined, changes) => (
          <Part name="The advice" look="line">
            <ProvedAdvice examined={examined} changes={changes} onCompare={callbacks.onCompare} />
          </Part>
        )}
      />
    </Part>
  );
  const events = (about: string) => (
    <Part name="The list of events">
      <EventsOf about={about} goTo={props.goTo} />
    </Part>
  );
  const validation = (cluster: ClusterId) => (
    <ValidationTab
      {...props}
      cluster={cluster}
      onShow={(practice) => callbacks.onCompare({ practice })}
      onReport={() => callbacks.onPrint('validation')}
    />
  );
  const slots = { charts, performance, events };
  switch (name) {
    case 'overview':
      return <Overview {...props} {...callbacks} />;
    case 'hosts':
      return <HostsView {...props} {...callbacks} slots={{ ...slots, migrate, validation }} />;
    case 'virtual-machines':
      return (
        <VirtualMachinesView {...props} onInject={onInject} onCommand={onCommand} slots={{ ...slots, why }} />
      );
    case 'sites':
      return <SitesView {...props} {...callbacks} replication={replication} />;
    case 'storage':
      return (
        <StorageView {...props} slots={{ ...slots, replication }} onInject={onInject} onCommand={onCommand} />
      );
    case 'library':
      return <LibraryView {...props} onCommand={onCommand} />;
    case 'jobs':
      return <JobsView {...props} onCommand={onCommand} />;
    case 'services':
      return <ServicesView {...props} />;
    case 'weak-points':
      return <Risks {...props} {...callbacks} files={files} />;
    case 'cost':
      return (
        <CostView
          goTo={props.goTo}
          files={files}
          onReport={() => callbacks.onPrint('cost')}
          onImportAgain={callbacks.onImportAgain}
          onPresent={callbacks.onPresent}
        />
      );
    case 'assessment':
      return <AssessmentView {...props} files={files} onImport={callbacks.onImport} />;
    case 'events':
      return <EventsView {...props} onKill={callbacks.onKill} />;
    case 'outages':
      return <OutagesView {...props} onReport={callbacks.onReport} onKill={callbacks.onKill} why={why} />;
  }
}
