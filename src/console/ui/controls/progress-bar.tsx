import './progress-bar.css';

type ProgressBarProps = {
  /** 0 to 1, or null if it is not known. */
  fraction: number | null;
  label: string;
  /** The text beside the bar. Defaults to the percentage. */
  text?: string;
};

export function ProgressBar({ fraction, label, text }: ProgressBarProps) {
  const percent = Math.round(Math.min(1, Math.max(0, fraction ?? 0)) * 100);
  return (
    <span className="ui-progress">
      <progress aria-label={label} max={100} value={fraction === null ? undefined : percent} />
      <span className="ui-progress-text">{text ?? `${percent} %`}</span>
    </span>
  );
}
