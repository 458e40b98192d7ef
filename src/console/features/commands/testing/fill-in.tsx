/** Fills in action forms as a user would, whatever fields the contract and the catalog define. */
import { QueryClientProvider } from '@tanstack/react-query';
import { fireEvent, screen, within } from '@testing-library/react';
import { useState, type ReactNode } from 'react';
import { expect, vi } from 'vitest';
import type { ApiFetch } from '../../../../api/client/call.ts';
import { ClientProvider, createQueryClient } from '../../../api-hooks/client.tsx';
import type { FieldShape, FormField } from '../../../api-hooks/form-fields.ts';
import type { ActionForm } from '../../../api-hooks/action-forms.ts';
import { ScriptProvider, type ScriptProps } from '../../../api-hooks/view-script.tsx';
import type { ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import { accepted, kill } from '../../../../simulation/engine/testing/run.ts';
import type { Notice } from '../../../ui/layout/notices.tsx';
import { CheckerContext } from '../../../ui/menus/checked.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { ActionFormButtons, ActionFormBody } from '../action-form.tsx';
import { numberFieldText } from '../read-form.ts';
import { NONE } from '../start-values.ts';
import type { Shape } from '../../../../simulation/engine/testing/datacenters.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';

export const labelled = (label: string) =>
  screen.getByLabelText(label, { selector: 'select, input, textarea' });

type Sent = { path: string; method: string; body: unknown };

type FormTestOptions = {
  os?: ClusterOs;
  /** The component that shows scripts; without it, none is offered. */
  script?: (props: ScriptProps) => ReactNode;
};

/** Renders only the form, over a datacenter that has a target for every form. */
export const openForm = (form: ActionForm, { os = '2008', script = () => null }: FormTestOptions = {}) => {
  const shape: Shape = {
    nodes: 2,
    vmsPerNode: 1,
    guests: {},
    // Earlier versions have none of these settings.
    os: form.present === 'roleSettings' ? '2025' : os,
    hasCopy: form.present === 'replicationSettings' || /site/i.test(form.id),
  };
  const hasReplicas = form.present === 'replicaSettings';
  const console = openConsole(hasReplicas ? productDatacenter('replica') : shape);
  // Provide a fault to heal and a job to cancel.
  kill(console.engine, hasReplicas ? 'A2' : 'NODE2');
  accepted(console.engine, 'evacuateNode', { host: 'host:1' });
  accepted(console.engine, 'createHostGroup', { name: 'Berlin', parent: null });
  if (form.id.includes('BackupStore')) accepted(console.engine, 'addBackupStore', { name: 'NAS' });
  console.show();
  const sent: Sent[] = [];
  const apiFetch: ApiFetch = async (path, init) => {
    // Current settings are read from the datacenter; only actions are recorded.
    if (init?.method === 'GET') return console.apiFetch(path, init);
    sent.push({
      path,
      method: init?.method ?? '',
      body: JSON.parse((init?.body as string | undefined) ?? 'null'),
    });
    return new Response(JSON.stringify({ job: 'job:7', at: 0 }));
  };
  const onDone = vi.fn<(notice: Notice, another: boolean) => void>();
  const Providers = ({ children }: { children: ReactNode }) => {
    const [queries] = useState(createQueryClient);
    return (
      <QueryClientProvider client={queries}>
        <ClientProvider client={{ apiFetch, view: { branch: 'main', asOf: 'live' }, run: 1 }}>
          {/* Without a checker every value stays on offer, so that each form can be filled in. */}
          <CheckerContext value={null}>
            <ScriptProvider value={script}>{children}</ScriptProvider>
          </CheckerContext>
        </ClientProvider>
      </QueryClientProvider>
    );
  };
  console.render(
    <Providers>
      <ActionFormBody id="it" form={form} chosen={new Map()} onDone={onDone} />
      <ActionFormButtons form={form} id="it" label={form.title} />
    </Providers>,
  );
  return { sent, onDone };
};

const valuesOf = (control: HTMLElement): string[] =>
  within(control)
    .getAllByRole<HTMLOptionElement>('option')
    .map(({ value }) => value)
    .filter((value) => value !== '' && value !== NONE);

const TEXTS = { 'IP address': '10.1.20.15', 'First backup at': '21:00', 'Last test': '2026-03-31' };

/** Returns a value that the field allows and that differs from the current one. */
const newValueFor = (shape: FieldShape, control: HTMLElement): string => {
  // A free-text field may become a dropdown once the machine is chosen.
  if (control instanceof HTMLSelectElement)
    return valuesOf(control).findLast((value) => value !== control.value) ?? control.value;
  switch (shape.is) {
    case 'number': {
      const amounts = [1, 2].map((more) =>
        numberFieldText((shape.min ?? 1) + more, {
          ...shape,
          unit: shape.unit === 'duration' || shape.unit === 'time' ? shape.unit : null,
        }),
      );
      return amounts.find((amount) => amount !== (control as HTMLInputElement).value)!;
    }
    case 'json':
      return '{"a":1}';
    default: {
      const label = (control as HTMLInputElement).labels?.[0]?.textContent ?? '';
      return Object.entries(TEXTS).find(([start]) => label.startsWith(start))?.[1] ?? 'x';
    }
  }
};

const named = (label: string) => (text: string) => text === label || text === `${label} (optional)`;

/** Fills in a field. Its control is looked up only now, because it may appear after an earlier choice. */
const fillIn = (field: FormField) => {
  const { shape, label } = field;
  const control = screen.queryByLabelText(named(label), { selector: 'select, input, textarea' });
  if (field.ifPresent && screen.queryAllByText(named(label)).length === 0) return;
  if (shape.is === 'list') {
    for (let number = 1; number <= Math.max(1, shape.min); number += 1) {
      if (screen.queryByLabelText(`${label} ${number}`) === null)
        fireEvent.click(screen.getByRole('button', { name: `Add to ${label}` }));
      const entry = labelled(`${label} ${number}`);
      fireEvent.change(entry, { target: { value: newValueFor(shape.of, entry) } });
    }
  } else if (control === null) expect(field.when).not.toBeNull();
  else if (shape.is === 'flag' && control.tagName === 'SELECT')
    fireEvent.change(control, { target: { value: 'true' } });
  else if (shape.is === 'flag') fireEvent.click(control);
  else if (shape.is === 'parts') {
    fireEvent.change(control, { target: { value: '' } });
    for (const part of shape.parts) {
      const inside = labelled(part.label);
      fireEvent.change(inside, { target: { value: newValueFor(part.shape, inside) } });
    }
  } else fireEvent.change(control, { target: { value: newValueFor(shape, control) } });
};

/** Whether the user must fill in the field: it starts empty, and the contract requires a value. */
export const isNeeded = ({ required, nullable, defaultValue, shape, when }: FormField): boolean =>
  required &&
  !nullable &&
  defaultValue === undefined &&
  when === null &&
  shape.is !== 'flag' &&
  (shape.is !== 'list' || shape.min > 0);

/** Fills in the `wanted` fields. The target comes first, because its settings appear only after they are loaded. */
export const fillInThose = async (form: ActionForm, wanted: (field: FormField) => boolean) => {
  const [before, body] = [false, true].map((is) =>
    form.fields.filter(({ part }) => (part === 'body') === is),
  );
  for (const field of before.filter(wanted)) fillIn(field);
  if (form.present !== null) await screen.findByText(body[0].label);
  for (const field of body.filter(wanted)) fillIn(field);
};

export const fillInAll = (form: ActionForm) => fillInThose(form, () => true);
