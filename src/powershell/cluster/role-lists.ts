/**
 * The logic shared by group sets and affinity rules. Windows stores each as an object with its groups; the simulation
 * stores the settings on each group. A set or rule without groups therefore exists only in the session.
 */
import { nameKey } from '../../simulation/domain/names.ts';
import { roleOf, type ReadRole } from '../../simulation/domain/roles/settings.ts';
import type { Capability } from '../../simulation/domain/versions/versions.ts';
import type { Connection, ActionFields } from '../connection/connection.ts';
import { drafts } from '../connection/drafts.ts';
import { needs, needsAnywhere } from '../connection/versions.ts';
import { NotSimulated } from '../language/errors.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import {
  currentGroup,
  invalidClusterArgument,
  itemIn,
  MODULE,
  clusterObjectNotFound,
  runningCluster,
  type ClusterCall,
  type ClusterItem,
  type ClusterObject,
} from './items.ts';
import { Cluster } from './parameters.ts';
import { clusterIn, namedItems } from './scope.ts';
import { selectItems } from './select.ts';
import { GROUPS } from './sources.ts';
import { applyGroupChanges } from './types/group.ts';

export type RoleList<S> = { of: ClusterItem; name: string; settings: S; groups: ClusterObject<'groups'>[] };

type Kind<S> = {
  noun: string;
  /** The subject of the message "… needs Windows Server 2016". */
  title: string;
  capability: Capability;
  /** The list that a role is in, with its settings. */
  read(role: ReadRole): { name: string; settings: S } | null;
  /** Returns the group settings for membership in `list`, or in none. */
  write(list: { name: string; settings: S } | null): Omit<ActionFields<'configureGroup'>, 'group'>;
};

type OnList = { Name: string; CimSession: string | undefined };

export const CHANGES = { module: MODULE, changes: true, outputs: [] } as const;
export const CimSession = Cluster;
export const ON_LIST = { Name: { type: 'string', position: 0, mandatory: true }, CimSession } as const;

export class RoleLists<S> {
  readonly #kind: Kind<S>;
  readonly #empty = drafts<RoleList<S>>();

  constructor(kind: Kind<S>) {
    this.#kind = kind;
  }

  /** The `requires` check for every cmdlet of these lists. */
  readonly requires = (_: unknown, c: Connection): Promise<void> =>
    needsAnywhere(c, this.#kind.title, this.#kind.capability);

  async cluster(call: ClusterCall, session: string | undefined): Promise<ClusterItem> {
    const of = await clusterIn(call, { Cluster: session });
    needs(this.#kind.title, this.#kind.capability, of);
    return of;
  }

  async all(c: Connection, of: ClusterItem): Promise<RoleList<S>[]> {
    const lists = new Map<string, RoleList<S>>();
    for (const group of await GROUPS.all(c, await runningCluster(c, of))) {
      const list = this.#kind.read(roleOf(group));
      if (list === null) continue;
      if (!lists.has(list.name)) lists.set(list.name, { ...list, of, groups: [] });
      lists.get(list.name)!.groups.push(itemIn(c, of, 'groups', group));
    }
    const empty = [...this.#empty(c).values()].filter((it) => it.of.id === of.id && !lists.has(it.name));
    return [...lists.values(), ...empty];
  }

  async like(
    call: ClusterCall,
    { Name = '*', CimSession: session }: Partial<OnList>,
  ): Promise<RoleList<S>[]> {
    if (!hasWildcard(Name)) return [await this.one(call, { Name, CimSession: session })];
    const fits = wildcard(Name);
    return (await this.all(call.context, await this.cluster(call, session))).filter(({ name }) => fits(name));
  }

  async one(call: ClusterCall, { Name, CimSession: session }: OnList): Promise<RoleList<S>> {
    const of = await this.cluster(call, session);
    const list = namedItems(await this.all(call.context, of), Name);
    if (!list) throw clusterObjectNotFound(`${of.name} has no ${this.#kind.noun} named '${Name}'.`, Name);
    return list;
  }

  async create(
    call: ClusterCall,
    { Name: name, CimSession: session }: OnList,
    settings: S,
  ): Promise<RoleList<S>> {
    const of = await this.cluster(call, session);
    if (namedItems(await this.all(call.context, of), name)?.groups.length)
      throw invalidClusterArgument(`${of.name} already has a ${this.#kind.noun} named '${name}'.`);
    return this.#keep(call.context, { of, name, settings, groups: [] });
  }

  async add(call: ClusterCall, list: RoleList<S>, names: readonly string[]): Promise<void> {
    const c = call.context;
    for (const group of await selectItems(call, GROUPS, { Cluster: list.of.name, Name: names })) {
      const other = this.#kind.read(roleOf(await currentGroup(c, group)))?.name ?? list.name;
      if (other !== list.name)
        throw new NotSimulated(
          `${group.name} is in ${other}. A group in more than one ${this.#kind.noun} is not simulated.`,
        );
      await applyGroupChanges(c, group, this.#kind.write(list));
      this.#empty(c).delete(keyOf(list));
    }
  }

  async take(c: Connection, list: RoleList<S>, names: readonly string[]): Promise<void> {
    for (const name of names) {
      const group = namedItems(list.groups, name);
      if (!group) throw clusterObjectNotFound(`${list.name} has no group named '${name}'.`, name);
      await applyGroupChanges(c, group, this.#kind.write(null));
    }
    if (list.groups.every((group) => names.some((name) => namedItems([group], name))))
      this.#keep(c, { ...list, groups: [] });
  }

  async remove(c: Connection, list: RoleList<S>): Promise<void> {
    for (const group of list.groups) await applyGroupChanges(c, group, this.#kind.write(null));
    this.#empty(c).delete(keyOf(list));
  }

  /** Applies `changed` to each group's own settings, which can differ in a datacenter file. */
  async change(c: Connection, list: RoleList<S>, changed: (settings: S) => S): Promise<void> {
    if (list.groups.length === 0) this.#keep(c, { ...list, settings: changed(list.settings) });
    for (const group of list.groups) {
      const { name, settings } = this.#kind.read(roleOf(await currentGroup(c, group)))!;
      await applyGroupChanges(c, group, this.#kind.write({ name, settings: changed(settings) }));
    }
  }

  #keep(c: Connection, list: RoleList<S>): RoleList<S> {
    this.#empty(c).set(keyOf(list), list);
    return list;
  }
}

const keyOf = ({ of, name }: RoleList<unknown>): string => `${of.id} ${nameKey(name)}`;

/** Makes the `run` of a cmdlet that changes one list. */
export const changing =
  <S, A extends OnList>(
    lists: RoleLists<S>,
    work: (call: ClusterCall, list: RoleList<S>, args: A) => Promise<void>,
  ) =>
  async (args: A, call: ClusterCall): Promise<void> => {
    const list = await lists.one(call, args);
    if (await call.shouldProcess(list.name)) await work(call, list, args);
  };
