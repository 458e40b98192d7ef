/** After a migration: the machine's downtime in a live migration, a quick migration and a failover, on one scale. */
import { useOpenOnVersion, useVersionOffers } from '../../api-hooks/other-versions.ts';
import { useForecast } from '../../api-hooks/use-current.ts';
import type { MigrationWays } from '../../../simulation/domain/film/film.ts';
import { OS_KEYS } from '../../../simulation/domain/versions/cluster-os.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { useNameOf } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { useNotify } from '../../ui/layout/notices.tsx';
import { Section } from './section.tsx';
import './migration-ways.css';

const NEWEST = OS_KEYS.at(-1)!;

function OpenNewest() {
  const openOn = useOpenOnVersion(useNotify());
  const offer = useVersionOffers()?.find(({ version }) => version === NEWEST);
  const isOffered = useReadOnly() === undefined && offer !== undefined && offer.reason === undefined;
  return isOffered && <LinkButton onClick={() => void openOn({ version: NEWEST })}>Open {NEWEST}</LinkButton>;
}

/** What a row says instead of a duration that the forecast does not have. */
const WITHOUT_DOWNTIME = { staysDown: 'Stays down', uncertain: 'May stay down', unreachable: 'Unreachable' };

const useFailover = ({ id, lastHost }: Vm): { ms?: number | undefined; text: string } => {
  const forecast = useForecast('restartForecast', { params: { host: lastHost } });
  if (forecast === undefined) return { text: '…' };
  const { downtime, outcome = 'unknown' } = forecast?.items.find(({ vm }) => vm === id) ?? {};
  if (outcome === 'restarts' && downtime) return { ms: downtime.ms, text: formatDuration(downtime.ms) };
  return { text: outcome === 'restarts' || outcome === 'unknown' ? 'Not known' : WITHOUT_DOWNTIME[outcome] };
};

export function MigrationComparison({ ways, vm }: { ways: MigrationWays; vm: Vm }) {
  const { taken, liveMs, quickMs, hasLive } = ways;
  const failover = useFailover(vm);
  const host = useNameOf()(vm.lastHost);
  const live = hasLive ? (
    'The guest keeps running.'
  ) : (
    <>
      Needs 2008 R2 or later. <OpenNewest />
    </>
  );
  const rows = [
    { way: 'live', name: 'Live migration', ms: liveMs, text: formatDuration(liveMs), note: live },
    {
      way: 'quick',
      name: 'Quick migration',
      ms: quickMs,
      text: formatDuration(quickMs),
      note: 'The guest keeps its memory.',
    },
    {
      way: 'failover',
      name: 'Failover',
      ...failover,
      note: `If ${host} failed now, this would also lose unsaved work.`,
    },
  ];
  const longest = Math.max(...rows.map(({ ms = 0 }) => ms));
  return (
    <Section title={`Downtime of ${vm.name}`}>
      <dl className="migration-ways">
        {rows.map(({ way, name, ms = 0, text, note }) => (
          <div key={way} className={way === taken ? 'migration-taken' : undefined}>
            <dt>{way === taken ? `This ${name.toLowerCase()}` : name}</dt>
            <dd>{text}</dd>
            <dd>
              <Bar tone={way === taken ? 'busy' : 'load'} fraction={ms && Math.max(0.02, ms / longest)} />{' '}
              {note}
            </dd>
          </div>
        ))}
      </dl>
    </Section>
  );
}
