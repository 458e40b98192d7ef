/** Groups the commands and faults for the list of the dialog. */
import { fieldLabelOf } from '../../api-hooks/form-fields.ts';
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { objectKindOf } from './start-values.ts';

/**
 * The group for each kind of object that a fault affects. The most specific kind comes first, so that faults of host
 * adapters are listed under Networks.
 */
const GROUP_BY_KIND = new Map([
  ['vm', 'Virtual machines'],
  ['guestCluster', 'Virtual machines'],
  ['network', 'Networks'],
  ['lun', 'LUNs'],
  ['array', 'Storage arrays'],
  ['cluster', 'Clusters'],
  ['server', 'Servers'],
  ['site', 'Sites'],
  ['siteLink', 'Sites'],
  ['group', 'Services and applications'],
  ['node', 'Cluster nodes'],
  ['host', 'Hosts'],
]);
const KIND_PRECEDENCE = [...GROUP_BY_KIND.keys()];

export const kindsOf = ({ fields }: ActionForm): string[] =>
  fields.flatMap((field) => {
    const kind = objectKindOf(field);
    return kind === null ? [] : [kind];
  });

/** Returns the lowest index of any of `kinds` in `order`, or `order.length` if none is listed. */
export const rankIn = (order: readonly string[], kinds: readonly string[]): number =>
  Math.min(...kinds.map((kind) => order.indexOf(kind)).filter((at) => at >= 0), order.length);

export const menuGroupOf = (form: ActionForm): string => {
  if (form.fault === null) return form.tag;
  const kinds = kindsOf(form);
  const kind = KIND_PRECEDENCE.at(rankIn(KIND_PRECEDENCE, kinds)) ?? kinds.at(0);
  return kind === undefined ? 'Datacenter' : (GROUP_BY_KIND.get(kind) ?? fieldLabelOf(kind));
};
