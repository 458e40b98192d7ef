/** The exercise that is open: a new one or a stored one, and the storing of each change. */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { newKey } from '../../api/new-key.ts';
import { downloadJson } from '../../lib/browser/download.ts';
import { messageOf } from '../../lib/message-of.ts';
import type { RunbookStrike } from '../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { newTabletop, type Tabletop } from './model/tabletop.ts';
import {
  fileOfTabletop,
  removeTabletop,
  storedTabletops,
  tabletopWriter,
  type StoredTabletop,
} from './store.ts';
import type { Room } from './views/room.ts';
import { askTabletop } from './worker/client.ts';

/** A runbook, the id of a stored exercise, or the sample. */
export type TabletopSource = { setup: Scenario; strike: RunbookStrike } | number | 'sample';

type Session = { key: string; file: string; tabletop: Tabletop; stored: StoredTabletop | null };

const SAMPLE = './stories/the-backups-are-gone/cloud.json';
const GONE = 'This exercise is no longer stored in this browser. Start one from a runbook.';

const open = async (source: TabletopSource): Promise<Session> => {
  const key = newKey();
  const heldAt = new Date().toISOString();
  if (typeof source === 'number') {
    const [all, file] = await Promise.all([storedTabletops(), fileOfTabletop(source)]);
    const stored = all.find(({ id }) => id === source);
    if (!stored || !file) throw new Error(GONE);
    return { key, file, tabletop: stored, stored };
  }
  if (source === 'sample') {
    const sample = (await downloadJson(SAMPLE)) as { name: string };
    const strike = { failure: 'ransomware', subject: null } as const;
    const tabletop = newTabletop({ name: sample.name, strike, isSample: true, heldAt });
    return { key, file: JSON.stringify(sample), tabletop, stored: null };
  }
  const tabletop = newTabletop({ name: source.setup.name, strike: source.strike, isSample: false, heldAt });
  return { key, file: await askTabletop('fileOf', [source.setup]), tabletop, stored: null };
};

/** A new exercise is stored from its first change on. */
export const useSession = (source: TabletopSource | null) => {
  const [session, setSession] = useState<Session | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [entry, setEntry] = useState<number | 'failed' | null>(null);
  const [earlier, setEarlier] = useState<StoredTabletop[]>([]);
  const current = useRef<{ tabletop: Tabletop; write: ReturnType<typeof tabletopWriter> }>(null);
  const list = () => void storedTabletops().then(setEarlier, () => {});
  const begin = useEffectEvent((opened: Session) => {
    current.current = { tabletop: opened.tabletop, write: tabletopWriter(opened.file, opened.stored) };
    setSession(opened);
    setEntry(opened.stored?.id ?? null);
    setProblem(null);
    list();
  });
  useEffect(() => {
    if (source === null) return;
    let isWanted = true;
    open(source).then(
      (opened) => isWanted && begin(opened),
      (error: unknown) => isWanted && setProblem(messageOf(error)),
    );
    return () => void (isWanted = false);
  }, [source]);
  const change: Room['change'] = (changes) => {
    const now = current.current!;
    now.tabletop = { ...now.tabletop, ...changes(now.tabletop) };
    setSession((before) => before && { ...before, tabletop: now.tabletop });
    now.write(now.tabletop).then(
      (id) => current.current === now && setEntry(id),
      () => setEntry('failed'),
    );
  };
  return {
    session,
    problem,
    entry,
    change,
    earlier: earlier.filter(({ id }) => id !== entry),
    remove: (id: number) => void removeTabletop(id).then(list, list),
  };
};
