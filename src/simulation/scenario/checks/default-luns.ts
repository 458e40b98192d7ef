/**
 * The names of LUNs that actions create without naming them. Which name is free is known only when the action runs, so
 * the file may use any that the action could choose. A wrong one is refused at run time.
 */
import type { ActionName } from '../../domain/actions.ts';

const OF_NEW_VM = /^LUN-./;

const NAME_PATTERNS: Partial<Record<ActionName, RegExp>> = {
  createLun: /^LUN\d{2,}$/,
  moveVm: /^LUN ./,
  restoreVm: /^LUN ./,
  createVm: OF_NEW_VM,
  cloneVm: OF_NEW_VM,
  deployVm: OF_NEW_VM,
  createCluster: /. Witness(-\d+)?$/,
};

type FileAction = { do: ActionName };

const isNamed = (action: FileAction): boolean =>
  action.do === 'createLun' && Reflect.get(action, 'name') !== undefined;

/**
 * The LUN names that a file may use. Only explicit names are entries; `has` also accepts names that an action could
 * generate.
 */
export class LunNames extends Map<string, unknown> {
  readonly #patterns: readonly RegExp[];

  constructor(defined: ReadonlyMap<string, unknown>, actions: readonly FileAction[]) {
    super(defined);
    this.#patterns = [
      ...new Set(actions.flatMap((action) => (isNamed(action) ? [] : (NAME_PATTERNS[action.do] ?? [])))),
    ];
  }

  mayBeGiven(name: string): boolean {
    return this.#patterns.some((pattern) => pattern.test(name));
  }

  override has(name: string): boolean {
    return super.has(name) || this.mayBeGiven(name);
  }
}
