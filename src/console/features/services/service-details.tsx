/** The details of a service: its state, machines, dependencies and outages. */
import { Fragment, type ReactNode } from 'react';
import { useAnswer } from '../../api-hooks/use-current.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { amountText, countedText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { dependenciesOf } from '../../../simulation/domain/services/dependency-order.ts';
import type { MemberId, ServiceDependency } from '../../../simulation/domain/services/service.ts';
import { serviceSentence, type ServiceStatus } from '../../../simulation/domain/services/status.ts';
import { outageLengthText } from '../../../simulation/domain/services/length-text.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { capitalizedCause } from '../../components/service-state.tsx';
import { formatCount, formatDuration } from '../../../lib/format/format.ts';
import { isFrozenIn } from '../../store/selectors/blocked.ts';
import { useDateTimeText } from '../../store/date-clock.ts';
import { machineOfMember } from '../../store/selectors/service-members.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { PlainTable } from '../../ui/controls/plain-table.tsx';
import { PropertyColumns, PropertyList } from '../../ui/controls/property-list.tsx';
import { Tabs } from '../../ui/controls/tabs.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { DependencyGraph } from './dependency-graph.tsx';
import { serviceDowntimeText } from './service-columns.tsx';
import { hasOnlyIndirectUsers, type ShownService } from './shown-service.ts';
import { isUnpriced } from '../../../simulation/domain/services/counted-under.ts';
import { EquipmentOutage } from './equipment-outage.tsx';
import { OWN_TARGET_NAMES, OWN_TARGET_LABELS } from '../../../simulation/domain/targets/own-targets.ts';

type DetailsProps = Pick<ViewProps, 'tab' | 'onTab' | 'onSelect' | 'goTo'> & {
  service: ShownService;
  all: readonly ShownService[];
  currency: string;
};

const MAX_MACHINES = 12;

const inLine = (items: readonly ReactNode[], separator = ', '): ReactNode =>
  items.length === 0
    ? 'None'
    : items.map((item, i) => (
        <Fragment key={i}>
          {i > 0 && separator}
          {item}
        </Fragment>
      ));

/** A member of a service. A guest cluster links to its active node, and an external server has no link. */
function Machine({ id, down, goTo }: { id: MemberId; down: string | false } & Pick<ViewProps, 'goTo'>) {
  const name = useNameOf()(id);
  const vm = useDatacenter(({ tables }) => machineOfMember(tables, id));
  const isFrozen = useDatacenter((state) => vm !== undefined && isFrozenIn(state, vm));
  const isSlow = useDatacenter(({ tables }) => Boolean(vm && tables.vms.get(vm)?.fromStore));
  return (
    <>
      {vm ? <LinkButton onClick={() => goTo('virtual-machines', vm)}>{name}</LinkButton> : name}
      {isFrozen ? ' (frozen)' : down ? ` (${down})` : isSlow && ' (slow, from a backup)'}
    </>
  );
}

const isGuestCluster = (id: MemberId): boolean => id.startsWith('guestCluster:');

const holdsText = ({ holdsMs }: ServiceDependency): string =>
  holdsMs === 0 ? '' : ` (after ${formatDuration(holdsMs)})`;

/** A service of several parts has redundancy only where a part has. */
const partsRedundancyText = (parts: readonly MemberId[][], split: boolean): string => {
  const spared = parts.filter((part) => (part.length > 1 && !split) || part.some(isGuestCluster));
  if (spared.length === 0) return 'None: it needs every machine';
  return spared.length === parts.length
    ? 'Each machine that it needs can be replaced'
    : 'Only for some machines';
};

const redundancyText = ({ machines, parts = [], split }: ServiceStatus): string => {
  if (parts.length > 1) return partsRedundancyText(parts, split);
  if (machines.length > 1 && !split) return 'Any machine can take over';
  const isClustered = machines.length > 0 && machines.every(isGuestCluster);
  if (isClustered) return 'Another node of the guest cluster can take over';
  return machines.length > 1 ? 'None: each machine has its own users' : 'None';
};

const costsOf = (service: ServiceStatus, all: readonly ServiceStatus[], currency: string) => {
  const { name, stakePerHour, cost, countedUnder, isComplete } = service;
  if (isUnpriced(service))
    return [{ name: 'Cost', value: 'no price: the service is set to lose no work and no sales' }];
  const total = !isComplete && cost === 0 ? 'none known' : countedText(cost, currency, isComplete);
  const stopsOthers = all.some(({ needs }) => needs.some((it) => it.service === name && it.holdsMs < HOUR));
  return [
    {
      name: 'An hour down',
      value: `${amountText(stakePerHour, currency)} at this time${stopsOthers ? ', with its dependents' : ''}`,
    },
    {
      name: 'Cost',
      value:
        countedUnder.length > 0
          ? `counted under ${listed(countedUnder)}`
          : `${total}${stopsOthers ? ' for this service alone' : ''}`,
    },
  ];
};

