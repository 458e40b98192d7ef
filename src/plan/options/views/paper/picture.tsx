/** The picture of the design to be signed, site by site. Dashed parts are outside the sites. */
import { formatQuantity } from '../../../../lib/format/format.ts';
import type { DesignHostBox, DesignLayout, SiteLayout } from './layout.ts';

/** Above `MAX_LARGE` machines, the squares are small. Above `MAX_SQUARES`, a box has only its caption. */
const [MAX_LARGE, MAX_SQUARES] = [48, 600];

function Hosts({
  title,
  caption,
  squares,
  isSpare,
  hasDrives,
}: DesignHostBox & Pick<SiteLayout, 'hasDrives'>) {
  return (
    <div className="decision-host" data-drives={hasDrives}>
      <p>
        <b>{title}</b> <span>{caption}</span>
      </p>
      <div data-spare={isSpare}>
        {squares <= MAX_SQUARES && Array.from({ length: squares }, (_, i) => <i key={i} />)}
      </div>
    </div>
  );
}

function Site({ title, network, boxes, storage, hasDrives, directories, stores }: SiteLayout) {
  return (
    <div className="decision-site" data-boxes={boxes.length}>
      <p>
        <b>{title}</b> <span>{directories > 0 && formatQuantity(directories, 'domain controller')}</span>
      </p>
      <div className="decision-bar">{network}</div>
      <div className="decision-hosts">
        {boxes.map((box) => (
          <Hosts key={box.title} {...box} hasDrives={hasDrives} />
        ))}
      </div>
      {storage && <div className="decision-bar">{storage}</div>}
      {stores.length > 0 && <div className="decision-bar">{stores.join(', ')}</div>}
    </div>
  );
}

export function PaperPicture({
  layout: { places, hasOutsideWitness, hasOutsideDirectory, outsideStores },
}: {
  layout: DesignLayout;
}) {
  const all = places.flatMap(({ boxes }) => boxes).reduce((sum, { squares }) => sum + squares, 0);
  return (
    <div
      className="decision-picture"
      role="group"
      aria-label="Picture of the design"
      data-dense={all > MAX_LARGE}
      data-densest={all > 4 * MAX_LARGE}
    >
      {places.map((place) => (
        <Site key={place.title} {...place} />
      ))}
      <div className="decision-outside">
        {hasOutsideDirectory && <p>Domain controller</p>}
        {hasOutsideWitness && <p>Witness</p>}
        {outsideStores.map((text) => (
          <p key={text}>{text}</p>
        ))}
      </div>
    </div>
  );
}
