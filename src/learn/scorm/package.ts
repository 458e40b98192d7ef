/** Writes a SCORM 1.2 package: a zip file with the page and its manifest. */
import { strToU8, zipSync } from 'fflate';
import { FNV_START, fold, mix } from '../../simulation/domain/text/text-hash.ts';

const PAGE = 'index.html';

/** XML has no way to write these characters. */
const NOT_IN_XML = /[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu;
/** The limit of the standard's schema. */
const LONGEST_TITLE = 200;

const xmlText = (text: string): string =>
  Array.from(text.replaceAll(NOT_IN_XML, ' ').trim() || 'Failover Lab')
    .slice(0, LONGEST_TITLE)
    .join('')
    .replaceAll(/[&<>]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/**
 * The item has the same identifier in every package, so that a platform keeps the results when a trainer replaces one.
 * It has no mastery score: a platform would then pass a learner by the average, although a drill was failed.
 */
const manifest = (title: string): string => `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="failover-lab-${mix(fold(title, FNV_START))}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="organization">
    <organization identifier="organization">
      <title>${xmlText(title)}</title>
      <item identifier="item" identifierref="page">
        <title>${xmlText(title)}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="${PAGE}">
      <file href="${PAGE}"/>
    </resource>
  </resources>
</manifest>
`;

export const scormPackage = (title: string, page: string): Blob => {
  const files = { 'imsmanifest.xml': strToU8(manifest(title)), [PAGE]: strToU8(page) };
  // The page is already compressed, so a higher level would only take longer.
  return new Blob([zipSync(files, { level: 1 })], { type: 'application/zip' });
};