const targetsOf = (service: ServiceStatus) =>
  OWN_TARGET_NAMES.flatMap((name) => {
    const minutes = service[name];
    return minutes === undefined
      ? []
      : { name: OWN_TARGET_LABELS[name], value: formatDuration(minutes * MINUTE) };
  });

/** Lists the machines that are down first. A few machines in several parts are written as Setup has them. */
function RunsOn({ service, goTo }: Pick<DetailsProps, 'service' | 'goTo'>) {
  const { machines, parts = [], down, role } = service;
  const isDown = new Set(down);
  // A role can stop while its machine runs.
  const downWords = role ? 'not providing it' : 'unavailable';
  const machine = (id: MemberId) => (
    <Machine key={id} id={id} down={isDown.has(id) && downWords} goTo={goTo} />
  );
  if (parts.length > 1 && machines.length <= MAX_MACHINES)
    return inLine(
      parts.map((part) => inLine(part.map(machine), ' or ')),
      ', and ',
    );
  const shown = [...down, ...machines.filter((id) => !isDown.has(id))].slice(0, MAX_MACHINES);
  const more = machines.length - shown.length;
  return inLine([...shown.map(machine), ...(more > 0 ? [`and ${formatCount(more)} more`] : [])]);
}

function Overview({ service, all, currency, onSelect, goTo }: DetailsProps) {
  const { name, state, since, trouble, needs, uses } = service;
  const clock = useDateTimeText();
  const link = (other: string) => <LinkButton onClick={() => onSelect(other)}>{other}</LinkButton>;
  const dependents = all.filter((other) => dependenciesOf(other).includes(name));
  return (
    <>
      {trouble && (
        <p className="services-sentence">
          <strong>{serviceSentence({ name, state, ...trouble })}</strong> {trouble.notice}
        </p>
      )}
      <PropertyColumns>
        <PropertyList
          properties={[
            {
              name: state,
              value: service.hasJustChanged
                ? ''
                : since === null
                  ? 'since the start'
                  : `since ${clock(since)}`,
            },
            {
              name: 'Users',
              value: hasOnlyIndirectUsers(service)
                ? 'those of the services that need it'
                : `${formatCount(service.sessions)} now, ${formatCount(service.users)} at the peak`,
            },
            { name: 'Downtime', value: serviceDowntimeText(service) },
            ...costsOf(service, all, currency),
            ...targetsOf(service),
          ]}
        />
        <PropertyList
          properties={[
            {
              name: 'Runs on',
              value: <RunsOn service={service} goTo={goTo} />,
            },
            {
              name: 'Redundancy',
              value: redundancyText(service),
            },
          ]}
        />
        <PropertyList
          properties={[
            {
              name: 'Needs',
              value: inLine(
                needs.map((it) => (
                  <Fragment key={it.service}>
                    {link(it.service)}
                    {holdsText(it)}
                  </Fragment>
                )),
              ),
            },
            ...(uses.length > 0 ? [{ name: 'Uses', value: inLine(uses.map(link)) }] : []),
            {
              name: 'Needed by',
              value: inLine(
                dependents.map((other) => {
                  const need = other.needs.find((it) => it.service === name);
                  return (
                    <Fragment key={other.name}>
                      {link(other.name)}
                      {need ? holdsText(need) : ' (only uses it)'}
                    </Fragment>
                  );
                }),
              ),
            },
          ]}
        />
      </PropertyColumns>
    </>
  );
}

function Outages({ name }: { name: string }) {
  const found = useAnswer('serviceOutages', { query: { service: name } }).data;
  const clock = useDateTimeText();
  const last = found?.items.toSorted((a, b) => a.from - b.from).at(-1);
  return (
    <>
      <PlainTable
        title={
          found && found.total > found.items.length ? `The latest ${found.items.length} outages` : 'Outages'
        }
        rows={found?.items ?? []}
        rowId={({ from }) => String(from)}
        emptyText={found ? `${name} has always been available.` : 'Loading outages…'}
        columns={[
          { title: 'Began', cell: ({ from }) => clock(from) },
          { title: 'State', cell: outageLengthText },
          { title: 'Cause', cell: ({ cause }) => capitalizedCause(cause) },
          { title: 'What users noticed', cell: ({ notice }) => notice },
        ]}
      />
      {last?.member?.startsWith('server:') && <EquipmentOutage outage={last} />}
    </>
  );
}

export function ServiceDetails(props: DetailsProps) {
  const { name } = props.service;
  return (
    <Tabs
      label={`Details of ${name}`}
      subject={name}
      value={props.tab}
      onChange={props.onTab}
      tabs={[
        { id: 'overview', title: 'Overview', content: () => <Overview {...props} /> },
        {
          id: 'dependencies',
          title: 'Dependencies',
          content: () => <DependencyGraph services={props.all} selected={name} onSelect={props.onSelect} />,
        },
        { id: 'outages', title: 'Outages', content: () => <Outages name={name} /> },
      ]}
    />
  );
}
