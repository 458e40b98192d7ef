/** The tests of a cluster with Storage Spaces Direct, in place of those of an array. */
import { freeMB, reserveMB, LAYOUTS } from '../../../domain/pools/layouts.ts';
import { counted } from '../../../domain/text/listed.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import { poolOfCluster, volumesIn } from '../../hardware/pools.ts';
import { listedNames, checkResult, verb, warning, type ValidationCheck } from './context.ts';

export const poolHealth: ValidationCheck = ({ world, cluster }) => {
  const found = poolOfCluster(world, cluster.id)!;
  const volumes = volumesIn(world, found.id);
  const inState = (...states: string[]) => volumes.filter(({ inPool }) => states.includes(inPool!.state));
  const [offline, degraded] = [inState('detached', 'lost'), inState('degraded')];
  const lacking = found.pool.servers.filter(({ out }) => out.length > 0);
  return checkResult(`All drives and volumes of ${found.name} are healthy.`, [
    ...(offline.length > 0
      ? [
          warning(
            offline,
            `${listedNames(offline)} ${verb(offline, 'is', 'are')} offline.`,
            'Follow the recovery plan in the Overview.',
          ),
        ]
      : []),
    ...(degraded.length > 0
      ? [
          warning(
            degraded,
            `${listedNames(degraded)} ${verb(degraded, 'is', 'are')} degraded.`,
            'Do not restart a server before the storage jobs have finished.',
          ),
        ]
      : []),
    ...lacking.map(({ host, out }) =>
      warning(
        [world.hosts[host]],
        `${world.hosts[host].name} has ${counted(out.length, 'drive')} out of use.`,
        'Replace failed drives, and put back those that were pulled.',
      ),
    ),
  ]);
};

/** Microsoft advises two ports of 10 Gbit/s or more. */
const MIN_GBITS = 10;

export const poolDesign: ValidationCheck = ({ world, cluster }) => {
  const found = poolOfCluster(world, cluster.id)!;
  const { length } = found.pool.servers;
  const volumes = volumesIn(world, found.id);
  const [free, reserve] = [Math.max(0, freeMB(found.pool, volumes)), reserveMB(length, found.pool)];
  const weak = volumes.filter(({ inPool }) => inPool!.resiliency === 'twoWayMirror');
  const fast = cluster.networks
    .map((id) => world.networks[id])
    .filter(({ role, gbits = 1 }) => role !== 0 && gbits >= MIN_GBITS);
  const findings = [
    free < reserve - 1 &&
      warning(
        [found],
        `${found.name} has ${formatMB(free)} of unallocated space, less than the advised reserve of ${formatMB(reserve)}.`,
        'Add drives, or free space in the pool.',
      ),
    weak.length > 0 &&
      warning(
        weak,
        `${listedNames(weak)} ${verb(weak, 'is a two-way mirror', 'are two-way mirrors')}, which a failed drive takes offline while another server restarts.`,
        `Move the virtual machines to a new ${LAYOUTS[length > 2 ? 'threeWayMirror' : 'nestedMirror'].label.toLowerCase()}.`,
      ),
    fast.length < 2 &&
      warning(
        [cluster],
        `The storage traffic of ${cluster.name} has ${counted(fast.length, 'cluster network')} of ${MIN_GBITS} Gbit/s or more.`,
        'Connect the servers with two such networks.',
      ),
  ];
  return checkResult(
    `${found.name} has its reserve and two fast networks, and its volumes survive two failures.`,
    findings.filter((it) => it !== false),
  );
};
