/** What a restart does to the iSCSI sessions of a host. */
import type { CauseId, HostId } from '../../domain/ids.ts';
import type { Ctx } from '../kernel/context.ts';
import { rerate } from './links.ts';

/** R-1954: Windows reconnects only to its favorite targets. */
export const endTemporarySessions = (ctx: Ctx, id: HostId, cause: CauseId): void => {
  const ports = ctx.edit('hosts', id).nics.filter(({ session }) => session === 'temporary');
  if (ports.length === 0) return;
  for (const port of ports) port.session = 'none';
  rerate(ctx, id);
  ctx.emit('iscsiSessionsEnded', { host: id }, { data: { sessions: ports.length }, cause });
};
