import { expect, it } from 'vitest';
import { ACTION_NAMES, ACTIONS, namingFields, plainActions } from '../domain/actions.ts';
import type { Args, CommandName, Commands } from './commands.ts';

type KindOf<Value> = Value extends readonly (infer Item)[]
  ? KindOf<Item>
  : Value extends `${infer Kind}:${number}`
    ? Kind
    : never;

/** The arguments of a command that hold ids, with the kind of those. */
type Naming<N extends CommandName> = {
  [F in keyof Args<N> as [KindOf<Args<N>[F]>] extends [never] ? never : F]-?: KindOf<Args<N>[F]>;
};
type Others<N extends CommandName> = Omit<Naming<N>, NonNullable<(typeof ACTIONS)[N]['on']>>;
type Values<N extends CommandName> = Exclude<keyof Args<N>, keyof Naming<N> | 'forecast' | 'byFreeMemory'>;

type Row<N extends CommandName> = { on: keyof Naming<N> | null } & ([keyof Others<N>] extends [never]
  ? { names?: never }
  : { names: Others<N> }) &
  ([Values<N>] extends [never] ? { values?: never } : { values: true }) &
  (Commands[N]['ok'] extends { job: string } ? { job: string } : { job?: never });

// The domain may not import the protocol, so the compiler compares the catalogue with the commands here.
const names = ACTION_NAMES satisfies readonly CommandName[];
const catalogue = ACTIONS satisfies { [N in CommandName]: Row<N> };

it('given the catalogue of actions, then no two of them have the same path', () => {
  const paths = names.map((name) => catalogue[name]).flatMap(({ on, path }) => (path ? `${on}/${path}` : []));
  expect(paths).toEqual([...new Set(paths)]);
});

it('given an action with other objects, then its own object is named first', () => {
  expect(namingFields('failOverApplication')).toEqual([
    ['guestCluster', 'guestCluster'],
    ['to', 'vm'],
  ]);
  expect(namingFields('healEverything')).toEqual([]);
});

it('given the actions on groups, then those with a target or settings are not plain', () => {
  expect(plainActions('group')).toEqual(['offlineGroup', 'onlineGroup']);
});
