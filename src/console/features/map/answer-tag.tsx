import { useDatacenter } from '../../store/hooks.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { useObjectExtras } from '../../components/picture/object-extras.tsx';
import './answer-tag.css';

const SIGNS = { pending: 'hourglass', yes: 'check', no: 'close' } as const;

/** The last answer that a drill gave about an object, or the time until the next one. */
export function AnswerTag({ id }: { id: string }) {
  const extras = useObjectExtras();
  const text = useDatacenter((state) => extras?.tagOn(state, id)?.text);
  const kind = useDatacenter((state) => extras?.tagOn(state, id)?.kind);
  return (
    kind && (
      <span className="map-answer" data-floating data-pending={kind === 'pending' || undefined}>
        <span role="img" aria-label={text}>
          <Icon name={SIGNS[kind]} size={12} />
          <b>{text}</b>
        </span>
      </span>
    )
  );
}
