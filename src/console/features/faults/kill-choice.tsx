import { useEffect, useId, useRef, useState } from 'react';
import { useDatacenter } from '../../store/hooks.tsx';
import type { HostRow } from '../../store/selectors/hosts/host-rows.ts';
import { withheldForecast } from '../../store/window/withheld-forecast.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Calculating, KillForecast } from './kill-forecast.tsx';

export const isOff = ({ power }: HostRow): boolean => power === 'off';

type KillChoiceProps = { host: HostRow; disabled: boolean; onKill: () => void };

/** One node's Kill button with its forecast. */
export function KillChoice({ host, disabled, onKill }: KillChoiceProps) {
  const id = useId();
  return (
    <li className="kill-choice">
      <Button icon="bolt" disabled={disabled || isOff(host)} aria-describedby={id} onClick={onKill}>
        <span>Kill {host.name}</span>
      </Button>
      <div id={id}>
        <Consequences host={host} />
      </div>
    </li>
  );
}

/** `isAlone` means that the dialog shows only this node, and so has space for the phase bar. */
type ConsequencesProps = { host: HostRow; isAlone?: boolean };

export function Consequences({ host, isAlone = false }: ConsequencesProps) {
  const withheld = useDatacenter(withheldForecast);
  if (withheld) return <p className="ui-muted">{withheld}</p>;
  return isOff(host) ? <p>Already powered off.</p> : <WhileInSight host={host} isAlone={isAlone} />;
}

/** In a list of nodes, requests a forecast only while the entry is scrolled into view. */
function WhileInSight({ host, isAlone }: Required<ConsequencesProps>) {
  const box = useRef<HTMLDivElement>(null);
  const [isInSight, setInSight] = useState(false);
  useEffect(() => {
    if (typeof IntersectionObserver === 'undefined') return undefined;
    const observer = new IntersectionObserver((entries) => setInSight(entries.at(-1)!.isIntersecting));
    observer.observe(box.current!);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={box} className="kill-consequences" aria-live={isAlone ? 'polite' : undefined}>
      {isAlone || isInSight ? <KillForecast host={host} hasBar={isAlone} /> : <Calculating />}
    </div>
  );
}
