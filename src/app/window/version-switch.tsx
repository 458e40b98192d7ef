/** The version of the open datacenter, with the same datacenter on other versions one click away. */
import { useEffect, useRef, useState } from 'react';
import { useOpenOnVersion, useVersionOffers } from '../../console/api-hooks/other-versions.ts';
import {
  fullName,
  OFFERED,
  sharedVersion,
  shortVersionName,
  VERSION_ORDER,
  type VersionOffer,
  type DatacenterVersion,
} from '../../simulation/domain/versions/other-versions.ts';
import { savesData } from '../../simulation/worker/client/saves-data.ts';
import type { DatacenterState } from '../../console/store/datacenter-store.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { useNotOwner } from '../../console/store/selectors/rows.ts';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import './version-switch.css';

/** Checking the other versions loads the engine once more, so without a pointer on them it waits until the first failover is over. */
const IDLE_MS = 45_000;

const versionIn = ({ tables: { clusters, hosts } }: DatacenterState): DatacenterVersion | null =>
  sharedVersion([
    ...clusters.values(),
    ...[...hosts.values()].filter(({ esx, cluster }) => !esx && !cluster),
  ]);

const tipOf = ({ version, isKept }: VersionOffer): string =>
  isKept
    ? `Return to this datacenter on ${fullName(version)}, where you left it`
    : `Open this datacenter on ${fullName(version)}, with its present setup. The open one is kept with its history.`;

export function VersionSwitch() {
  const open = useDatacenter(versionIn);
  const isLabel = useDatacenter(({ exercise }) => exercise !== null);
  if (open === null) return null;
  return (
    <div className="app-version" role="group" aria-label="Version of Windows Server">
      <span>
        <span className="app-version-more">Windows </span>Server
      </span>
      {isLabel ? shortVersionName(open) : <Choices open={open} />}
    </div>
  );
}

function Choices({ open }: { open: DatacenterVersion }) {
  const [isWanted, setWanted] = useState(false);
  const want = () => setWanted(true);
  useEffect(() => {
    const timer = savesData() ? undefined : setTimeout(() => setWanted(true), IDLE_MS);
    return () => clearTimeout(timer);
  }, []);
  const offers: VersionOffer[] = useVersionOffers(isWanted) ?? OFFERED.map((version) => ({ version }));
  const readOnly = useNotOwner();
  const notify = useNotify();
  const openOn = useOpenOnVersion(notify);
  // The button that was pressed becomes the label of the open version, which takes over its focus.
  const label = useRef<HTMLElement>(null);
  const chosen = useRef<DatacenterVersion>(null);
  useEffect(() => {
    if (chosen.current === open) label.current?.focus();
    chosen.current = null;
  }, [open]);
  const button = (offer: VersionOffer) => {
    const { version } = offer;
    if (version === open)
      return (
        <b
          key={version}
          ref={label}
          tabIndex={-1}
          aria-current
          title={`This datacenter runs ${fullName(version)}`}
        >
          {shortVersionName(version)}
        </b>
      );
    const reason = readOnly ?? offer.reason;
    // Touch screens show no tooltips, so a tap on a disabled version shows the reason too.
    const choose = () => {
      if (reason)
        return notify({ kind: 'info', title: `Not available on ${fullName(version)}`, text: reason });
      chosen.current = version;
      void openOn({ version });
    };
    return (
      <button
        key={version}
        type="button"
        aria-disabled={reason !== undefined || undefined}
        data-reason={reason}
        title={reason ?? tipOf(offer)}
        onClick={choose}
      >
        {shortVersionName(version)}
      </button>
    );
  };
  return (
    <span className="app-versions" onPointerEnter={want} onFocus={want}>
      {VERSION_ORDER.flatMap((version) =>
        version === open ? { version } : (offers.find((offer) => offer.version === version) ?? []),
      ).map(button)}
    </span>
  );
}
