/** Whatever the contract and the catalogue have, can be filled in and ordered, and has a script or a reason why it has none. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterEach, describe, expect, it } from 'vitest';
import type { Operation } from '../../../api/contract/operation.ts';
import { OPERATIONS } from '../../../api/contract/operations.ts';
import type { FormField } from '../../api-hooks/form-fields.ts';
import { actionForms, type ActionForm } from '../../api-hooks/action-forms.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { eachNth } from '../../../testing/sample-size.ts';
import { Script } from '../../../powershell/view-script/script-view.tsx';
import { HOLES } from '../../../powershell/view-script/testing/holes.ts';
import { readForm } from './read-form.ts';
import { initialValues, formValuesOf } from './start-values.ts';
import { fillInAll, fillInThose, isNeeded, labelled, openForm } from './testing/fill-in.tsx';

afterEach(cleanup);

const paramsIn = ({ path: template }: Operation, path: string): Record<string, string> => {
  const names = [...template.matchAll(/\{(\w+)\}/g)].map(([, name]) => name);
  const values = new RegExp(`^${template.replaceAll(/\{\w+\}/g, '([^/]+)')}$`).exec(path)!.slice(1);
  return Object.fromEntries(names.map((name, i) => [name, decodeURIComponent(values[i])]));
};

const NOT_YET = /^To see the script, complete the form/;

/** The request and the script, if they are not what a person should see. */
const wrongTexts = (form: ActionForm): string[] => {
  expect(screen.queryByText('API request')).toBeNull();
  fireEvent.click(screen.getByText('View Script'));
  const [script, request] = screen.getByLabelText('Script').textContent.split('API request');
  // Faults, the clock and the opening of datacenters are typed nowhere.
  const isTyped = !['Faults', 'Time', 'Datacenter'].includes(form.tag);
  const isRight = isTyped ? script && !NOT_YET.test(script) && !HOLES.test(script) : script === '';
  return [...(request.startsWith(form.method) ? [] : [request]), ...(isRight ? [] : [script])];
};

const opened = (form: ActionForm, os: ClusterOs) =>
  openForm(form, { os, script: (props) => <Script {...props} /> });

/** One setting at a time where the form begins with what is set: the others are not ordered then. */
const fewest = ({ fields, present }: ActionForm): ((field: FormField) => boolean)[] =>
  present === null
    ? [isNeeded]
    : fields
        .filter(({ part, when }) => part === 'body' && when === null)
        .filter(({ ifPresent }) => !ifPresent || present === 'roleSettings')
        .map((one) => (field) => field === one || field.part !== 'body');

const submit = () => fireEvent.submit(document.querySelector('form')!);

/** With nothing filled in, each field that is needed says so. */
const expectNeeded = (form: ActionForm): void => {
  const empty = form.fields.filter(
    ({ required, nullable, defaultValue, shape, part }) =>
      required &&
      !nullable &&
      defaultValue === undefined &&
      shape.is !== 'flag' &&
      shape.is !== 'list' &&
      (form.present === null || part === 'params'),
  );
  if (empty.length > 0) submit();
  for (const { label } of empty) {
    const control = labelled(label);
    expect(control.getAttribute('aria-invalid')).toBe('true');
    const about = control.getAttribute('aria-describedby')!.split(' ').at(-1)!;
    expect(document.getElementById(about)!.textContent).toContain(label);
  }
};

describe.each(actionForms().map((form) => [form.id, form] as const))('the form of %s', (_, form) => {
  it('is not submitted while empty, has a control for each field and a script, and sends what the contract has', async () => {
    const { sent, onDone } = opened(form, '2008');
    expectNeeded(form);
    await fillInAll(form);
    expect(screen.getByRole('form', { name: form.title }).textContent).toContain(form.summary);
    expect(wrongTexts(form)).toEqual([]);
    expect(sent).toEqual([]);

    submit();
    await waitFor(() => expect(sent).toHaveLength(1), { interval: 1 });
    const operation: Operation = OPERATIONS[form.operation];
    expect(sent[0].method).toBe(operation.method);
    expect(operation.params.safeParse(paramsIn(operation, sent[0].path)).error).toBeUndefined();
    expect(operation.body?.safeParse(sent[0].body).error).toBeUndefined();
    expect(sent[0].body).toMatchObject(form.fixed);
    if (operation.answer.status !== 202) return;
    await waitFor(() => expect(onDone).toHaveBeenCalledTimes(1), { interval: 1 });
    expect(onDone.mock.calls[0][0]).toMatchObject({ text: 'Job 7 started.', about: 'job:7' });
    // When its job is restarted, the form begins with values that make the same request.
    const given = { ...paramsIn(operation, sent[0].path), ...(sent[0].body as object) };
    expect(readForm(form, { ...initialValues(form), ...formValuesOf(form, given) })).toMatchObject({
      parts: { params: paramsIn(operation, sent[0].path), body: sent[0].body },
    });
  });
});

const VARIATIONS = actionForms().flatMap((form) => [
  { id: form.id, form, os: '2008R2' as const, filled: 'all that can be', wanted: () => true },
  ...(['2008', '2008R2'] as const).flatMap((os) =>
    fewest(form).map((wanted) => ({ id: form.id, form, os, filled: 'only what has to be', wanted })),
  ),
]);

it.each(eachNth(19, VARIATIONS))(
  'given $id with $filled filled in, then its script can be shown for $os',
  async ({ form, os, wanted }) => {
    opened(form, os);
    await fillInThose(form, wanted);
    expect(wrongTexts(form)).toEqual([]);
  },
);
