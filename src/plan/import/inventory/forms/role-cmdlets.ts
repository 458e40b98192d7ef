/** The cmdlets that list clustered roles and their owners. */
import { compact } from '../../../../lib/tables/fields.ts';
import { CLUSTER, factOf, NAME, nullIfUnset, settingColumn, STATE } from './cluster-columns.ts';
import { form } from './form.ts';
import { itemsIn, LIST_TYPE, RESTART_PRIORITIES, SHORTENED, TRUTH, vocabulary } from './values.ts';

export const owners = form({
  title: 'Get-ClusterOwnerNode',
  platform: 'hyper-v',
  fits: ({ has }) => has('clusterobject', 'ownernodes'),
  fields: {
    name: { ...NAME, headings: 'clusterobject', marksRecord: 'alone' },
    nodes: { label: 'OwnerNodes', headings: 'ownernodes' },
  },
  read: ({ name, nodes }, { facts }) => {
    const isShortened = SHORTENED.test(nodes ?? '');
    facts.owners.push({ of: name!, nodes: itemsIn(nodes?.replace(SHORTENED, '') ?? null), isShortened });
  },
});

const ROLE_STATES = vocabulary('a state of a role', [
  ['online|0', 'on'],
  ['offline|failed|1|2', 'off'],
  ['partialonline|pending|3|4', null],
]);

const CORE_ROLES =
  /^(clustergroup|availablestorage|sddcgroup|clustergruppe|verfugbarerspeicher|groupeducluster|stockagedisponible|[\da-f]{32})$/;

export const roles = form({
  title: 'Get-ClusterGroup',
  platform: 'hyper-v',
  fits: ({ has }) => has('name', 'ownernode') && !has('\\w*(memory|ram)\\w*'),
  fields: {
    name: NAME,
    cluster: CLUSTER,
    state: STATE,
    host: { label: 'OwnerNode', headings: 'ownernode' },
    type: { label: 'GroupType', headings: 'grouptype' },
    priority: { label: 'Priority', headings: 'priority' },
    apart: { label: 'AntiAffinityClassNames', headings: 'antiaffinityclassnames' },
    preferred: { label: 'PreferredOwners', headings: 'preferredowners' },
    possible: { label: 'PossibleOwners', headings: 'possibleowners' },
    resources: settingColumn('resourcecount'),
    failback: { label: 'AutoFailbackType', headings: 'autofailbacktype' },
    threshold: settingColumn('failoverthreshold'),
    period: settingColumn('failoverperiod'),
  },
  read: (row, at) => {
    const role = row.name!;
    const ofVmm = /^SCVMM (.+?)( Resources( ?\(\d+\))?)?$/.exec(role)?.[1];
    const isMachine = row.type === null ? (ofVmm ? true : null) : /^(111|virtualmachine)$/i.test(row.type);
    at.facts.roles.push({
      ...factOf(row.cluster, at),
      place: at.place,
      name: ofVmm ?? role,
      role,
      isMachine,
      isCore: CORE_ROLES.test(compact(role)),
      power: at.meaning(row.state, ROLE_STATES),
      host: row.host,
      clustered: true,
      physical: false,
      priority: isMachine === false ? null : at.meaning(row.priority, RESTART_PRIORITIES),
      antiAffinity: itemsIn(row.apart),
      areRulesListed: at.hasColumn('apart') && !LIST_TYPE.test(row.apart ?? ''),
      preferredOwners: itemsIn(row.preferred),
      possibleOwners: itemsIn(row.possible),
      ...(row.resources && { areResourcesListed: true }),
      autoFailback: at.meaning(row.failback, TRUTH),
      failoverThreshold: nullIfUnset(row.threshold),
      failoverPeriodHours: nullIfUnset(row.period),
    });
  },
});
