/** The machines that no service names, and what that means for their recovery. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { serviceRowsOf } from '../../../simulation/domain/setup/service-rows.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { AppGlyph } from '../../components/picture/app-glyph.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { change, type Editor } from './editor.ts';
import type { Workspace } from './draft/workspace.ts';
import { SERVICES } from './tables/services.ts';

/** More machines are better named by hand, in services that they share. */
const MAX_ADDED = 20;

export function UnlistedMachines({
  editor,
  workspace: { scenario },
}: {
  editor: Editor;
  workspace: Workspace;
}) {
  const named = new Set([
    ...serviceRowsOf(scenario).flatMap(({ vms }) => vms),
    ...(scenario.guestClusters ?? []).flatMap(({ members }) => members),
  ]);
  const unlisted = scenario.vms.filter(({ name }) => !named.has(name));
  const [controllers, rest] = [true, false].map((is) =>
    unlisted.flatMap(({ name, app }) => ((app === 'domain-controller') === is ? name : [])),
  );
  if (unlisted.length === 0) return null;
  const addAll = () =>
    change(editor, SERVICES, 'new rows', (edit) => {
      for (const name of rest) {
        const row = edit.add(name);
        if (row) edit.write(row, 'vms', name);
      }
    });
  return (
    <section className="setup-rest">
      <h3>{formatQuantity(unlisted.length, 'machine is', 'machines are')} not listed above</h3>
      <ul>
        {controllers.length > 0 && (
          <li>
            <AppGlyph app="domain-controller" />
            <b>{listed(controllers)}</b>
            <span>Logons need one domain controller, so one is recovered first.</span>
          </li>
        )}
        {rest.length > 0 && (
          <li>
            <AppGlyph app="none" />
            <b>{listed(rest, 2)}</b>
            <span>
              {rest.length > 1 ? 'No service needs them, so they are' : 'No service needs it, so it is'}{' '}
              recovered last.
            </span>
            {rest.length <= MAX_ADDED && (
              <LinkButton onClick={addAll}>Add as {rest.length > 1 ? 'services' : 'a service'}</LinkButton>
            )}
          </li>
        )}
      </ul>
    </section>
  );
}
