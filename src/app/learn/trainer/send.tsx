/** Sends a drill as a link or as a file. */
import { useQuery } from '@tanstack/react-query';
import { drillHasRealNames } from '../../../domain/real-names.ts';
import { OWN_QUERY } from '../../../features/learn/trainer/own-query.ts';
import { formatCount } from '../../../format/format.ts';
import { writeBytes } from '../../../runs/files/file-bytes.ts';
import { DRILL_START } from '../../../runs/files/link-start.ts';
import { linkText, MOST_LETTERS } from '../../../runs/files/link-text.ts';
import { askTrainer } from '../../../runs/trainer/ask.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { CopyOut } from '../../../ui/export/copy-out.tsx';
import { useLetOut } from '../../../ui/export/use-let-out.ts';
import { jsonBlob } from './kept-drills.ts';
import '../../../features/learn/trainer/trainer.css';

const LOCAL = /^(localhost|127\.[\d.]+|\[::1\])$/;

/** Returns null if the link would be too long. */
const linkOf = async (file: object): Promise<string | null> => {
  const hash = await linkText(await writeBytes(file), DRILL_START);
  return hash && new URL(hash, document.baseURI).href;
};

const aboutLink = (link: string | null): string => {
  if (link === null)
    return `This drill is too large for a link, which can have ${formatCount(MOST_LETTERS)} characters. Send it as a file.`;
  const reach = LOCAL.test(location.hostname)
    ? 'It opens Failover Lab on the same computer only. For other computers, send the file.'
    : `Learners must be able to reach ${location.host}.`;
  return `The link contains the whole drill in ${formatCount(link.length)} characters. ${reach}`;
};

const asFile = (file: object) => ({
  title: String(Reflect.get(file, 'title')),
  file: jsonBlob(file),
  extension: 'drill.json',
});

const neutralFile = async (original: object) => {
  const { file, names } = await askTrainer('neutralDrill', original);
  return { ...asFile(file), names };
};

const neutralLink = async (original: object) => {
  const { file, names } = await askTrainer('neutralDrill', original);
  const text = await linkOf(file);
  return { ...(text === null ? { ...asFile(file), warning: aboutLink(null) } : { text }), names };
};

export function SendDrill({ file }: { file: object }) {
  const { data: link } = useQuery({
    queryKey: ['drill link', file],
    queryFn: () => linkOf(file),
    ...OWN_QUERY,
  });
  const letOut = useLetOut();
  const isReal = drillHasRealNames(file);
  const save = () =>
    letOut({ kind: 'drillFile', isReal, real: () => asFile(file), neutral: () => neutralFile(file) });
  return (
    <div className="trainer-stack">
      <div className="trainer-buttons">
        <Button onClick={save}>Save to a file</Button>
        {link && (
          <CopyOut kind="drillLink" text={link} isReal={isReal} neutral={() => neutralLink(file)}>
            Copy link
          </CopyOut>
        )}
      </div>
      {link !== undefined && <p className="ui-muted">{aboutLink(link)}</p>}
    </div>
  );
}
