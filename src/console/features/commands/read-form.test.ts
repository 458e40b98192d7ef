import { expect, it } from 'vitest';
import { actionForms } from '../../api-hooks/action-forms.ts';
import { readForm } from './read-form.ts';

it('given JSON with a mistake, then the form names its place and what to write, in our words', () => {
  const form = actionForms().find(({ operation }) => operation === 'openDatacenter')!;
  expect(readForm(form, { 'body.scenario': '{"name": "Small",\n "hosts" = []}' })).toEqual({
    ok: false,
    problems: {
      'body.scenario': {
        reason:
          'Line 2, column 10 ("hosts" = []}) is not valid JSON: a colon belongs between a field and its value.',
        next: 'Write : instead of =.',
      },
    },
  });
});
