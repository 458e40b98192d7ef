import './bar.css';

type BarProps = {
  /** 0 to 1. */
  fraction: number;
  tone?: 'load' | 'busy' | 'error' | 'warning' | 'good';
  /** Its name for screen readers. Leave it out where the figure stands beside the bar. */
  label?: string;
};

/** A share as a length: a load, or how far something has come. */
export function Bar({ fraction, tone = 'load', label }: BarProps) {
  const percent = Math.min(1, Math.max(0, fraction || 0)) * 100;
  const meaning =
    label === undefined
      ? { 'aria-hidden': true }
      : {
          role: tone === 'load' ? 'meter' : 'progressbar',
          'aria-label': label,
          'aria-valuenow': Math.round(percent),
        };
  return (
    <svg className={`ui-bar ui-bar-${tone}`} {...meaning}>
      <rect width={`${percent.toFixed(1)}%`} height="100%" />
    </svg>
  );
}
