/** Warns that an action would destroy the best clean copy of encrypted data, in the dialog that starts the action. */
import { useEffect } from 'react';
import { useDatacenter } from '../store/hooks.tsx';
import { needsCleanCopy } from '../store/selectors/vms/clean-copies.ts';
import { call, type ApiFetch } from '../../api/client/call.ts';
import type { ActionRequest } from './client.tsx';
import { useAnswer } from './use-current.ts';

/** The warnings that a dialog shows now. The user who confirms such a dialog is not asked again. */
const shown = new Set<{ text: string }>();

const queryOf = ({ name, fields }: ActionRequest) => ({ action: name, fields: JSON.stringify(fields) });

/** Returns the warnings about an action that no dialog shows. An invalid action has none, and reports its own problem. */
export const unseenThreats = async (apiFetch: ApiFetch, action: ActionRequest): Promise<string[]> => {
  const seen = [...shown].map(({ text }) => text);
  const found = await call(apiFetch, 'copyThreats', { query: queryOf(action) }).catch(() => null);
  return (found?.items ?? []).map(({ text }) => text).filter((text) => !seen.includes(text));
};

function Threat({ text }: { text: string }) {
  useEffect(() => {
    const entry = { text };
    shown.add(entry);
    return () => void shown.delete(entry);
  }, [text]);
  return (
    <p role="alert">
      <strong>{text}</strong>
    </p>
  );
}

export function CopyThreats({ action }: { action: ActionRequest }) {
  const enabled = useDatacenter(needsCleanCopy);
  const { data } = useAnswer('copyThreats', { query: queryOf(action), enabled, isCostly: true });
  return enabled && data?.items.map(({ vm, text }) => <Threat key={vm} text={text} />);
}
