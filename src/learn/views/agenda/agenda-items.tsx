/** The items of a trainer's agenda in their order, beside all that can be added. */
import { useEffect, useRef } from 'react';
import { same } from '../../../lib/same.ts';
import { ToolButton } from '../../../console/ui/controls/tool-button.tsx';
import { wholeFigures } from '../../../console/ui/text/whole-figures.ts';
import { packedItem, unpackedItems, type AgendaFile, type AgendaItem } from '../../model/agenda-file.ts';
import { roleOf } from '../../model/drill-role.ts';
import { MAX_ITEMS } from '../../model/result.ts';
import { Tick } from '../trainer/fields.tsx';

/** `file` is set for a drill that does not ship with the app. */
export type AgendaOffer = { id: string; group: string; title: string; facts: string; file?: object };

type Props = Pick<AgendaFile, 'items' | 'datacenter'> & {
  offers: readonly AgendaOffer[];
  onChange: (items: AgendaItem[]) => void;
};

type Row = { key: string; title: string; facts: string; offer: AgendaOffer | undefined };

const rowOf = (item: AgendaItem, offers: Props['offers']): Omit<Row, 'key'> => {
  const offer = offers.find(({ id, file }) => same(file ?? id, item));
  if (typeof item === 'string') return { title: offer?.title ?? item, facts: offer?.facts ?? '', offer };
  const role = roleOf(item);
  const facts = role ? (role === 'night' ? 'Hidden faults' : 'Disaster') : (offer?.facts ?? 'Drill');
  return { title: String(Reflect.get(item, 'title')), facts, offer };
};

/** A row keeps its key when it moves, so that its button keeps the focus. */
const withKeys = (rows: Omit<Row, 'key'>[]): Row[] =>
  rows.map((row, index) => ({
    ...row,
    key: `${row.title} ${rows.slice(0, index).filter(({ title }) => title === row.title).length}`,
  }));

function Chosen({ rows, items, onChange }: Pick<Props, 'items' | 'onChange'> & { rows: Row[] }) {
  const list = useRef<HTMLOListElement>(null);
  const shownCount = useRef(0);
  // Items are added at the end, which may be out of sight.
  useEffect(() => {
    if (rows.length > shownCount.current) list.current!.scrollTop = list.current!.scrollHeight;
    shownCount.current = rows.length;
  }, [rows.length]);
  const move = (from: number, way: 'up' | 'down') => {
    const to = way === 'up' ? from - 1 : from + 1;
    return {
      id: way,
      label: `Move “${rows[from].title}” ${way}`,
      icon: `sort-${way}` as const,
      disabled: to in rows ? undefined : `It is the ${way === 'up' ? 'first' : 'last'} item.`,
      run: () => onChange(items.with(from, items[to]).with(to, items[from])),
    };
  };
  const remove = (index: number) => ({
    id: 'remove',
    label: `Remove “${rows[index].title}”`,
    icon: 'close' as const,
    run: () => {
      // The focused button goes with its row.
      const row = document.activeElement?.closest('.agenda-items > li');
      (row?.nextElementSibling ?? row?.previousElementSibling)
        ?.querySelector<HTMLElement>('button:last-of-type')
        ?.focus();
      onChange(items.toSpliced(index, 1));
    },
  });
  return (
    <ol ref={list} className="agenda-items" aria-label="Agenda">
      {rows.map(({ key, title, facts }, index) => (
        <li key={key}>
          <span>
            {index + 1}. {title}{' '}
            <small className="ui-muted">{wholeFigures(facts.split(' · ', 2).join(' · '))}</small>
          </span>
          <ToolButton iconOnly action={move(index, 'up')} />
          <ToolButton iconOnly action={move(index, 'down')} />
          <ToolButton iconOnly action={remove(index)} />
        </li>
      ))}
    </ol>
  );
}

const isGenerated = ({ file }: AgendaOffer): boolean => file !== undefined && roleOf(file) !== undefined;

export function AgendaItems({ items, datacenter, offers, onChange }: Props) {
  const rows = withKeys(unpackedItems({ items, datacenter }).map((item) => rowOf(item, offers)));
  // Generated drills come last, because every agenda that was sent has added some.
  const groups = Map.groupBy(
    offers.toSorted((a, b) => Number(isGenerated(a)) - Number(isGenerated(b))),
    (offer) => (isGenerated(offer) ? 'Disasters and nights of earlier agendas' : offer.group),
  );
  const tick = (offer: AgendaOffer) => {
    const isOn = rows.some((row) => row.offer === offer);
    const toggled = () =>
      isOn
        ? items.filter((_, index) => rows[index].offer !== offer)
        : [...items, packedItem(offer.file ?? offer.id, datacenter)];
    return (
      <Tick
        key={offer.id}
        isOn={isOn}
        isFixed={!isOn && items.length >= MAX_ITEMS}
        onChange={() => onChange(toggled())}
      >
        {offer.title} <small className="ui-muted">{wholeFigures(offer.facts)}</small>
      </Tick>
    );
  };
  return (
    <div className="agenda-lists">
      <Chosen {...{ rows, items, onChange }} />
      <div className="agenda-offers">
        {Array.from(groups, ([group, members]) => (
          <fieldset key={group}>
            <legend>{group}</legend>
            {members.map(tick)}
          </fieldset>
        ))}
      </div>
    </div>
  );
}
