import { isRecord } from '../../../lib/is-record.ts';

/**
 * Checks whether a value has the shape of a stored type, as described in `engine/stored/shape.json`. Content of files
 * is checked before the engine uses it, because a missing field or a wrong type would stop the simulation later.
 */
export type Shape = Readonly<Record<string, string>>;

/**
 * A type or a part of one: its fields by variant, the type of its entries if it is a list, and otherwise its type
 * expression (`words`).
 */
type Type = { words: string | null; element: Type | null; variants: Map<string, Map<string, Field>> };
type Field = Type & { isOptional: boolean };

const newType = (): Type => ({ words: null, element: null, variants: new Map() });

/** `phase(running).guest?` is an optional field of the variant `running`; `luns[]` describes the entries of a list. */
const PART = /^([^([?]+)(?:\(([^)]*)\))?(\[\])?(\?)?$/;

const typesOf = (shape: Shape): Map<string, Type> => {
  const types = new Map<string, Type>();
  for (const [path, words] of Object.entries(shape)) {
    let type: Type | null = null;
    let variant = '';
    for (const part of path.split(/\.(?![^(]*\))/)) {
      const [, name, label = '', list, optional] = PART.exec(part) ?? [];
      const fields: Map<string, Type> = type === null ? types : fieldsOf(type, variant);
      const own = fields.get(name) ?? newType();
      if (type !== null) Object.assign(own, { isOptional: optional !== undefined });
      fields.set(name, own);
      type = list === undefined ? own : (own.element ??= newType());
      variant = label;
    }
    // A variant's field with the empty name describes the fields that it shares with other variants.
    if (variant !== '') fieldsOf(type!, variant).set('', { ...newType(), words, isOptional: false });
    else type!.words = words;
  }
  return types;
};

const fieldsOf = (type: Type, variant: string): Map<string, Field> => {
  const fields = type.variants.get(variant) ?? new Map<string, Field>();
  type.variants.set(variant, fields);
  return fields;
};

const LITERAL = /^(?:'([^']*)'|(-?\d+)|(true|false|null))$/;
const IDS = /^`(\w+):\$\{number\}`$/;

/** Returns the path at which a value does not match a type, such as `.phase.since`, or null if it matches. */
export type ShapeCheck = (path: string, value: unknown) => string | null;

export const createShapeCheck = (shape: Shape): ShapeCheck => {
  const types = typesOf(shape);

  const inWords = (words: string, value: unknown): string | null => {
    const choices = words.split(' | ').map((one) => one.replace(/^readonly /, ''));
    const wrong = choices.map((choice) => inWord(choice, value));
    return wrong.includes(null) ? null : (wrong.find((path) => path !== '') ?? '');
  };

  const inWord = (word: string, value: unknown): string | null => {
    const literal = LITERAL.exec(word);
    if (literal) return String(value) === (literal[1] ?? word) ? null : '';
    const ids = IDS.exec(word);
    if (ids) return typeof value === 'string' && new RegExp(`^${ids[1]}:\\d{1,9}$`).test(value) ? null : '';
    if (word === 'number') return Number.isFinite(value) ? null : '';
    if (word === 'string' || word === 'boolean') return typeof value === word ? null : '';
    if (word.endsWith('[]')) return inList(value, (one) => inWord(word.slice(0, -2), one));
    const type = types.get(word);
    // Types that are derived from others are left to the engine's own checks.
    return type === undefined ? null : inType(type, value);
  };

  const inList = (value: unknown, inOne: (one: unknown) => string | null): string | null => {
    if (!Array.isArray(value)) return '';
    for (const [index, one] of value.entries()) {
      const wrong = inOne(one);
      if (wrong !== null) return `[${index}]${wrong}`;
    }
    return null;
  };

  const inFields = (fields: ReadonlyMap<string, Field>, value: Record<string, unknown>): string | null => {
    for (const [name, field] of fields) {
      if (name === '') {
        const wrong = inWords(field.words!, value);
        if (wrong !== null) return wrong;
      } else if (value[name] !== undefined || !field.isOptional) {
        const wrong = inType(field, value[name]);
        if (wrong !== null) return `.${name}${wrong}`;
      }
    }
    return null;
  };

  /**
   * Returns the variants that a value can be. Each is identified by a text that only it contains, such as the kind of a
   * phase.
   */
  const variantsFor = (type: Type, value: Record<string, unknown>) => {
    const labelled = [...type.variants].filter(([label]) => label !== '');
    const words = new Set(Object.values(value));
    const meant = labelled.filter(([label]) => label.split(' | ').some((word) => words.has(word)));
    return meant.length > 0 ? meant : labelled;
  };

  const inVariants = (type: Type, value: Record<string, unknown>): string | null => {
    const common = type.variants.get('');
    const wrong = common ? inFields(common, value) : null;
    if (wrong !== null) return wrong;
    const mismatches = variantsFor(type, value).map(([, fields]) => inFields(fields, value));
    return mismatches.length === 0 || mismatches.includes(null) ? null : mismatches[0];
  };

  const inType = (type: Type, value: unknown): string | null => {
    if (type.element !== null) return inList(value, (one) => inType(type.element!, one));
    if (type.variants.size === 0) return type.words === null ? null : inWords(type.words, value);
    if (value === null && type.words?.split(' | ').includes('null')) return null;
    if (!isRecord(value)) return '';
    const others = type.words === null || type.words === 'null' ? null : inWords(type.words, value);
    return others ?? inVariants(type, value);
  };

  /** Finds a type or a field within one, such as `Entities.vms`. */
  const fieldAt = (path: string): Type | undefined => {
    const [name, ...fields] = path.split('.');
    return fields.reduce<Type | undefined>(
      (type, field) => type?.variants.get('')?.get(field),
      types.get(name),
    );
  };

  return (path, value) => {
    const type = fieldAt(path);
    return type === undefined ? '' : inType(type, value);
  };
};
