import { iconShapes } from './icon-shapes.tsx';

export type IconName = keyof typeof iconShapes;

type IconProps = {
  name: IconName;
  /** The accessible name. Omit it if adjacent text already says the same. */
  title?: string;
  size?: number;
  className?: string;
};

export function Icon({ name, title, size = 16, className }: IconProps) {
  return (
    <svg
      className={className}
      width={size}
      height={size}
      viewBox="0 0 16 16"
      fill="none"
      stroke="currentColor"
      strokeWidth={1.2}
      role={title ? 'img' : undefined}
      aria-label={title}
      aria-hidden={title ? undefined : true}
      focusable="false"
    >
      {iconShapes[name]}
    </svg>
  );
}
