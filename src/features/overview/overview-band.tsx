/** The headline band. In an untouched datacenter, it offers a failover with one click. */
import { useState } from 'react';
import { useRunAction } from '../../api/client/run-action.tsx';
import { isUntouched, useInject } from '../../view-models/film/first-failover.ts';
import { Band, useHeadline } from '../../components/headline-band.tsx';
import type { Headline } from '../../view-models/headline/headline.ts';
import type { Host } from '../../domain/records/hardware.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDerived, useReadOnly } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import { useIsColumn, useIsTouch } from '../../ui/layout/column.ts';
import { useBusinessImpact, useServiceProblems } from '../../api/client/impact.ts';
import { QuickerWay } from './quicker-way.tsx';
import { useTolerated } from './use-tolerated.ts';

/**
 * The host to fail in the first failover. Prefers the second node, because the first owns the witness, whose takeover
 * would distract.
 */
export const firstHostToFail = stableValue(
  (state: DatacenterState): Pick<Host, 'id' | 'name'> | undefined => {
    // A lesson or a drill has its own task.
    if (!isUntouched(state) || state.exercise) return undefined;
    const nodes = [...state.tables.hosts.values()].filter(({ node, vms }) => node !== null && vms.length > 0);
    const host = nodes.at(1) ?? nodes.at(0);
    return host && { id: host.id, name: host.name };
  },
);

const welcome = (isTouch: boolean): Headline => ({
  tone: 'calm',
  sentence: 'A simulated Hyper-V cluster. Break it.',
  detail: `${isTouch ? 'Tap' : 'Click'} anything below.`,
});

export function OverviewBand() {
  const headline = useHeadline(useServiceProblems()?.troubled, useBusinessImpact());
  const isFirst = useDerived(firstHostToFail) !== undefined;
  const isTouch = useIsTouch();
  const isColumn = useIsColumn();
  const tolerated = useTolerated(headline);
  const baseHeadline = isFirst && headline.tone === 'calm' ? welcome(isTouch) : tolerated;
  return (
    <Band headline={baseHeadline}>
      {!isColumn && <QuickerWay />}
      {/* A datacenter can start with a warning, which must not hide the button for its first failover. */}
      {!isColumn && headline.tone !== 'error' && <FirstButton />}
      {/* The first screen has no room for one more control. */}
      {!isColumn && !isFirst && (
        <a
          className="ui-manual"
          href="manual/?view=Overview"
          target="_blank"
          aria-label="Manual"
          title="Manual"
        />
      )}
    </Band>
  );
}

/** Focuses the headline, which reports the result. Buttons that disappear after a click call this. */
export const focusSentence = (): void => document.querySelector<HTMLElement>('.headline h3')?.focus();

export function FirstButton() {
  const hostToFail = useDerived(firstHostToFail);
  const readOnly = useReadOnly();
  const runAction = useRunAction();
  // Blocks a second press, which would be refused. On a slow network the first action takes seconds.
  const [isSent, setSent] = useState(false);
  const inject = useInject((name, args) => runAction(name, args).finally(() => setSent(false)));
  if (!hostToFail) return null;
  const kill = () => {
    setSent(true);
    focusSentence();
    inject({ kind: 'nodePowerLoss', host: hostToFail.id });
  };
  return (
    <Button
      look="primary"
      icon="bolt"
      disabled={readOnly !== undefined}
      title={readOnly}
      onClick={({ detail }) => detail < 2 && !isSent && kill()}
    >
      <span className="overview-line">Cut the power to {hostToFail.name}</span>
    </Button>
  );
}
