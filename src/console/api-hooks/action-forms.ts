/**
 * Creates a form for every action: one for each operation of the API contract that changes something, and one for each
 * kind of fault.
 */
import { OPERATIONS, type OperationName } from '../../api/contract/operations.ts';
import { EXERCISE_TAG } from '../../api/contract/exercise-operations.ts';
import { COST_TAG } from '../../api/contract/money.ts';
import { RECOVERY_TAG } from '../../api/contract/recovery-operations.ts';
import { HISTORY_TAG } from '../../api/contract/timeline-operations.ts';
import type { Operation, SettingsOperationName } from '../../api/contract/operation.ts';
import {
  FAULT_CATALOGUE,
  FAULT_KINDS,
  faultFields,
  type FaultField,
  type FaultKind,
} from '../../simulation/domain/faults.ts';
import { FAULT_FORM_LABELS } from '../../simulation/domain/faults/form-labels.ts';
import type { CallOptions } from '../../api/client/call.ts';
import {
  formFieldsOf,
  fixedIn,
  jsonSchemaOf,
  fieldLabelOf,
  type FormField,
  type JsonSchema,
  type NumberShape,
} from './form-fields.ts';

export type ActionForm = {
  id: string;
  operation: OperationName;
  method: string;
  path: string;
  tag: string;
  /** The kind of fault that the form injects; null for other actions. */
  fault: FaultKind | null;
  title: string;
  /** Describes what the action does, in one sentence. */
  summary: string;
  fields: readonly FormField[];
  /** Values of the body that the user does not choose. */
  fixed: Readonly<Record<string, unknown>>;
  /** For settings: the operation that reads the current values. */
  present: SettingsOperationName | null;
};

/** The parts of the request, as far as this action has them. */
export type RequestParts = { params: unknown; query: unknown; body: unknown };

const isKind = (kind: unknown): kind is FaultKind => FAULT_KINDS.some((known) => known === kind);

const FAULT_UNITS: Record<string, NumberShape['unit'] | undefined> = {
  duration: 'duration',
  megabytes: 'MB',
  percent: '%',
};

/** Uses the label and unit of the fault catalog instead of those from the schema. */
const withCatalogLabels = (field: FormField, { is, label, ...rest }: FaultField): FormField => {
  const { shape } = field;
  return {
    ...field,
    label,
    hint: field.hint === label ? '' : field.hint,
    shape: shape.is === 'number' ? { ...shape, unit: FAULT_UNITS[is] ?? shape.unit } : shape,
    defaultValue: 'defaultValue' in rest ? rest.defaultValue : field.defaultValue,
  };
};

const faultForm = (form: ActionForm, kind: FaultKind): ActionForm => {
  const words = new Map(faultFields(kind));
  const [{ inject }, summary] = [FAULT_CATALOGUE[kind], FAULT_FORM_LABELS[kind].summary];
  return {
    ...form,
    fault: kind,
    title: inject,
    summary,
    fields: form.fields.map((field) => {
      const catalogField = words.get(field.path.at(-1) ?? '');
      return catalogField ? withCatalogLabels(field, catalogField) : field;
    }),
  };
};

const sentence = (text: string): string =>
  text === '' ? '' : `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;

const variantsOf = ({ oneOf, anyOf }: JsonSchema): JsonSchema[] | null => {
  const all = oneOf ?? anyOf;
  return all?.every(({ properties }) => properties) ? all : null;
};

const formsOf = (name: OperationName, operation: Operation): ActionForm[] => {
  const { method, path, tag, summary, present } = operation;
  const [title, ...rest] = summary.split(': ');
  const asked = (['params', 'query'] as const).flatMap((part) =>
    formFieldsOf(jsonSchemaOf(operation[part]), { part, path: [], required: true }),
  );
  const body = operation.body && jsonSchemaOf(operation.body);
  const make = (id: string, schema: JsonSchema | null, words: Pick<ActionForm, 'title' | 'summary'>) => ({
    id,
    operation: name,
    method,
    path,
    tag,
    fault: null,
    ...words,
    fields: [...asked, ...(schema ? formFieldsOf(schema, { part: 'body', path: [], required: true }) : [])],
    fixed: schema ? fixedIn(schema) : {},
    present,
  });
  const variants = body && variantsOf(body);
  if (!variants) return [make(name, body, { title, summary: sentence(rest.join(': ')) })];
  return variants
    .filter((it) => it['x-form'] !== false)
    .map((variant) => {
      const which = Object.values(fixedIn(variant)).map(String);
      const words = {
        title: variant.title ?? which.map(fieldLabelOf).join(', '),
        summary: sentence(variant.description ?? ''),
      };
      const form = make([name, ...which].join(':'), variant, words);
      const kind = which.find(isKind);
      return name === 'injectFault' && kind ? faultForm(form, kind) : form;
    });
};

/**
 * Returns all forms, in the order of the contract and the fault catalog. The history and the recovery plan have their
 * own controls.
 */
export const actionForms = (): ActionForm[] =>
  (Object.entries(OPERATIONS) as [OperationName, Operation][]).flatMap(([name, operation]) =>
    operation.method === 'GET' || [COST_TAG, HISTORY_TAG, RECOVERY_TAG, EXERCISE_TAG].includes(operation.tag)
      ? []
      : formsOf(name, operation),
  );

/** Returns the reasons why the request is not valid yet, with the field of each. */
export const validationErrors = (
  { operation: name }: ActionForm,
  parts: RequestParts,
): { part: FormField['part']; path: string; reason: string }[] => {
  const operation: Operation = OPERATIONS[name];
  return (['params', 'query', 'body'] as const).flatMap((part) => {
    const read = operation[part]?.safeParse(parts[part]);
    return read?.error
      ? read.error.issues.map(({ path, message }) => ({ part, path: path.join('.'), reason: message }))
      : [];
  });
};

/** Returns the request with defaults for everything that was left out. Use it only if the request is valid. */
export const withDefaults = ({ operation: name }: ActionForm, parts: RequestParts): RequestParts => {
  const operation: Operation = OPERATIONS[name];
  const read = (part: keyof RequestParts) => operation[part]?.safeParse(parts[part]).data ?? parts[part];
  return { params: read('params'), query: read('query'), body: read('body') };
};

/**
 * Converts the request for `call`, whose types depend on the operation. Here, the operation is known only after the
 * user has chosen it.
 */
export const callOptions = ({ params, query, body }: RequestParts): CallOptions<OperationName> =>
  ({ params, query, body }) as CallOptions<OperationName>;
