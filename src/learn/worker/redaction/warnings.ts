/** The warnings that a learner gets: states that Windows shows, without their causes and repairs. */
import type { WarningFinding, Warning } from '../../../simulation/domain/diagnosis/warnings.ts';

/** A function returns the fields that differ, or null to hide the warning. */
type Mask<K> = 'shown' | 'hidden' | ((warning: Warning & { kind: K }) => Partial<Warning> | null);

/** From outside, a host without power looks like one that was shut down. */
const merelyOff: Mask<'noPower' | 'shutDown'> = ({ host }) => ({
  kind: 'off',
  isIntended: false,
  action: { name: 'startHost', args: { host } },
});

const UNNOTICED: ReadonlySet<string> = new Set(['stolen', 'notPresented']);

/**
 * Problems that no virtual machine or node has noticed yet are for the learner to find, in the lists of hosts and
 * storage.
 */
const MASKS: { [K in WarningFinding['kind']]: Mask<K> } = {
  noPower: merelyOff,
  shutDown: merelyOff,
  off: 'shown',
  shuttingDown: 'shown',
  restarting: 'shown',
  booting: 'shown',
  serviceHung: 'hidden',
  serviceStopping: 'shown',
  serviceStopped: 'shown',
  serviceRestarting: () => ({ obstacle: null }),
  joining: () => ({ obstacle: null }),
  cutOff: 'hidden',
  // Unless a warning has its own time, `since` is the time of its fault.
  quarantined: () => ({ since: null }),
  isolated: () => ({ since: null }),
  paused: 'shown',
  drainFailed: 'shown',
  maintenance: 'shown',
  updating: 'shown',
  mixedMode: 'shown',
  storagePaths: 'hidden',
  noLink: 'hidden',
  array: ({ why }) => (why === 'oneController' ? null : { why: 'unreachable', since: null }),
  lunAccess: ({ how, since }) => (UNNOTICED.has(how) ? null : { since: how === 'lost' ? null : since }),
  witnessFailed: () => ({ lacksDirectory: false }),
  nameFailed: () => ({ lacksDirectory: false }),
  // This warning is a forecast of losing the link.
  witnessAway: 'hidden',
  witnessHasReplicas: 'shown',
  nameOffline: 'shown',
  // While its volumes are online, the health of a pool is for the learner to look up. Windows never says when a repair will end.
  pool: ({ why }) => (why === 'noQuorum' || why === 'detached' ? { until: null } : null),
  // The array shows the state of its replication.
  noCopy: 'shown',
  replica: () => ({ since: null, encrypted: undefined }),
  volumesLost: 'shown',
  storageMaintenance: 'shown',
  evicted: 'shown',
  drivesOut: 'hidden',
  poolFull: 'hidden',
  slowHost: 'hidden',
  slowArray: 'hidden',
  refusesLive: 'hidden',
  checkpointLeft: 'hidden',
};

export const redactWarnings = (warnings: readonly Warning[]): Warning[] =>
  warnings.flatMap((warning) => {
    // The table is typed by kind, which the compiler cannot follow through a union.
    const mask = MASKS[warning.kind] as Mask<WarningFinding['kind']>;
    const seen = mask === 'hidden' ? null : mask === 'shown' ? {} : mask(warning);
    return seen === null
      ? []
      : [
          {
            ...warning,
            ...seen,
            causes: [],
            repairs: [],
            isRepaired: undefined,
            keepsCopiesOf: undefined,
          } as Warning,
        ];
  });
