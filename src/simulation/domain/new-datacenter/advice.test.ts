/** What the form advises, and which of its values follow others. */
import { describe, expect, it } from 'vitest';
import { formWarningsOf } from './advice.ts';
import { withChange, FIRST_VALUES, type FormValues } from './values.ts';

describe('the advice on a new datacenter', () => {
  it.each<[Partial<FormValues>, RegExp[]]>([
    [{}, []],
    [{ quorum: 'DO' }, [/^If the witness disk fails/]],
    [{ storage: 'sas' }, [/^With 3 hosts, each host has only one cable/]],
  ])('given the change %o, then the warnings are %s', (change, warnings) => {
    expect(formWarningsOf(withChange(FIRST_VALUES, change))).toEqual(
      warnings.map((it): unknown => expect.stringMatching(it)),
    );
  });

  it('given more hosts, then the recommended model follows until another one is chosen', () => {
    expect(withChange(FIRST_VALUES, { hosts: 4 }).quorum).toBe('NDM');
    expect([{ quorum: 'NFSM' as const }, { hosts: 4 }].reduce(withChange, FIRST_VALUES).quorum).toBe('NFSM');
  });

  it('given what only some datacenters can have, then it goes when the reason for it goes', () => {
    const r2 = [{ os: '2008R2' as const, volumes: 'csv' as const }, { os: '2008' as const }];
    expect(r2.reduce(withChange, FIRST_VALUES).volumes).toBe('luns');
    expect([{ storage: 'sas' as const }, { hosts: 5 }].reduce(withChange, FIRST_VALUES).storage).toBe(
      'iscsi',
    );
  });
});
