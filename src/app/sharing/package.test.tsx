import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { scormPackage } from '../../learn/scorm/package.ts';

it('given a title with markup, then the package has what SCORM 1.2 requires, and the title is text', async () => {
  const title = '</title><b>&amp; "Monday"';
  const files = unzipSync(new Uint8Array(await scormPackage(`${title}\u0000\uD800`, 'page').arrayBuffer()));
  const xml = new DOMParser().parseFromString(strFromU8(files['imsmanifest.xml']), 'text/xml');
  const value = (selector: string, name: string) => xml.querySelector(selector)!.getAttribute(name)!;
  const texts = (selector: string) => Array.from(xml.querySelectorAll(selector), (one) => one.textContent);

  expect(value('manifest', 'identifier')).toMatch(/^[a-z][\w-]+$/);
  expect(value('manifest', 'xmlns')).toBe('http://www.imsproject.org/xsd/imscp_rootv1p1p2');
  expect(value('manifest', 'xmlns:adlcp')).toBe('http://www.adlnet.org/xsd/adlcp_rootv1p2');
  expect(texts('metadata > *')).toEqual(['ADL SCORM', '1.2']);
  expect(texts('organization > title, item > title')).toEqual([title, title]);
  expect(value('organizations', 'default')).toBe(value('organization', 'identifier'));
  expect(value('item', 'identifierref')).toBe(value('resource', 'identifier'));
  expect([value('resource', 'type'), value('resource', 'adlcp:scormtype')]).toEqual(['webcontent', 'sco']);
  expect(value('resource > file', 'href')).toBe(value('resource', 'href'));
  expect(strFromU8(files[value('resource', 'href')])).toBe('page');
});
