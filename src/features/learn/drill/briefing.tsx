import { DEFAULT_OS, OS_NAMES } from '../../../domain/cluster-os.ts';
import { FULL_SCORE, HINT_PRICE, PASSING_SCORE, guessPrice, LEVELS } from '../../../domain/learn/drill.ts';
import type { ShownDrill } from '../../../domain/learn/exercise.ts';
import { listed } from '../../../domain/text/listed.ts';
import { ESX_NAMES } from '../../../domain/vmware/esx.ts';
import { formatQuantity } from '../../../format/format.ts';
import { useClockText } from '../../../store/clock.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { useIsTouch } from '../../../ui/layout/column.ts';
import { Marked, Prose } from '../prose.tsx';
import { PageTop, Section } from './section.tsx';

/** The words of the list in Learn. */

function WhatCounts({ drill: { checks, questions } }: { drill: ShownDrill }) {
  const asked = {
    text: `Answer ${formatQuantity(questions.length, 'question')} in this panel`,
    points: questions.reduce((sum, { points }) => sum + points, 0),
  };
  return (
    <Section title="What counts">
      <ul className="drill-rows">
        {[...checks, ...(questions.length > 0 ? [asked] : [])].map(({ text, points }, index) => (
          <li key={index}>
            <div>
              <Marked text={text} />
            </div>
            <span className="ui-muted">{formatQuantity(points, 'point')}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** A host that was reinstalled with another version may be the hidden fault, so its cluster speaks for it. */
const useVersions = (): string =>
  useDatacenter(({ tables: { hosts, clusters } }) => {
    const names = [...hosts.values()].map(({ esx, os, cluster }) =>
      esx ? ESX_NAMES[esx.version] : OS_NAMES[(cluster && clusters.get(cluster)?.os) ?? os ?? DEFAULT_OS],
    );
    return listed([...new Set(names)]);
  });

export function Briefing({ drill }: { drill: ShownDrill }) {
  const clockText = useClockText();
  const isTouch = useIsTouch();
  const versions = useVersions();
  return (
    <>
      <PageTop label="Briefing">
        <p className="ui-muted">
          {versions} · {LEVELS[drill.level]}, about {drill.takes}
        </p>
        <Prose text={drill.story} />
      </PageTop>
      <Section title="Your task">
        <Prose text={drill.task} />
      </Section>
      <WhatCounts drill={drill} />
      <Section title="Rules">
        <ul className="drill-bullets ui-muted">
          <li>
            You take over at {clockText(drill.takeoverMs)}, and the drill ends at {clockText(drill.endMs)}.
            The clock waits until you choose Start.
          </li>
          <li>
            Work in the console. It shows only what an administrator would see.{' '}
            {isTouch
              ? 'Tap a host or a virtual machine for its actions, or use the search.'
              : 'Right-click a host or a virtual machine for its actions, or search with Ctrl+K.'}
          </li>
          <li>Pausing, speeding up and finishing early cost nothing.</li>
          <li>
            {PASSING_SCORE} of {FULL_SCORE} points pass.
            {drill.hintsLeft > 0 && ` A hint costs ${HINT_PRICE}.`}
            {drill.format &&
              drill.repairs.length + drill.work.length > 0 &&
              ` A useless repair costs ${guessPrice(drill)}.`}
            {drill.format === 3 &&
              ` A needless restart of a healthy host or machine costs ${guessPrice(drill)}.`}
            {drill.format && ' A dangerous answer or action fails the drill.'}
          </li>
        </ul>
      </Section>
    </>
  );
}
