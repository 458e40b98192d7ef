/** The lines of a screen. Each run of lines that the screen before it had is replaced by their numbers there. */
export const changesOf = (before: readonly string[], lines: readonly string[]): string[] => {
  const told: string[] = [];
  for (let place = 0; place < lines.length;) {
    const from = before.indexOf(lines[place]);
    let length = 1;
    while (from >= 0 && from + length < before.length && before[from + length] === lines[place + length])
      length += 1;
    told.push(from < 0 ? lines[place] : `〃${from + 1}${length > 1 ? `-${from + length}` : ''}`);
    place += length;
  }
  return told.join('\n').replaceAll('\n〃', ' 〃').split('\n');
};
