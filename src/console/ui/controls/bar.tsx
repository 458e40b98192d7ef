import './bar.css';

type BarProps = {
  /** 0 to 1. */
  fraction: number;
  tone?: 'load' | 'busy' | 'error' | 'warning' | 'good';
  /** The accessible name. Omit it if the value is shown beside the bar. */
  label?: string;
};

/** Shows a fraction, such as load or progress, as a horizontal bar. */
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
