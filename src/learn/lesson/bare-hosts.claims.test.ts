import { expect } from 'vitest';
import type { LessonAction } from '../model/lesson.ts';
import { checkClaims, here, shown, stated } from './testing/claims.ts';
import type { Learner } from './testing/learner.ts';
import { fault, LATER } from './testing/moves.ts';

const host = 'HVNODE01';
const FEATURES: LessonAction = { do: 'installFeatures', host, clustering: true, multipath: true };
const CREATE: LessonAction = { do: 'createCluster', name: 'C', nodes: [host], ignoreFailedTests: true };
const connected = (learner: Learner, choices = {}) =>
  learner.act(FEATURES, { do: 'connectIscsi', host, multipath: true, persistent: true, ...choices });
const restarted = (learner: Learner) => learner.act({ do: 'restartHost', host }).wait(LATER);

checkClaims('from-bare-hosts', [
  shown('On one host.'),
  stated('definition', 'A forgotten step shows at one of three times:'),
  here(
    'At once: a host without the clustering feature cannot become a node, and a blank disk cannot become a shared volume.',
    (begin) => {
      expect(() => begin().act(CREATE)).toThrow('refused');
      const share: LessonAction = { do: 'presentLun', lun: 'Data', cluster: 'C', kind: 'csv' };
      const learner = connected(begin())
        .act(CREATE, { do: 'createLun', name: 'Data', sizeMB: 4_096, kind: 'plain' })
        .wait(LATER);
      expect(() => learner.act(share)).toThrow('refused');
      learner.act({ do: 'prepareDisk', lun: 'Data', stage: 'formatted' }, share);
    },
  ),
  here('In validation: two iSCSI sessions without MPIO fail a test.', (begin) =>
    connected(begin(), { multipath: false })
      .act(CREATE)
      .wait(LATER)
      .sees({ cluster: 'C', test: 'Validate Microsoft MPIO-Based Disks', result: 'Failed' }),
  ),
  here('At the first failure: a host with one session loses its path together with that network.', (begin) =>
    connected(begin(), { network: 'iSCSI A' })
      .sees({ host, paths: 1 })
      .act(fault('networkDown', { network: 'iSCSI A' }))
      .sees({ host, paths: 0 }),
  ),
  stated('advice', 'So validate a new cluster, and then break each of its parts once.'),
  here('After a restart, a host has only its persistent sessions.', (begin) =>
    restarted(connected(begin(), { persistent: false })).sees({ host, power: 'on', paths: 0 }),
  ),
  here('Without MPIO, the host would still have one path.', (begin) =>
    restarted(connected(begin(), { multipath: false })).sees({ host, paths: 1 }),
  ),
  here('A host reaches the array without a virtual switch.', (begin) =>
    restarted(connected(begin())).sees({ host, paths: 2 }),
  ),
]);
