/** The icons that only a drill uses. They load with it, unlike the console's own. */
const SHAPES = {
  phone: (
    <>
      <path
        d="M3.2 1.8h2.4l1.2 3.3-1.6 1.3a9 9 0 0 0 4.4 4.4l1.3-1.6 3.3 1.2v2.4c0 .8-.7 1.4-1.5 1.4A11.6 11.6 0 0 1 1.8 3.3c0-.8.6-1.5 1.4-1.5z"
        fill="currentColor"
        stroke="none"
      />
      <path d="M9.5 4.6a2.6 2.6 0 0 1 1.9 1.9M10 1.9a5.4 5.4 0 0 1 4.1 4.1" />
    </>
  ),
  goal: <circle cx="8" cy="8" r="6.2" />,
  limit: <path d="M8 1.7 13.3 3.6v4.2c0 3-2.1 5.3-5.3 6.5C4.8 13.1 2.7 10.8 2.7 7.8V3.6z" />,
};

const MARKS = { check: 'm5.3 8.2 1.9 1.9 3.5-4', cross: 'm6 6 4 4m0-4-4 4', warning: 'M8 4.8v3.7M8 11h.01' };

export type BoardMark = keyof typeof MARKS;

type Props = { name: keyof typeof SHAPES; mark?: BoardMark | undefined; size?: number; title?: string };

export function BoardIcon({ name, mark, size = 16, title }: Props) {
  return (
    <svg
      className="board-icon"
      width={size}
      height={size}
      viewBox="0 0 16 16"
      data-shape={name}
      data-mark={mark}
      {...(title ? { role: 'img', 'aria-label': title } : { 'aria-hidden': true })}
    >
      {SHAPES[name]}
      {mark && <path d={MARKS[mark]} strokeWidth={1.6} />}
    </svg>
  );
}
