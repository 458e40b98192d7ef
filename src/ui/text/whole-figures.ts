/**
 * Keeps a figure on one line with its unit, and a duration with its second part, wherever they stand. This is done in the page
 * and not where texts are made, because the API, files and the command line print the same texts with ordinary spaces.
 */
import { useEffect } from 'react';

const BEFORE_UNIT = String.raw`(?<=\d) (?=(?:ms|s|min|h|d|[kKMGT]B|[MG]bit|[MG]Hz|km)\b|%)`;
const INSIDE_DURATION = String.raw`(?<=\d\s(?:min|h|d)) (?=\d+\s(?:s|min|h)\b)`;
const SPACES = new RegExp(`${BEFORE_UNIT}|${INSIDE_DURATION}`, 'g');

/** Text that is copied to be run or edited, and lists and pictures of single lines, which change with every frame. */
const LEFT_ALONE = 'pre, code, textarea, option, [role=grid], [role=toolbar]';

const join = (node: Node): void => {
  if (node.nodeType !== Node.TEXT_NODE) return node.childNodes.forEach(join);
  const joined = node.nodeValue!.replaceAll(SPACES, '\u00a0');
  if (joined !== node.nodeValue && !node.parentElement?.closest(LEFT_ALONE)) node.nodeValue = joined;
};

/** Changes are seen before they are painted. React does not read texts back, so it is not disturbed. */
export const useWholeFigures = (): void =>
  useEffect(() => {
    const observer = new MutationObserver((changes) => {
      for (const { type, target, addedNodes } of changes)
        if (type === 'characterData') join(target);
        else addedNodes.forEach(join);
      observer.takeRecords();
    });
    join(document.body);
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    return () => observer.disconnect();
  }, []);
