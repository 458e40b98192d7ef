/** Writes Failover Lab with content inside, as an HTML file or as a SCORM package. */
import { loadTemplate, withContent } from '../../lib/one-file/template.ts';
import { writeShared, type SharedContent } from '../../simulation/replay/files/shared-file.ts';

const pageWith = async (content: SharedContent): Promise<string> =>
  withContent(...(await Promise.all([loadTemplate(), writeShared(content)])));

export const asPage = async (content: SharedContent) => ({
  title: content.title,
  file: new Blob([await pageWith(content)], { type: 'text/html' }),
  extension: 'html',
});

export const asPackage = async (content: SharedContent) => {
  const [page, { scormPackage }] = await Promise.all([
    pageWith({ ...content, isPackage: true }),
    import('../../learn/scorm/package.ts'),
  ]);
  return { title: content.title, file: scormPackage(content.title, page), extension: 'scorm.zip' };
};
