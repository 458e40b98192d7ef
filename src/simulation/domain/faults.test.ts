/** How the fault catalogue reads, in menus, forms and lists. */
import { describe, expect, it } from 'vitest';
import { FAULT_CATALOGUE, FAULT_KINDS, faultFields } from './faults.ts';
import { FAULT_FORM_LABELS } from './faults/form-labels.ts';
import { UNCLEAR } from './testing/unclear.ts';

describe('every fault', () => {
  it.each(FAULT_KINDS)('%s reads as plain English', (kind) => {
    const { label, inject, heal } = FAULT_CATALOGUE[kind];
    const summary = FAULT_FORM_LABELS[kind].summary;
    const fields = faultFields(kind).map(([, field]) => field.label);
    expect([label, inject, heal, summary, ...fields].join('. ')).not.toMatch(UNCLEAR);
    for (const short of [label, inject, heal ?? 'None', ...fields]) expect(short).toMatch(/^[A-Z][^.]*$/);
    // Complete sentences, each with its full stop.
    expect(summary).toMatch(/^[A-Z].*\.$/);
  });

  it('given all of them, then no two have the same name or the same action', () => {
    const all = Object.values(FAULT_CATALOGUE);
    expect(new Set(all.map(({ label }) => label)).size).toBe(all.length);
    expect(new Set(all.map(({ inject }) => inject)).size).toBe(all.length);
  });
});
