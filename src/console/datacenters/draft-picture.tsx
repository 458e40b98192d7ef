/** Connects the preview of New datacenter and Setup to the Map, and to the worker that builds its draft. */
import type { DraftSubject } from '../../simulation/domain/new-datacenter/forecast.ts';
import { startWhatIf } from '../../simulation/what-if/client.ts';
import type { DraftPicture } from '../components/draft-preview/draft-preview.tsx';
import { SmallMap } from '../features/map/small-map.tsx';
import { useDatacenter } from '../store/hooks.tsx';
import { Part } from '../ui/loading/part.tsx';

const TABLES = { vm: 'vms', host: 'hosts', array: 'arrays', site: 'sites', cluster: 'clusters' } as const;

function DraftMap({ subject }: { subject: DraftSubject | undefined }) {
  const selected = useDatacenter(({ tables }) =>
    subject && subject.kind !== 'service'
      ? [...tables[TABLES[subject.kind]].values()].find(({ name }) => name === subject.name)?.id
      : undefined,
  );
  return (
    <SmallMap
      showsControllers={false}
      isAtRest
      selected={selected}
      service={subject?.kind === 'service' ? subject.name : undefined}
    />
  );
}

export const DRAFT_PICTURE: DraftPicture = {
  start: startWhatIf,
  draw: (subject) => (
    <Part name="The Map">
      <DraftMap subject={subject} />
    </Part>
  ),
};
