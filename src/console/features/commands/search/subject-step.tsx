/** Asks for the object of an action, because its forecast cannot be made without one. */
import { useState } from 'react';
import type { ActionForm } from '../../../api-hooks/action-forms.ts';
import { useTables } from '../../../store/use-tables.ts';
import { useVerdict } from '../../../ui/menus/checked.ts';
import { kindsOf } from '../grouping.ts';
import { choicesQuery } from '../choices.ts';
import { useOptions } from '../use-options.ts';
import { splitWords } from './matching.ts';
import { ALL_KINDS, findObjects, OBJECT_KINDS } from './objects.ts';
import { ResultList, INITIAL_CURSOR } from './result-list.tsx';
import { MAX_RESULTS, objectResult } from './search.ts';

export function SubjectStep({ form, onChoose }: { form: ActionForm; onChoose: (id: string) => void }) {
  const tables = useTables();
  const [cursor, setCursor] = useState(INITIAL_CURSOR);
  const kind = ALL_KINDS.find((it) => it === kindsOf(form)[0]) ?? 'host';
  const noun = OBJECT_KINDS[kind].label.toLowerCase();
  const text = splitWords(cursor.query).join('');
  const verdict = useVerdict(choicesQuery(form, form.fields[0], { values: {} }));
  const refused = new Set(verdict?.refused);
  const all = useOptions(kind);
  const among = refused.size > 0 ? new Set(all.flatMap(({ id }) => (refused.has(id) ? [] : id))) : null;
  const found = findObjects(tables, { text, kinds: [kind], max: MAX_RESULTS, withTypos: true, among });
  const more = found.length === MAX_RESULTS ? ` The first ${MAX_RESULTS} are listed.` : '';
  return (
    <ResultList
      label={`Search for a ${noun}`}
      advice={`This datacenter has no ${among ? 'suitable ' : ''}${noun}${text === '' ? 's' : ' with this name'}. ${verdict?.reason ?? ''}`.trim()}
      groups={[
        {
          title: `Choose a ${noun} to see the forecast.${more}`,
          results: found.map((one) => ({ ...objectResult(one), note: '' })),
        },
      ]}
      cursor={cursor}
      onCursor={setCursor}
      onChoose={({ id }) => onChoose(id)}
    />
  );
}
