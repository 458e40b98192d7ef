import { useEffect, useRef, useState } from 'react';
import { useHostLoss } from '../../explain/host-loss.ts';
import { useRestarts } from '../../client/restarts.ts';
import type { HostId } from '../../domain/ids.ts';
import { useNameOf } from '../../store/hooks.tsx';
import { Outlook } from '../../ui/outlook.tsx';
import { PhaseBar } from '../../ui/phase-bar.tsx';

/** The downtime of the virtual machine that restarts last. In a list of nodes, it is requested only while it is in sight. */
export function KillDowntime({ host, isAlone = false }: { host: HostId; isAlone?: boolean }) {
  const box = useRef<HTMLDivElement>(null);
  const [isInSight, setInSight] = useState(false);
  useEffect(() => {
    if (typeof IntersectionObserver === 'undefined') return undefined;
    const observer = new IntersectionObserver((entries) => setInSight(entries.at(-1)!.isIntersecting));
    observer.observe(box.current!);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={box} className="kill-downtime" aria-live={isAlone ? 'polite' : undefined}>
      {(isAlone || isInSight) && <Slowest host={host} hasBar={isAlone} />}
    </div>
  );
}

function Slowest({ host, hasBar }: { host: HostId; hasBar: boolean }) {
  const nameOf = useNameOf();
  const loss = useHostLoss(host);
  const restarts = useRestarts(host, loss);
  if (restarts === undefined) return <p className="ui-muted">Calculating the downtime…</p>;
  if (!restarts?.length || restarts.some(({ outcome }) => outcome === 'unknown'))
    return <Outlook>The downtime cannot be predicted.</Outlook>;
  const uncertain = restarts.find(({ outcome }) => outcome === 'uncertain');
  if (uncertain)
    return <Outlook>{nameOf(uncertain.vm)} may stay down, depending on where the others restart.</Outlook>;
  const cutOff = restarts.find(({ outcome }) => outcome === 'unreachable');
  if (cutOff)
    return (
      <Outlook>
        {nameOf(cutOff.vm)} {cutOff.to ? `will restart on ${nameOf(cutOff.to)},` : 'may restart on a node'}{' '}
        where users cannot reach it.
      </Outlook>
    );
  const back = restarts.filter(({ downtime }) => downtime !== null);
  if (back.length === 0) return <Outlook>No virtual machine will restart.</Outlook>;
  const { vm, downtime, phases } = back.reduce((a, b) => (b.downtime!.ms > a.downtime!.ms ? b : a));
  const down = restarts.length - back.length;
  return (
    <>
      <Outlook>
        {nameOf(vm)} will be unavailable {back.length > 1 && down === 0 && 'the longest, '}for{' '}
        <strong>{loss.downtimeText(downtime!)}</strong>.
        {down > 0 && ` ${down} of ${restarts.length} will stay down.`}
      </Outlook>
      {hasBar && <PhaseBar label={`Restart of ${nameOf(vm)}`} phases={phases} />}
      {hasBar && downtime!.leastMs < downtime!.mostMs && (
        <p className="ui-muted">Nine out of ten restarts fall within this range.</p>
      )}
    </>
  );
}
