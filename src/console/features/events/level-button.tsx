/** The button that hides the events of lower levels. */
import { ToolButton } from '../../ui/controls/tool-button.tsx';

/** The button chooses `warning`. An address may also name one of the others. */
const LABELS = { warning: 'Warnings and errors', error: 'Errors only', critical: 'Critical only' };

export type MinLevel = keyof typeof LABELS;

export const isMinLevel = (text: string | null): text is MinLevel =>
  text !== null && Object.hasOwn(LABELS, text);

/** `level` is undefined while all events are listed. */
type LevelButtonProps = { level: MinLevel | undefined; onChange: (level: MinLevel | undefined) => void };

export function LevelButton({ level, onChange }: LevelButtonProps) {
  const run = () => onChange(level ? undefined : 'warning');
  const label = LABELS[level ?? 'warning'];
  return <ToolButton action={{ id: 'level', label, icon: 'warning', checked: level !== undefined, run }} />;
}
