/** The card in a host's Summary: what would happen if the host failed, or what happened when it did. */
import { useMemo, type CSSProperties, type ReactNode } from 'react';
import { usePowerLossForecast } from '../../../api-hooks/forecasts.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import { hostBlocks } from '../../../view-models/dashboard/host-blocks.ts';
import {
  failureCard,
  forecastCard,
  takeoverBlocks,
  type DowntimeBar,
  type HostCard,
} from '../../../view-models/dashboard/host-card.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { useClockText } from '../../../store/clock.ts';
import { useDatacenter, useNameOf } from '../../../store/hooks.tsx';
import { useDerived } from '../../../store/selectors/rows.ts';
import { stableValue } from '../../../store/memo/stable-rows.ts';
import { withheldForecast } from '../../../store/window/withheld-forecast.ts';
import { Bar } from '../../../ui/controls/bar.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { runAction, type Action } from '../../../ui/menus/action.ts';
import { useChecked } from '../../../ui/menus/checked.ts';
import { Blocks } from '../../../components/dashboard/blocks.tsx';

const MAX_BARS = 7;

function Card({
  title,
  card,
  forecast,
  children,
}: {
  title: string;
  card: HostCard;
  forecast?: 'rough' | 'final';
  children?: ReactNode;
}) {
  const { verdict, detail, tone, warning, bars } = card;
  return (
    <section className="host-card" aria-label={title}>
      <h3>{title}</h3>
      <p className="host-verdict">
        <b data-tone={tone}>{verdict}</b> {detail}
      </p>
      {warning && <StatusBadge status="warning" text={warning} />}
      {children}
      {bars.length > 0 && (
        <Downtimes bars={bars} max={warning ? MAX_BARS - 2 : MAX_BARS} forecast={forecast} />
      )}
    </section>
  );
}

function Downtimes({
  bars,
  max,
  forecast,
}: {
  bars: readonly DowntimeBar[];
  max: number;
  forecast?: 'rough' | 'final';
}) {
  const nameOf = useNameOf();
  const longest = Math.max(...bars.map(({ ms }) => ms ?? 0));
  return (
    <>
      <h4>
        {forecast ? 'Expected downtime' : 'Downtime'}{' '}
        {bars.length > max && (
          <span>
            worst {max} of {bars.length}
          </span>
        )}
      </h4>
      <ul
        className="host-bars"
        aria-busy={forecast === 'rough'}
        style={{ '--bars': Math.min(max, bars.length) } as CSSProperties}
      >
        {bars.slice(0, max).map(({ vm, ms, text, tone }) => (
          <li key={vm}>
            <span title={nameOf(vm)}>{nameOf(vm)}</span>
            {ms === null ? (
              <StatusBadge status="warning" text={text} />
            ) : (
              <>
                <Bar fraction={ms / longest} tone={tone} />
                <span>{text}</span>
              </>
            )}
          </li>
        ))}
      </ul>
    </>
  );
}

function Takeover({ host }: { host: Host }) {
  const { needed, free } = useDerived(
    useMemo(() => stableValue((state) => takeoverBlocks(host, state)), [host]),
  );
  if (needed.length === 0 || free.length === 0) return null;
  const rows = Object.entries({ Needed: needed, Free: free }).map(([label, blocks]) => ({
    label,
    blocks,
    sizeMB: sumOf(blocks, ({ sizeMB }) => sizeMB),
  }));
  return (
    <ul className="host-bars host-takeover">
      {rows.map((row) => (
        <li key={row.label}>
          <span aria-hidden="true">{row.label}</span>
          <Blocks
            {...row}
            scaleMB={Math.max(rows[0].sizeMB, rows[1].sizeMB)}
            frame="none"
            figure={formatMB(row.sizeMB)}
            isFigureBeside
          />
        </li>
      ))}
    </ul>
  );
}

const without = (detail: string): HostCard => ({ verdict: '', detail, bars: [] });

function Forecast({ host }: { host: Host }) {
  const { forecast, isBeingReplaced } = usePowerLossForecast(host.id);
  const nameOf = useNameOf();
  const card =
    forecast && !forecast.refusal
      ? forecastCard(forecast, nameOf)
      : without(forecast === null ? 'The forecast could not be loaded.' : 'Calculating…');
  return (
    <Card title={`If ${host.name} fails`} card={card} forecast={isBeingReplaced ? 'rough' : 'final'}>
      <Takeover host={host} />
    </Card>
  );
}

export function IfItFails({ host }: { host: Host }) {
  const withheld = useDatacenter(withheldForecast);
  return withheld ? (
    <Card title={`If ${host.name} fails`} card={without(withheld)}>
      <Takeover host={host} />
    </Card>
  ) : (
    <Forecast host={host} />
  );
}

/** `repair` is the host action that brings the host back. */
export function WhatHappened({ host, repair }: { host: Host; repair: Action | undefined }) {
  const clock = useClockText();
  const { card, word } = useDerived(
    useMemo(
      () =>
        stableValue((state) => ({ card: failureCard(host, state), word: hostBlocks(host, state).figure })),
      [host],
    ),
  );
  const [checked] = useChecked(repair ? [repair] : []);
  return (
    <Card title={`${word} since ${clock(host.power.since)}`} card={card}>
      {checked && checked.disabled === undefined && (
        <Button icon={checked.icon} onClick={() => runAction(checked)}>
          {checked.label}
        </Button>
      )}
    </Card>
  );
}
