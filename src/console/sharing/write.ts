/** Writes Failover Lab with content inside, as an HTML file. */
import { loadTemplate, withContent } from '../../lib/one-file/template.ts';
import { writeShared, type SharedContent } from '../../simulation/replay/files/shared-file.ts';

export const pageWith = async (content: SharedContent): Promise<string> =>
  withContent(...(await Promise.all([loadTemplate(), writeShared(content)])));

export const asPage = async (content: SharedContent) => ({
  title: content.title,
  file: new Blob([await pageWith(content)], { type: 'text/html' }),
  extension: 'html',
});
