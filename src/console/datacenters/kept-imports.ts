/**
 * The files and choices of each import, so that it can be changed later. They belong to an entry of My datacenters and
 * not to its datacenter, because an export holds far more than was imported, and must not travel with a saved file or
 * a link.
 */
import { createFileStore, type FileEntry } from '../../simulation/replay/files/file-store.ts';

/** What an import was made from. Its choices, and the other fields of a source, are stored without being read here. */
export type KeptImport = { sources: readonly { content: Blob }[]; choices: object };

/**
 * One import of the entry `of`. Its file is the content of all sources, one after the other. `change` is the id of the
 * earlier datacenter that it replaced, or null for the first import. If only the choices are new, the file is
 * empty, and `filesIn` names the earlier import that has it.
 */
type StoredImport = FileEntry & {
  of: number;
  change: number | null;
  filesIn: number | null;
  choices: KeptImport['choices'];
  sources: { size: number }[];
};

export class KeptImports {
  readonly #store;
  /** The import whose file has the sources that were read. */
  readonly #origins = new WeakMap<KeptImport['sources'], number>();

  constructor(basePath: string) {
    this.#store = createFileStore<StoredImport>(`failover-lab imports ${basePath}`, () => true);
  }

  /** Returns the latest import of an entry, or null if it has none. */
  async read(of: number | null): Promise<KeptImport | null> {
    const stored = (await this.#allOf(of)).at(0);
    const file = stored && (await this.#store.fileOf(stored.filesIn ?? stored.id));
    if (!file) return null;
    let end = 0;
    const sources = stored.sources.map(({ size, ...source }) => ({
      ...source,
      content: file.slice(end, (end += size)),
    }));
    this.#origins.set(sources, stored.filesIn ?? stored.id);
    return { sources, choices: stored.choices };
  }

  /** Without `change`, replaces the latest import of the entry. */
  async add(of: number, { sources, choices }: KeptImport, change?: number): Promise<void> {
    const before = await this.#allOf(of);
    const replaced = change === undefined ? before.at(0) : undefined;
    const shared = before.find((it) => it !== replaced && it.id === this.#origins.get(sources));
    await this.#store.add(
      {
        name: '',
        keptAt: '',
        of,
        change: change ?? replaced?.change ?? null,
        filesIn: shared?.id ?? null,
        choices,
        sources: sources.map(({ content, ...source }) => ({ ...source, size: content.size })),
      },
      new Blob(shared ? [] : sources.map(({ content }) => content)),
    );
    if (replaced) await this.#store.remove(replaced.id);
  }

  async copy(from: number, to: number): Promise<void> {
    const kept = await this.read(from);
    if (kept) await this.add(to, kept);
  }

  /** Removes all imports of an entry, or only the one that came with `change`. */
  async remove(of: number, change?: number): Promise<void> {
    for (const it of await this.#allOf(of))
      if (change === undefined || it.change === change) await this.#store.remove(it.id);
  }

  /** The latest first. */
  async #allOf(of: number | null): Promise<StoredImport[]> {
    return (await this.#store.list()).filter((it) => it.of === of);
  }
}
