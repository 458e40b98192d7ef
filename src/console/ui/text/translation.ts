/**
 * Keeps the page working while the browser translates it. A translator merges text nodes, replaces them with `<font>`
 * elements and reorders their siblings. React still holds the old nodes, so it would write into text that is no longer
 * shown, and throw when it removes one.
 *
 * So before the page writes to a node, the translator's changes to that node are undone. The translator then finds new
 * text there, and translates it again. See `docs/decisions/0011-a-translation-is-undone-before-a-write.md`.
 */

/** The members of `Node` through which React changes children and text. */
const WRITES = ['appendChild', 'insertBefore', 'removeChild', 'nodeValue', 'textContent'];

/** What the translator has done to the children of an element, or to the value of a text node, oldest first. */
const changes = new WeakMap<Node, MutationRecord[]>();
/** Where the page had put a node that the translator has removed. */
const parents = new WeakMap<Node, Node>();

let isWatched = false;

const hasText = ({ oldValue, addedNodes, removedNodes }: MutationRecord): boolean =>
  oldValue !== null || [...addedNodes, ...removedNodes].some(({ nodeName }) => /#text|FONT/.test(nodeName));

/** Leaves out nodes whose text has not changed: the page also moves elements by other means than `WRITES`. */
const remember = (records: MutationRecord[]): void => {
  for (const [node, added] of Map.groupBy(records, ({ target }) => target)) {
    if (!added.some(hasText)) continue;
    changes.set(node, [...(changes.get(node) ?? []), ...added]);
    for (const { removedNodes } of added)
      for (const child of removedNodes) parents.set(child, parents.get(child) ?? node);
  }
};

/** Uses none of `WRITES`, which would call it again. */
const undo = (node: Node): void => {
  const records = changes.get(node);
  if (!records) return;
  changes.delete(node);
  for (const { oldValue, addedNodes, removedNodes, nextSibling } of records.toReversed()) {
    for (const child of addedNodes) if (child.parentNode === node) (child as ChildNode).remove();
    if (node instanceof Text) node.data = oldValue!;
    else if (nextSibling) (nextSibling as ChildNode).before(...removedNodes);
    else (node as Element).append(...removedNodes);
  }
  for (const child of node.childNodes) if (child instanceof Text) undo(child);
};

/** A text node is restored with its siblings, because one may have been merged into another. */
const restore = (node: Node): void => {
  if (node instanceof Text && (parents.has(node) || changes.has(node)))
    undo(parents.get(node) ?? node.parentNode ?? node);
  undo(node);
};

/**
 * A translator has its own copy of the DOM's prototypes. So what passes through these wrappers is the page's, and what
 * the observer reports between them is the translator's.
 */
const wrapWrites = (observer: MutationObserver): void => {
  for (const name of WRITES) {
    const member = Object.getOwnPropertyDescriptor(Node.prototype, name)!;
    const key = member.set ? 'set' : 'value';
    const write = member[key] as (...args: unknown[]) => unknown;
    Object.defineProperty(Node.prototype, name, {
      [key](this: Node, ...args: unknown[]) {
        remember(observer.takeRecords());
        restore(this);
        const result = write.apply(this, args);
        observer.takeRecords();
        return result;
      },
    });
  }
};

/** Chrome and Firefox first set the page's `lang`. Edge shows itself only by its elements. */
const isByTranslator = ({ attributeName, addedNodes }: MutationRecord): boolean =>
  attributeName !== null || addedNodes[0]?.nodeName === 'FONT';

/** Nothing is wrapped or remembered until a translator appears. */
export const watchTranslation = (): void => {
  const observer = new MutationObserver((records) => {
    if (!isWatched && records.some(isByTranslator)) {
      isWatched = true;
      wrapWrites(observer);
    }
    if (isWatched) remember(records);
  });
  observer.observe(document, {
    subtree: true,
    childList: true,
    characterDataOldValue: true,
    attributeFilter: ['lang'],
  });
};
