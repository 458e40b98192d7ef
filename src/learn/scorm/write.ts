/** Writes Failover Lab with a drill or an agenda inside, as a SCORM package. */
import { pageWith } from '../../console/sharing/write.ts';
import type { SharedContent } from '../../simulation/replay/files/shared-file.ts';

export const asPackage = async (content: SharedContent) => {
  const [page, { scormPackage }] = await Promise.all([
    pageWith({ ...content, isPackage: true }),
    import('./package.ts'),
  ]);
  return { title: content.title, file: scormPackage(content.title, page), extension: 'scorm.zip' };
};
