/** All rules of a drill and the points for each check, for a learner who asks for them. */
import { DEFAULT_OS, OS_NAMES } from '../../../../simulation/domain/versions/cluster-os.ts';
import {
  LONGEST_INTERRUPTION,
  ESSENTIALS,
  FULL_SCORE,
  HINT_PRICE,
  PASSING_SCORE,
  GUESS_PRICE,
  LEVELS,
  GRACE_MS,
} from '../../../../simulation/domain/exercise/drill.ts';
import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { ESX_NAMES } from '../../../../simulation/domain/vmware/esx.ts';
import { formatDuration, formatQuantity } from '../../../../lib/format/format.ts';
import { useClockText } from '../../../../console/store/clock.ts';
import { useDatacenter } from '../../../../console/store/hooks.tsx';
import { Marked } from '../../prose.tsx';

export function Counted({ title, rows }: { title: string; rows: { text: string; points?: number }[] }) {
  if (rows.length === 0) return null;
  return (
    <section className="desk-rules">
      <h3>{title}</h3>
      <ul>
        {rows.map(({ text, points }, index) => (
          <li key={index}>
            <div>
              <Marked text={text} />
            </div>
            {points && <span className="ui-muted">{formatQuantity(points, 'point')}</span>}
          </li>
        ))}
      </ul>
    </section>
  );
}

function WhatCounts({ drill }: { drill: ShownDrill }) {
  const { checks, questions, repairs, work, disaster } = drill;
  const points = questions.reduce((sum, one) => sum + one.points, 0);
  const asked = (text: string) => (questions.length > 0 ? [{ text, points }] : []);
  const essentials = [
    ...checks.filter(({ essential }) => essential),
    ...asked(ESSENTIALS.answers(questions.length)),
    ...(repairs.length + work.length > 0 && !disaster?.runbook ? [{ text: ESSENTIALS.cause }] : []),
    ...(drill.evidenceKinds.length > 0 ? [{ text: ESSENTIALS.evidence }] : []),
    { text: disaster?.runbook ? ESSENTIALS.spared : ESSENTIALS.harm },
  ];
  return (
    <>
      <Counted title="Essential to pass" rows={essentials} />
      <Counted title="Optional" rows={checks.filter(({ essential }) => !essential)} />
    </>
  );
}

/**
 * Lists the hosts' operating systems. A clustered host counts with its cluster's version, because a host that was
 * reinstalled with another version may be the hidden fault.
 */
const useVersions = (): string =>
  useDatacenter(({ tables: { hosts, clusters } }) => {
    const names = [...hosts.values()].map(({ esx, os, cluster }) =>
      esx ? ESX_NAMES[esx.version] : OS_NAMES[(cluster && clusters.get(cluster)?.os) ?? os ?? DEFAULT_OS],
    );
    return listed([...new Set(names)]);
  });

export function Rules({ drill }: { drill: ShownDrill }) {
  const clockText = useClockText();
  const versions = useVersions();
  return (
    <>
      <p className="ui-muted">
        {versions} · {LEVELS[drill.level]}, about {drill.takes}
      </p>
      <WhatCounts drill={drill} />
      <section className="desk-rules">
        <h3>Rules</h3>
        <ul>
          <li>
            The drill ends at {clockText(drill.endMs)}.
            {!drill.disaster && ' The console shows only what an administrator would see.'}
            {drill.disaster?.runbook &&
              ` A service may be back ${formatDuration(GRACE_MS)} later than in the runbook.`}
          </li>
          <li>Pausing, speeding up and finishing early cost nothing.</li>
          <li>
            {PASSING_SCORE} of {FULL_SCORE} points pass, if every essential condition is met.
            {drill.hintsLeft > 0 && ` A hint costs ${HINT_PRICE}.`}
            {drill.repairs.length + drill.work.length > 0 && ` A useless repair costs ${GUESS_PRICE}.`}
            {` A needless restart of a healthy host or virtual machine costs ${GUESS_PRICE}.`} Stopping and
            starting it counts as a restart. A dangerous answer or action fails the drill.
          </li>
          <li>
            Unless the task needs it, do not stop a healthy machine for more than{' '}
            {formatDuration(LONGEST_INTERRUPTION)}
            {!drill.disaster?.runbook && ', weaken a setting, leave a checkpoint, or leave a node paused'}.
            Such harm fails the drill.
          </li>
        </ul>
      </section>
    </>
  );
}
