/** What the forms offer, compared with what the engine accepts: for every action and fault, in every sample. */
import { expect, it } from 'vitest';
import { actionForms, type ActionForm } from '../../api-hooks/action-forms.ts';
import type { FormField } from '../../api-hooks/form-fields.ts';
import { DATACENTERS } from '../../datacenters/datacenters.ts';
import { isAction, type ActionName } from '../../../simulation/domain/actions.ts';
import {
  accepts,
  NO_DRY_RUN,
  checkCommand,
  UNCHANGED,
} from '../../../simulation/engine/answers/offers/refusal.ts';
import { createEngine, type Engine } from '../../../simulation/engine/engine.ts';
import { stateHash } from '../../../simulation/engine/kernel/hash.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../../simulation/engine/testing/random-actions.ts';
import { historyIn } from '../../../simulation/engine/testing/random-history.ts';
import { accepted, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { productDatacenter, smallSamples } from '../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { verdictOf } from '../../view-models/testing/answered.ts';
import { faultQuery } from './applicable-faults.ts';
import { choicesQuery, isChosenField, kindIn } from './choices.ts';
import { fieldKeyOf, type FormValues } from './start-values.ts';

type Args = Record<string, unknown>;

const FORMS = actionForms().filter(({ operation }) => isAction(operation) && !NO_DRY_RUN.includes(operation));
const formOf = (id: string) => FORMS.find((form) => form.id === id)!;
const opened = (name: string) => createEngine(productDatacenter(name));

const refusedIn = (engine: Engine, form: ActionForm, field: FormField, values: FormValues, isLater = false) =>
  verdictOf(engine, choicesQuery(form, field, { values, isLater })!).refused!;

const valuesIn = ({ fields }: ActionForm, args: Args): FormValues =>
  Object.fromEntries(
    fields.map((field) => [fieldKeyOf(field), [args[field.path[0]] ?? []].flat().map(String)]),
  );

/** Returns the fields that do not offer their value in `args`. */
const withheld = (engine: Engine, form: ActionForm, args: Args): string[] => {
  const values = valuesIn(form, args);
  const lacks = (field: FormField) =>
    [values[fieldKeyOf(field)]]
      .flat()
      .some((one, at) => refusedIn(engine, form, field, values, at > 0).includes(one));
  return form.fields
    .filter((field) => isChosenField(field) && lacks(field))
    .map((it) => `${form.id}: ${fieldKeyOf(it)}`);
};

it('given random histories, then a form offers every value with which the engine accepts its action', () => {
  const samples = [productDatacenter('replica'), ...smallSamples()];
  const forms = FORMS.filter(({ operation, fault }) => operation in ACTION_GENERATORS && fault === null);
  const wrong = new Map<string, string>();
  let checked = 0;
  for (let run = 0; run < sampleSize(samples.length, 300); run += 1) {
    const seed = `suitable-${run}`;
    const dice = diceOf(seed);
    const { engine } = historyIn({ ...samples[run % samples.length], seed }, dice);
    const before = stateHash(engine.world);
    for (const form of [...forms, ...forms, ...forms]) {
      const action = ACTION_GENERATORS[form.operation as keyof typeof ACTION_GENERATORS](engine, dice);
      if (action?.name !== form.operation || !accepts(engine.world, action.name, action.args as never))
        continue;
      checked += 1;
      for (const field of withheld(engine, form, action.args as Args))
        wrong.set(field, `${seed} ${JSON.stringify(action.args)}`);
    }
    if (stateHash(engine.world) !== before) wrong.set('asking changed the datacenter', seed);
  }
  expect(Object.fromEntries(wrong)).toEqual({});
  expect(checked).toBeGreaterThan(500);
});

const optionsOf = ({ world }: Engine, field: FormField): unknown[] => {
  const kind = kindIn(field);
  if (kind === null) return field.shape.is === 'choice' ? [...field.shape.values] : [];
  const ids = Object.keys(kind === 'libraryItem' ? world.library : world[`${kind}s` as 'vms']);
  return field.shape.is === 'list' ? ids.map((id) => [id]) : ids;
};

/** Every way to fill in the fields. One that is not chosen from a list keeps its default. */
const fillingsOf = (engine: Engine, fields: readonly FormField[]): Args[] =>
  fields.reduce<Args[]>(
    (all, field) => {
      const options = isChosenField(field) ? optionsOf(engine, field) : [field.defaultValue];
      return all.flatMap((args) => options.map((option) => ({ ...args, [field.path[0]]: option })));
    },
    [{}],
  );

const isAccepted = ({ world }: Engine, { operation, fault }: ActionForm, args: Args): boolean => {
  const sent = fault ? { fault: { kind: fault, ...args } } : args;
  const refusal = checkCommand(world, operation as ActionName, sent as never);
  return refusal === null || UNCHANGED.includes(refusal.because);
};

/** The forms that can be tried in full: all faults, and the actions that ask only for objects and options. */
const ENUMERABLE = FORMS.filter(
  ({ fault, fields }) =>
    fields.length > 0 &&
    (fault !== null || fields.every((it) => isChosenField(it) && it.required && !it.nullable)),
);

it.each(DATACENTERS.map(({ file }) => file.replace('.json', '')))(
  'given %s with active faults, then each field offers exactly the values that lead to an accepted action or fault',
  (name) => {
    const engine = opened(name);
    const nicFailure = formOf('injectFault:nicFailure');
    const cut = fillingsOf(engine, nicFailure.fields).find((args) => isAccepted(engine, nicFailure, args));
    if (cut) accepted(engine, 'injectFault', { fault: { kind: 'nicFailure', ...cut } } as never);
    accepted(engine, 'injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
    engine.runUntil(60_000);
    const wrong = ENUMERABLE.flatMap((form) => {
      let possible = fillingsOf(engine, form.fields).filter((args) => isAccepted(engine, form, args));
      const isListed = form.fault && verdictOf(engine, faultQuery(form)!).count > 0;
      const found = form.fault && isListed !== possible.length > 0 ? [`${form.id} in the list`] : [];
      const values = valuesIn(form, possible.at(-1) ?? {});
      for (const field of form.fields.filter(isChosenField)) {
        const valueIn = (args: Args) => String(args[field.path[0]]);
        const refused = new Set(refusedIn(engine, form, field, values));
        const valid = new Set(possible.map(valueIn));
        const mistaken = optionsOf(engine, field).filter(
          (it) => refused.has(String(it)) === valid.has(String(it)),
        );
        if (mistaken.length > 0) found.push(`${form.id}: ${mistaken.slice(0, 3).join()}`);
        possible = possible.filter((args) => valueIn(args) === String(values[fieldKeyOf(field)]));
      }
      return found;
    });
    expect(wrong).toEqual([]);
  },
);

it('given any sample, then asking about any field of any form changes nothing', () => {
  const samples = ['bare-hosts', 'replica', 'vmware-beside-hyper-v', 'hyperconverged', 'reference'];
  for (const name of samples.slice(0, sampleSize(3, samples.length))) {
    const engine = opened(name);
    const before = stateHash(engine.world);
    for (const form of FORMS)
      for (const field of form.fields.filter(isChosenField)) refusedIn(engine, form, field, {});
    expect(stateHash(engine.world)).toBe(before);
  }
});

it('given the reference datacenter, then a guest cluster is offered no Linux guest, no other application and no used LUN', () => {
  const engine = opened('reference');
  const form = formOf('createGuestCluster');
  const values = valuesIn(form, { kind: 'sql-server-fci', members: [vmNamed(engine, 'VM-SQL01')] });
  const offered = (name: string, isLater = false) => {
    const field = form.fields.find(({ path }) => path[0] === name)!;
    const refused = refusedIn(engine, form, field, values, isLater);
    return optionsOf(engine, field).flatMap((id) => (refused.includes(String(id)) ? [] : String(id)));
  };
  expect(offered('members')).toContain(vmNamed(engine, 'VM-SQL01'));
  expect(offered('members')).not.toContain(vmNamed(engine, 'VM-LNX01'));
  expect(offered('members', true)).toContain(vmNamed(engine, 'VM-SQL02'));
  expect(offered('members', true)).not.toContain(vmNamed(engine, 'VM-WEB01'));
  expect(offered('lun')).toEqual([]);
});

it('given a clustered machine, then the form that enables its replication offers the hosts of the other cluster', () => {
  const engine = opened('replica');
  const { id: vm, replica } = Object.values(engine.world.vms).find((it) => it.replica && it.group)!;
  const { host: to } = replica!;
  accepted(engine, 'removeVmReplication', { vm });
  engine.runUntil(60_000);
  expect(withheld(engine, formOf('enableReplication'), { vm, to })).toEqual([]);
});
