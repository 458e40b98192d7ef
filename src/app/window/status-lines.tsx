/** The lines above the status bar: the connection, the past, and notices. */
import { useState } from 'react';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { LinkButton } from '../../console/ui/controls/link-button.tsx';
import { NoticeBar } from '../../console/ui/layout/notice-lines.tsx';
import { StatusBadge } from '../../console/ui/controls/status-badge.tsx';
import { DraftNotices } from './draft-notices.tsx';
import { StorageNotices } from './storage-notices.tsx';
import { ActionProgress, QueryProgress } from '../../console/components/long-work.tsx';

type StatusLinesProps = { files: LazyFiles; onSave: () => void; onSetup: (draft: number) => void };

export function StatusLines({ onSetup, ...storage }: StatusLinesProps) {
  return (
    <>
      <StorageNotices {...storage} />
      <DraftNotices onSetup={onSetup} />
      <ConnectionNotice />
      <div role="status">
        <PastNotice />
      </div>
      <div className="app-long-work">
        <ActionProgress />
        <QueryProgress />
      </div>
      <NoticeBar />
    </>
  );
}

const MAY_DIFFER =
  'An earlier version wrote this part of the history, or some of it was lost. It is replayed from what was stored, and may differ from what happened.';

/**
 * Announces to screen readers that the window shows the past, as the blue frame does visually. Also warns of a replay
 * that may differ.
 */
function PastNotice() {
  const mayDiffer = useDatacenter(({ past }) => past?.mayDiffer);
  const name = useDatacenter(({ branch, branches }) => branches.find(({ id }) => id === branch)?.name);
  // The present of the only branch is not announced until the window has shown something else.
  const isElsewhere = useDatacenter(({ past, branches }) => past !== null || branches.length > 1);
  const [isNews, setNews] = useState(false);
  if (isElsewhere && !isNews) setNews(true);
  return (
    <>
      <p className="ui-visually-hidden">
        {isNews &&
          name &&
          `Showing the ${mayDiffer === undefined ? 'present' : 'past'} of the branch ${name}`}
      </p>
      {mayDiffer && (
        <p className="app-notice">
          <StatusBadge status="warning" text={MAY_DIFFER} />
        </p>
      )}
    </>
  );
}

/** The connection status has its own line, because it must be readable in full. */
function ConnectionNotice() {
  const text = useDatacenter(({ status }) => {
    if (status.kind === 'read-only') return `Read-only: ${status.reason}`;
    if (status.kind === 'connecting') return 'Connecting to the simulation';
    return status.kind === 'live' ? status.notice : null;
  });
  const isLive = useDatacenter(({ status }) => status.kind === 'live');
  const [hidden, hide] = useState<string | null>(null);
  return (
    text !== null &&
    text !== hidden && (
      <p className="app-notice">
        <StatusBadge status="warning" text={text} />
        {isLive && <LinkButton onClick={() => hide(text)}>Hide this message</LinkButton>}
      </p>
    )
  );
}
