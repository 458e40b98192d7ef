/** The small picture of an option. Every sketch of a table has the same frames, and what is to buy is solid. */
import type { SketchStore, SketchSite, OptionSketch, PlanOption } from '../model/option.ts';
import { type IconName, Icon } from '../../../console/ui/controls/icons.tsx';

export const STORE_ICONS: Record<SketchStore['kind'], IconName> = {
  array: 'array',
  pool: 'lun',
  nas: 'store',
  immutable: 'lock',
  offline: 'tape',
  cloud: 'cloud',
  provider: 'cloud',
};

/** With more hosts or stores than this in a frame, equal ones are counted. */
const MAX_DRAWN = { main: 4, other: 1 };

/** Returns the parts, or if there are more than `max`, one of each kind with its count. */
export const countedParts = <Part,>(
  parts: readonly Part[],
  max: number,
  kindOf: (part: Part) => unknown,
): Part[][] => (parts.length > max ? [...Map.groupBy(parts, kindOf).values()] : parts.map((it) => [it]));

function Stores({ stores, max }: { stores: readonly SketchStore[]; max: number }) {
  return countedParts(stores, max, ({ kind, isNew }) => kind + isNew).map(([{ name, kind, isNew }]) => (
    <span key={name} className="option-store" data-new={isNew || undefined}>
      <Icon name={STORE_ICONS[kind]} size={14} />
    </span>
  ));
}

function Frame({ hosts, stores, max }: Omit<SketchSite, 'name'> & { max: number }) {
  return (
    <div className="option-frame">
      <div>
        {countedParts(hosts, max, ({ isNew, addedGB }) => isNew || Math.sign(addedGB)).map((alike) => (
          <span key={alike[0].name}>
            <i data-new={alike[0].isNew || undefined} data-grown={alike[0].addedGB > 0 || undefined} />
            {alike.length > 1 && `×${alike.length}`}
          </span>
        ))}
      </div>
      <div>
        <Stores stores={stores} max={max} />
      </div>
    </div>
  );
}

/** All sites but the main one share the second frame. */
export function ColumnSketch({
  sketch: {
    sites: [main, ...others],
    outside,
  },
  hasSecondSite,
}: {
  sketch: OptionSketch;
  hasSecondSite: boolean;
}) {
  return (
    <div className="option-sketch" aria-hidden="true">
      <Frame {...main} max={MAX_DRAWN.main} />
      {hasSecondSite && (
        <Frame
          hosts={others.flatMap((it) => it.hosts)}
          stores={others.flatMap((it) => it.stores)}
          max={MAX_DRAWN.other}
        />
      )}
      <div className="option-outside">
        <Stores stores={outside} max={2} />
      </div>
    </div>
  );
}

export const hasSecondSiteIn = (options: readonly PlanOption[]): boolean =>
  options.some(({ sketch }) => sketch.sites.length > 1);
