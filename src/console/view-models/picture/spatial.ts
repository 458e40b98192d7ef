/** Spatial keyboard navigation: finds the object of the picture that an arrow key leads to. */

type Box = { x: number; y: number; w: number; h: number };
type Direction = 'ArrowLeft' | 'ArrowRight' | 'ArrowUp' | 'ArrowDown';
type Item = { id: string; box: Box };

const DIRECTIONS: readonly Direction[] = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'];

/**
 * Cost weights. Being off-axis costs more than being far away, and a target that is much further sideways than ahead
 * counts as another direction.
 */
const OFF_AXIS = 2.5;
const DETOUR = 250;
const WIDEST = 3;

const isStraight = (a: Box, b: Box, direction: Direction): boolean =>
  direction === 'ArrowLeft' || direction === 'ArrowRight'
    ? a.y < b.y + b.h && b.y < a.y + a.h
    : a.x < b.x + b.w && b.x < a.x + a.w;

const cost = (from: Box, to: Box, direction: Direction): number => {
  const [dx, dy] = [to.x - from.x + (to.w - from.w) / 2, to.y - from.y + (to.h - from.h) / 2];
  const [ahead, aside] = {
    ArrowLeft: [-dx, Math.abs(dy)],
    ArrowRight: [dx, Math.abs(dy)],
    ArrowUp: [-dy, Math.abs(dx)],
    ArrowDown: [dy, Math.abs(dx)],
  }[direction];
  if (ahead <= 1) return Infinity;
  if (isStraight(from, to, direction)) return ahead + aside / OFF_AXIS;
  return aside > ahead * WIDEST ? Infinity : ahead + aside * OFF_AXIS + DETOUR;
};

/** Returns the id of the nearest item in a direction, or null at the edge of the picture. */
export const towards = (items: readonly Item[], from: string, direction: Direction): string | null => {
  const start = items.find(({ id }) => id === from);
  if (!start) return items[0]?.id ?? null;
  let best: { id: string | null; cost: number } = { id: null, cost: Infinity };
  for (const { id, box } of items) {
    const price = id === from ? Infinity : cost(start.box, box, direction);
    if (price < best.cost) best = { id, cost: price };
  }
  return best.id;
};

/** Returns the button that a key leads to, null at the edge, and undefined for any other key. */
export const nextButton = (
  buttons: HTMLElement[],
  from: HTMLElement,
  key: string,
): HTMLElement | null | undefined => {
  if (key === 'Home' || key === 'End') return buttons.at(key === 'Home' ? 0 : -1);
  const direction = DIRECTIONS.find((one) => one === key);
  if (!direction) return undefined;
  // Identify buttons by index, because an array that serves two clusters has two buttons.
  const items = buttons.map((button, i) => {
    const { x, y, width: w, height: h } = button.getBoundingClientRect();
    return { id: String(i), box: { x, y, w, h } };
  });
  const next = towards(items, String(buttons.indexOf(from)), direction);
  return next === null ? null : buttons[Number(next)];
};
