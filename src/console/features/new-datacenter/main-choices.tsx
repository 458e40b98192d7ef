/** The four choices that make a datacenter: its design, hosts, virtual machines and version. */
import { useId, useState } from 'react';
import { DesignSketch, type SketchedDesign } from '../../components/design-sketch/design-sketch.tsx';
import {
  newDesignOf,
  NEW_DESIGNS,
  toDesign,
  toSize,
  whyNotDesign,
  type NewDesign,
} from '../../../simulation/domain/new-datacenter/designs.ts';
import { MAX_IN_MIX, mixTotalOf, typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import { MIN_HOSTS, siteCount, type FormValues } from '../../../simulation/domain/new-datacenter/values.ts';
import { OS_KEYS } from '../../../simulation/domain/versions/cluster-os.ts';
import { shortVersionName } from '../../../simulation/domain/versions/other-versions.ts';
import { VERSIONS } from '../../../simulation/domain/versions/versions.ts';
import { PictureChoice } from '../../ui/controls/picture-choice.tsx';

const sketched = (storage: 'array' | 'pool', sites: number, replicaHosts = 0): SketchedDesign => ({
  hosts: 4 + replicaHosts,
  shape: { ramGB: null, storage, sites, replicaHosts },
});

const CARDS: Record<NewDesign, [title: string, sketch: SketchedDesign]> = {
  array: ['Shared array', sketched('array', 1)],
  pool: ['Storage Spaces Direct', sketched('pool', 1)],
  sites: ['Two sites', sketched('array', 2)],
  replica: ['Hyper-V Replica', sketched('array', 2, 1)],
};

type MainChoicesProps = { values: FormValues; onChange: (change: Partial<FormValues>) => void };

export function MainChoices({ values, onChange }: MainChoicesProps) {
  const designs = NEW_DESIGNS.map((id) => ({
    id,
    title: CARDS[id][0],
    picture: <DesignSketch design={CARDS[id][1]} />,
    reason: whyNotDesign(id, values),
  }));
  return (
    <div className="draft-choices">
      <div>
        <b>Design</b>
        <PictureChoice
          label="Design"
          className="draft-pair"
          cards={designs}
          value={newDesignOf(values)}
          onChange={(design) => onChange(toDesign(design, values))}
        />
      </div>
      <div className="draft-pair">
        <Stepper
          label={siteCount(values) > 1 ? 'Hosts per site' : 'Hosts'}
          value={values.hosts}
          min={MIN_HOSTS}
          max={VERSIONS[values.os].nodes}
          onChange={(hosts) => onChange(toSize(values, { hosts }))}
        />
        {!values.bare && (
          <Stepper
            label="Virtual machines"
            value={mixTotalOf(values.machines)}
            min={0}
            max={MAX_IN_MIX}
            onChange={(total) => onChange({ machines: typicalMix(total) })}
          />
        )}
      </div>
      <div>
        <b>Windows Server</b>
        <PictureChoice
          label="Windows Server"
          className="draft-versions"
          cards={OS_KEYS.map((id) => ({ id, title: shortVersionName(id) }))}
          value={values.os}
          onChange={(os) => onChange(toSize(values, { os }))}
        />
      </div>
    </div>
  );
}

type StepperProps = {
  label: string;
  value: number;
  min: number;
  max: number;
  onChange: (value: number) => void;
};

function Stepper({ label, value, min, max, onChange }: StepperProps) {
  const id = useId();
  // The beginning of a number, such as the 1 of 12 hosts, can be too small.
  const [unfinished, setUnfinished] = useState<string | null>(null);
  const type = ({ value: text, valueAsNumber: typed }: HTMLInputElement) => {
    setUnfinished(typed >= min ? null : text);
    if (typed >= min) onChange(Math.min(max, Math.floor(typed)));
  };
  // The arrow keys of the field do the same, so the buttons are no tab stops.
  const button = (sign: string, name: string, next: number) => (
    <button
      type="button"
      tabIndex={-1}
      aria-label={`${name} ${label.toLowerCase()}`}
      disabled={next < min || next > max}
      onClick={() => onChange(next)}
    >
      {sign}
    </button>
  );
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      <div className="draft-stepper" role="group">
        {button('−', 'Fewer', Math.min(max, value - 1))}
        <input
          {...{ id, min, max }}
          type="number"
          value={unfinished ?? value}
          onFocus={({ target }) => target.select()}
          onBlur={() => setUnfinished(null)}
          onChange={({ target }) => type(target)}
        />
        {button('+', 'More', value + 1)}
      </div>
    </div>
  );
}
