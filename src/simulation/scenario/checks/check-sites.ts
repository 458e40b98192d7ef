/** Checks sites, their links, and the hosts, arrays and servers in them. */
import { checkKnown, checkUnique } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import { worksInSites } from '../../domain/sites/new-site.ts';

const checkLinks = ({ siteLinks = [] }: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  checkUnique(
    siteLinks.map(({ name }, i) => ({ name, path: ['siteLinks', i, 'name'] })),
    'link',
    report,
  );
  siteLinks.forEach(({ between }, i) => {
    const path = ['siteLinks', i, 'between'];
    if (!between.every((site, j) => checkKnown(site, index.sites, 'site', [...path, j], report))) return;
    const [a, b] = between;
    if (a === b) return report(path, `Both ends of the link are in ${a}.`, 'Name two different sites.');
    const other = siteLinks.slice(0, i).find((link) => link.between.includes(a) && link.between.includes(b));
    if (other)
      report(
        path,
        `The link ${other.name} already connects ${a} and ${b}.`,
        'Remove this link, and add its bandwidth to the other one.',
      );
  });
};

const checkMembers = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  for (const kind of ['hosts', 'arrays'] as const)
    file[kind].forEach(({ name, site }, i) => {
      if (site !== undefined) checkKnown(site, index.sites, 'site', [kind, i, 'site'], report);
      else if (index.sites.size > 0)
        report([kind, i, 'site'], `The datacenter has sites, but ${name} is in none of them.`, 'Add "site".');
    });
  file.servers.forEach(({ site, vm }, i) => {
    const path = ['servers', i, 'site'];
    if (site !== undefined && checkKnown(site, index.sites, 'site', path, report) && vm !== null)
      report(path, `${vm} is a virtual machine, so it is in the site of its host.`, 'Remove this field.');
  });
};

/** A host reaches only the arrays of its own site, so the LUNs that it starts with must be there. */
const checkStorage = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  const siteOf = new Map(file.arrays.flatMap(({ luns, site }) => luns.map(({ name }) => [name, site])));
  const apart = (host: string, lun: string | null): string | null => {
    const [here, there] = [index.hosts.get(host)?.site, siteOf.get(lun ?? '')];
    return here && there && here !== there && index.sites.has(here) && index.sites.has(there)
      ? `${host} is in ${here} and cannot reach ${lun}, which is in ${there}.`
      : null;
  };
  const isAccepted = (lun: string | null) => index.luns.get(lun ?? '')?.presentedTo !== undefined;
  file.vms.forEach(({ on, luns, state }, i) => {
    const reason = luns
      .map((lun) => (state === 'off' && isAccepted(lun) ? null : apart(on, lun)))
      .find((one) => one !== null);
    if (reason) report(['vms', i, 'on'], reason, 'Choose a host and LUNs in the same site.');
    const { nodes = [], os } = index.clusters.get(index.clusterOf.get(on) ?? '') ?? {};
    const unmounted = luns
      .filter((lun) => !worksInSites(index.luns.get(lun)?.kind, os) && !isAccepted(lun))
      .flatMap((lun) => nodes.flatMap((node) => apart(node, lun) ?? []));
    if (!reason && unmounted.length > 0)
      report(
        ['vms', i, 'luns'],
        unmounted[0],
        'Use plain LUNs for a cluster in several sites, or Cluster Shared Volumes with Windows Server 2016 or later.',
      );
  });
  file.clusters.forEach(({ nodes, witness }, i) => {
    const reason = nodes.map((node) => apart(node, witness)).find((one) => one !== null);
    if (reason && !(isAccepted(witness) && nodes.some((node) => apart(node, witness) === null)))
      report(
        ['clusters', i, 'witness'],
        reason,
        'Use a file share witness (NFSM) for a cluster in several sites.',
      );
  });
};

export const checkSites = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  const { sites = [] } = file;
  checkUnique(
    sites.map(({ name }, i) => ({ name, path: ['sites', i, 'name'] })),
    'site',
    report,
  );
  checkUnique(
    sites.flatMap(({ fileServers }, i) =>
      fileServers.map((name, j) => ({ name, path: ['sites', i, 'fileServers', j] })),
    ),
    'file server',
    report,
  );
  checkLinks(file, index, report);
  checkMembers(file, index, report);
  if (sites.length > 0) checkStorage(file, index, report);
};
