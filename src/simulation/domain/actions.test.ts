import { expect, it } from 'vitest';
import { ACTION_NAMES, ACTIONS, creatingFields, isAction, namingFields, plainActions } from './actions.ts';
import { JOB_KINDS } from './actions/job-labels.ts';

it('given the catalogue of actions, then no two of them have the same path', () => {
  const paths = ACTION_NAMES.map((name) => ACTIONS[name]).flatMap(({ on, path }) =>
    path ? `${on}/${path}` : [],
  );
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

it('given the labels of jobs, then each belongs to an action', () => {
  expect(JOB_KINDS.filter((kind) => !isAction(kind))).toEqual([]);
});

it('given a stored machine that is deployed, then its own name and the new names are given to new objects', () => {
  expect(creatingFields('deployVm')).toEqual([
    ['libraryItem', 'vm'],
    ['name', 'vm'],
    ['newLun', 'lun'],
  ]);
});
