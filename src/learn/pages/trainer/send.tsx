/** Sends a drill or an agenda as a link, a file, an HTML file or a SCORM package. */
import { useQuery } from '@tanstack/react-query';
import { isPrivateAgenda, type AgendaFile } from '../../model/agenda-file.ts';
import { isPrivateDrill } from '../../../simulation/domain/import/real-names.ts';
import { OWN_QUERY } from '../../views/trainer/own-query.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { writeBytes } from '../../../simulation/replay/files/file-bytes.ts';
import { AGENDA_START, DRILL_START } from '../../../simulation/replay/files/link-start.ts';
import { linkText, MAX_LINK_LENGTH } from '../../../simulation/replay/files/link-text.ts';
import { askTrainer } from '../../trainer/client.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { CopyExportButton } from '../../../console/ui/export/copy-export-button.tsx';
import { useExportData } from '../../../console/ui/export/use-export-data.ts';
import { isLocalAddress, linkStart, LOCAL_LINK } from '../../../console/sharing/link-reach.ts';
import { asPage } from '../../../console/sharing/write.ts';
import { jsonBlob } from './saved-drills.ts';
import { asPackage } from '../../scorm/write.ts';
import '../../views/trainer/trainer.css';

const KINDS = {
  drill: { start: DRILL_START, neutralJob: 'neutralDrill' },
  agenda: { start: AGENDA_START, neutralJob: 'neutralAgenda' },
} as const;

type Kind = keyof typeof KINDS;

/** Returns null if the link would be too long. */
const linkOf = async (kind: Kind, file: object): Promise<string | null> => {
  const hash = await linkText(await writeBytes(file), KINDS[kind].start);
  return hash && new URL(hash, linkStart(new URL(document.baseURI))).href;
};

const aboutLink = (kind: Kind, link: string | null): string => {
  if (link === null)
    return `This ${kind} is too large for a link, which can have ${formatCount(MAX_LINK_LENGTH)} characters. Send the HTML file.`;
  if (isLocalAddress()) return `${LOCAL_LINK} For other computers, send the HTML file.`;
  return `The link contains the whole ${kind} in ${formatCount(link.length)} characters. Learners must be able to reach ${location.host}.`;
};

const asFile = (kind: Kind, file: object) => ({
  title: String(Reflect.get(file, 'title')) || kind,
  file: jsonBlob(file),
  extension: `${kind}.json`,
});

const sharedOf = (kind: Kind, original: object) => {
  const { title, file } = asFile(kind, original);
  return { kind, title, file };
};

const FORMS = {
  Page: (kind: Kind, file: object) => asPage(sharedOf(kind, file)),
  Package: (kind: Kind, file: object) => asPackage(sharedOf(kind, file)),
  File: asFile,
};

const neutralLink = async (kind: Kind, original: object) => {
  const { file, names } = await askTrainer(KINDS[kind].neutralJob, [original]);
  const text = await linkOf(kind, file);
  return { ...(text === null ? { ...asFile(kind, file), warning: aboutLink(kind, null) } : { text }), names };
};

/** `onSend` is called when any of the forms is chosen. */
type SendProps = { kind: Kind; file: object; isReal: boolean; onSend?: () => void };

export function SendDrill({ file }: { file: object }) {
  return <Send kind="drill" file={file} isReal={isPrivateDrill(file)} />;
}

export function SendAgenda({ file, onSend }: Pick<SendProps, 'onSend'> & { file: AgendaFile }) {
  return <Send kind="agenda" file={file} isReal={isPrivateAgenda(file)} onSend={onSend} />;
}

function Send({ kind, file, isReal, onSend }: SendProps) {
  const { data: link } = useQuery({
    queryKey: ['link', file],
    queryFn: () => linkOf(kind, file),
    ...OWN_QUERY,
  });
  const runExport = useExportData();
  const save = (form: keyof typeof FORMS) =>
    runExport({
      kind: `${kind}${form}`,
      isReal,
      real: () => FORMS[form](kind, file),
      neutral: async () => {
        const neutral = await askTrainer(KINDS[kind].neutralJob, [file]);
        return { ...(await FORMS[form](kind, neutral.file)), names: neutral.names };
      },
    });
  return (
    <div className="trainer-stack">
      <div
        className="trainer-buttons"
        onClickCapture={({ target, currentTarget }) => target !== currentTarget && onSend?.()}
      >
        <Button look={kind === 'agenda' ? 'primary' : 'plain'} onClick={() => save('Page')}>
          Save as HTML file
        </Button>
        <Button onClick={() => save('Package')}>Save as SCORM package</Button>
        <Button onClick={() => save('File')}>Save as JSON file</Button>
        {link && (
          <CopyExportButton
            kind={`${kind}Link`}
            text={link}
            isReal={isReal}
            neutral={() => neutralLink(kind, file)}
          >
            Copy link
          </CopyExportButton>
        )}
      </div>
      {link !== undefined && <p className="ui-muted">{aboutLink(kind, link)}</p>}
    </div>
  );
}
