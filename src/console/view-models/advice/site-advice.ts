/** What a site failover meant for an outage. */
import type { ExplainedOutage } from '../../../simulation/domain/records/outages.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { outcomeText } from '../../../simulation/domain/sites/outcome-text.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';

/**
 * Describes the outcome of the site failover that included the virtual machine during this outage, as long as the site
 * still has its record.
 */
export const failoverAdvice = ({ from, to }: ExplainedOutage, vm: Vm, tables: Tables): string[] =>
  [...tables.sites.values()].flatMap(({ name, failover }) => {
    if (failover === null || failover.workLostMs === null || !failover.vms.includes(vm.id)) return [];
    if (from > (failover.endedAt ?? Infinity) || (to ?? Infinity) < failover.startedAt) return [];
    const nameOf = nameOfIn(tables);
    return `${name} was failed over to ${nameOf(failover.to)}. ${outcomeText({ ...failover, availableAt: null }, { nameOf })}`;
  });
