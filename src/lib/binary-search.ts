/** Counts the items that come before a place, by binary search. All of them must be at the start of the list. */
export const countBefore = <T>(sorted: ArrayLike<T>, isBefore: (item: T) => boolean, low = 0): number => {
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(sorted[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
};
