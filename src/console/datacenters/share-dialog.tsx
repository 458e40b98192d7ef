/** File, Share: the datacenter as a link, an HTML file or a saved datacenter, with real or neutral names. */
import { use, useId, useState } from 'react';
import type { NoLink } from '../../simulation/domain/outages/report.ts';
import { useDatacenter } from '../store/hooks.tsx';
import { ExportDialog } from '../ui/export/export-dialog.tsx';
import type { ExportRequest } from '../ui/export/export-request.ts';
import { isLocalAddress, LOCAL_LINK } from '../sharing/link-reach.ts';
import type { DatacenterFiles } from './datacenter-files.ts';
import type { LazyFiles } from './lazy-files.ts';

const NO_LINK: Record<NoLink['because'], string> = {
  'too-large': 'This datacenter and its actions are too large for a link. Send it as a file instead.',
  'not-repeatable':
    'A link contains only the actions, and these may no longer lead to the current state: a part of the history is missing or comes from another version. Send the datacenter as a file instead.',
};

const linkExportRequest = (files: DatacenterFiles, hasBranches: boolean): ExportRequest => {
  const { isReal, real: realFile } = files.fileExportRequest();
  return {
    kind: 'link',
    isReal,
    also: hasBranches ? 'To send all branches, share a file instead.' : undefined,
    real: async () => {
      const link = await files.link();
      return typeof link === 'string'
        ? { text: link }
        : { ...(await realFile()), warning: NO_LINK[link.because] };
    },
    neutral: async () => {
      const { link, names, warning, ...file } = await files.withoutNames();
      if (typeof link === 'string') return { text: link, names, warning };
      return { ...file, names, warning: `${NO_LINK[link.because]} ${warning ?? ''}` };
    },
  };
};

export function ShareDialog({ files: load, onClose }: { files: LazyFiles; onClose: () => void }) {
  const files = use(load());
  const hasBranches = useDatacenter(({ branches }) => branches.length > 1);
  const [forms] = useState(() => {
    const link = { label: 'A link', request: linkExportRequest(files, hasBranches) };
    const page = { label: 'An HTML file', request: files.pageExportRequest() };
    const saved = { label: 'A saved datacenter', request: files.fileExportRequest() };
    return isLocalAddress() ? [page, link, saved] : [link, page, saved];
  });
  const [chosen, choose] = useState(forms[0]);
  const name = useId();
  return (
    <ExportDialog title="Share" request={chosen.request} onClose={onClose}>
      <div className="ui-door-forms" role="radiogroup" aria-label="Share as">
        {forms.map((form) => (
          <label key={form.label} className="ui-door-option">
            <input type="radio" name={name} checked={form === chosen} onChange={() => choose(form)} />
            {form.label}
          </label>
        ))}
      </div>
      {isLocalAddress() && <p>{LOCAL_LINK} For other computers, send the HTML file.</p>}
    </ExportDialog>
  );
}
