/** Completes a new datacenter with its directory, and marks all that the user did not choose as assumed. */
import { DEFAULT_SITE } from '../sites/new-site.ts';
import { can } from '../versions/versions.ts';
import { siteCount, type FormValues } from './values.ts';

type Server = { name: string; vm?: string; site?: string };

/** A file lists at most 64 servers, and two of them may be separate computers. */
const MAX_CONTROLLERS = 62;

/**
 * The machines with that role are the domain controllers. A separate computer is proposed only where the cluster cannot
 * do without: before 2012 R2 it needs one to start, and in two sites each half needs one to reach the witness
 * share (R-1144).
 */
export const serversFor = (
  values: FormValues,
  vms: readonly { name: string; app: string; state?: string }[],
): Server[] => {
  const own = vms
    .filter(({ app, state }) => app === 'domain-controller' && state !== 'off')
    .slice(0, MAX_CONTROLLERS)
    .map(({ name }) => ({ name, vm: name }));
  const { firstSite, name: secondSite } = DEFAULT_SITE;
  const inEachSite = [
    { name: 'DC-A', site: firstSite },
    { name: 'DC-B', site: secondSite },
  ];
  if (siteCount(values) > 1) return [...inEachSite, ...own];
  if (own.length > 0 && can(values.os, 'startsWithoutDirectory')) return own;
  return [...(values.secondSite === 'none' ? [{ name: 'DC1' }] : inEachSite), ...own];
};

const ASSUMED: Record<string, readonly string[] | undefined> = {
  sites: ['name'],
  siteLinks: ['name', 'mbits', 'km'],
  hosts: ['name', 'site', 'cluster', 'ramMB', 'logicalCpus', 'install'],
  arrays: ['name', 'site', 'model', 'capacityMB', 'iops'],
  pools: ['name', 'drives', 'driveGB'],
  clusters: ['name', 'quorumModel', 'switches', 'volumes'],
  vms: ['name', 'app', 'guest', 'ramMB', 'vcpus', 'diskMB', 'on', 'replica', 'offlineAction'],
  servers: ['name', 'site'],
};

export const asProposal = <File extends object>(file: File): File =>
  Object.fromEntries(
    Object.entries(file).map(([list, rows]: [string, object[]]) => {
      const fields = ASSUMED[list];
      return [list, fields ? rows.map((row) => ({ ...row, assumed: [...fields] })) : rows];
    }),
  ) as File;
