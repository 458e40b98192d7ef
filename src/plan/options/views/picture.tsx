/** The picture of an option, site by site, with what it buys dashed. Numbers join it to the list of changes. */
import type { ReactNode } from 'react';
import type { SketchHost, SketchStore, PlanOption } from '../model/option.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { formatQuantity, formatCount } from '../../../lib/format/format.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { STORE_ICONS, countedParts } from './sketch.tsx';
import type { OptionComparison } from '../model/comparison.ts';
import './picture.css';

/** Above these, hosts are counted, and machines are a figure instead of squares. */
const [MAX_HOSTS, MAX_SQUARES] = [6, 48];

type Numbers = (names: readonly string[]) => ReactNode;

function Hosts({ alike, numbersOf }: { alike: readonly SketchHost[]; numbersOf: Numbers }) {
  const [{ name, size, isNew, addedGB }] = alike;
  const [machines, replicas] = [sumOf(alike, (it) => it.machines), sumOf(alike, (it) => it.replicas)];
  const squares = (length: number, isReplica: boolean) =>
    Array.from({ length }, (_, i) => <i key={`${isReplica} ${i}`} data-replica={isReplica || undefined} />);
  const counts = [
    machines > MAX_SQUARES && formatQuantity(machines, 'machine'),
    replicas > 0 && formatQuantity(replicas, 'replica'),
  ]
    .filter(Boolean)
    .join(', ');
  return (
    <div className="option-host" data-new={isNew || undefined} title={size}>
      <b>{alike.length > 1 ? `${alike.length} hosts` : name}</b>
      {counts && <span>{counts}</span>}
      <div>
        {machines + replicas <= MAX_SQUARES && [...squares(machines, false), ...squares(replicas, true)]}
      </div>
      {addedGB > 0 && <strong>+{formatCount(addedGB)} GB</strong>}
      {numbersOf(alike.map((it) => it.name))}
    </div>
  );
}

function Stores({ stores, numbersOf }: { stores: readonly SketchStore[]; numbersOf: Numbers }) {
  return (
    stores.length > 0 && (
      <div className="option-stores">
        {stores.map(({ name, kind, isNew }) => (
          <div key={name} data-new={isNew || undefined}>
            <Icon name={STORE_ICONS[kind]} />
            {name}
            {numbersOf([name])}
          </div>
        ))}
      </div>
    )
  );
}

export function OptionPicture({
  option: { sketch, changes },
  platform,
  isNumbered,
}: {
  option: PlanOption;
  platform: string | null;
  isNumbered: boolean;
}) {
  const numbersOf: Numbers = (names) => {
    const numbers = changes.flatMap(({ parts }, i) =>
      isNumbered && names.includes(parts.at(-1)!) ? i + 1 : [],
    );
    return (
      numbers.length > 0 && (
        <span className="option-numbers">
          {numbers.map((number) => (
            <em key={number}>{number}</em>
          ))}
        </span>
      )
    );
  };
  return (
    <div className="option-picture" role="group" aria-label="Picture of the option">
      {sketch.sites.map(
        ({ name, hosts, stores }, i) =>
          hosts.length + stores.length > 0 && (
            <div
              key={name}
              className="option-site"
              style={{ flexGrow: Math.min(MAX_HOSTS, Math.max(hosts.length, stores.length)) }}
            >
              <p>
                <b>{name || 'Our site'}</b> {i === 0 && platform && <span>{platform}</span>}
              </p>
              <div className="option-hosts">
                {countedParts(hosts, MAX_HOSTS, ({ isNew, addedGB, machines }) =>
                  [isNew, addedGB, machines > 0].join(),
                ).map((alike) => (
                  <Hosts key={alike[0].name} {...{ alike, numbersOf }} />
                ))}
              </div>
              <Stores {...{ stores, numbersOf }} />
            </div>
          ),
      )}
      {sketch.outside.length > 0 && (
        <div className="option-site" data-outside>
          <p>Off site</p>
          <Stores stores={sketch.outside} numbersOf={numbersOf} />
        </div>
      )}
    </div>
  );
}

export const platformOf = ({ isOnVmware }: PlanOption, { renewal }: OptionComparison): string | null =>
  renewal && (isOnVmware ? 'VMware' : 'Hyper-V');
