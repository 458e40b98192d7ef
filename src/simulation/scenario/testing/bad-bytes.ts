import { utf16, utf32, utf8, western } from './bytes.ts';

/** A file that is not a datacenter file or has an unsupported encoding, and the full expected message. */
type BadBytes = { given: string; bytes: Uint8Array; says: string };

const MARK = '\uFEFF';
const SAVE = 'Save the file as UTF-8: in Notepad, choose File, then Save As, and select the encoding UTF-8.';
const UTF_32 = `The file is saved as UTF-32, which browsers cannot read. ${SAVE}`;
const OPEN = 'Open a datacenter file, a JSON file whose "format" is "failover-lab/1".';
const NO_TABLE =
  'Open a datacenter file, a JSON file whose "format" is "failover-lab/1", not a table. To read an inventory, choose File, then Import, or use the command "import".';
const EXTRACT = 'If it contains a datacenter file, extract that file and open it.';

const ENCODINGS: BadBytes[] = [
  {
    given: 'a file in Windows-1252',
    bytes: western('{\n  "name": "M\u00FCnchen"\n}'),
    says: `Line 2 ("name": "M\u00FCnchen") is not UTF-8. The file was probably saved as ANSI, such as Windows-1252. ${SAVE}`,
  },
  {
    given: 'a file in Windows-1252, all on one line',
    bytes: western(`{"description":"${'-'.repeat(500)}","name":"K\u00F6ln 1","format":"failover-lab/1"}`),
    says: `Line 1 (\u2026-------------","name":"K\u00F6ln 1","format":"failove\u2026) is not UTF-8. The file was probably saved as ANSI, such as Windows-1252. ${SAVE}`,
  },
  {
    given: 'a file in a Chinese code page, of which two bytes make a letter of UTF-8',
    bytes: western('{"name":"\xD6\xB9\xC4\xB1\xBB\xBB\xBB"}'),
    says: `Line 1 ({"name":"\xD6\xB9\xC4\xB1\xBB\xBB\xBB"}) is not UTF-8. The file was probably saved as ANSI, such as Windows-1252. ${SAVE}`,
  },
  {
    given: 'a file in UTF-8 with a byte of another encoding',
    bytes: Uint8Array.from([...utf8('{\n"name":"Köln Süd '), 0xfc, ...utf8('"}')]),
    says: 'Line 2 ("name":"Köln Süd \uFFFD"}) contains a damaged character. Type that character again, and save the file as UTF-8.',
  },
  { given: 'a file in UTF-32', bytes: utf32(`${MARK}{}`), says: UTF_32 },
  { given: 'a file in big-endian UTF-32', bytes: utf32(`${MARK}{}`, false), says: UTF_32 },
  { given: 'a file in UTF-32 without a mark', bytes: utf32('{"name":"A"}'), says: UTF_32 },
  { given: 'a file in big-endian UTF-32 without a mark', bytes: utf32('{}', false), says: UTF_32 },
  {
    given: 'a file in UTF-16 with half a character',
    bytes: utf16('{"name":"\uD83D"}'),
    says: 'Line 1 ({"name":"\uFFFD"}) contains a damaged character. Type that character again, and save the file as UTF-8.',
  },
];

const OTHER_FILES: BadBytes[] = [
  {
    given: 'a PNG picture',
    bytes: western('\x89PNG\r\n\x1A\n\0\0\0\rIHDR'),
    says: `The file is a picture. ${OPEN}`,
  },
  {
    given: 'a JPEG picture',
    bytes: western('\xFF\xD8\xFF\xE0\0\x10JFIF\0'),
    says: `The file is a picture. ${OPEN}`,
  },
  {
    given: 'an Excel workbook',
    bytes: western('PK\x03\x04\x14\0[Content_Types].xmlPK\x03\x04xl/workbook.xml'),
    says: `The file is an Excel workbook or another spreadsheet. ${NO_TABLE}`,
  },
  {
    given: 'a Word document',
    bytes: western('PK\x03\x04\x14\0[Content_Types].xmlPK\x03\x04word/document.xml'),
    says: `The file is an Office document. ${OPEN}`,
  },
  {
    given: 'a document of Office 2003',
    bytes: western('\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1\0\0'),
    says: `The file is a document from an older version of Office. ${OPEN}`,
  },
  {
    given: 'a ZIP archive',
    bytes: western('PK\x03\x04\x14\0datacenter.json'),
    says: `The file is an archive. ${EXTRACT}`,
  },
  {
    given: 'a file that is compressed with gzip',
    bytes: western('\x1F\x8B\x08\0\0\0\0\0\0\x03'),
    says: `The file is an archive. ${EXTRACT}`,
  },
  { given: 'a PDF', bytes: western('%PDF-1.4\n%\xE2\xE3'), says: `The file is a PDF document. ${OPEN}` },
  {
    given: 'a Windows event log',
    bytes: western('ElfFile\0\0\0\0\0'),
    says: `The file is a Windows event log. ${OPEN}`,
  },
  {
    given: 'the disk of a virtual machine',
    bytes: western('conectix\0\0\0\x02'),
    says: `The file is a virtual hard disk. ${OPEN}`,
  },
  {
    given: 'a program',
    bytes: western('MZ\x90\0\x03\0\0\0\x04\0'),
    says: `The file is a program or other data that is not text. ${OPEN}`,
  },
  {
    given: 'a file that lost its content when the power failed',
    bytes: new Uint8Array(4_096),
    says: 'The file is damaged: it begins with zeros instead of text. Open another copy of it.',
  },
  {
    given: 'a datacenter file that ends in zeros',
    bytes: utf8('{"format":"failover-lab/1"}\0\0'),
    says: 'Line 1, column 28 (\u2026ormat":"failover-lab/1"}\\u0000\\u0000) is not valid JSON: there is an invisible character here (U+0000). Delete it.',
  },
];

export const BAD_BYTES = [...ENCODINGS, ...OTHER_FILES];
