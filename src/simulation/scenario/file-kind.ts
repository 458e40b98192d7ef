/** Recognizes what is often opened by mistake in place of a datacenter file: pictures, spreadsheets, other JSON. */

type Kind = { is: string; next: string };

export const STORY_FORMAT = 'failover-lab-story/1';

const OPEN_ANOTHER = 'Open a datacenter file, a JSON file whose "format" is "failover-lab/1".';
const EXTRACT = 'If it contains a datacenter file, extract that file and open it.';
export const SAVE_AS_UTF_8 =
  'Save the file as UTF-8: in Notepad, choose File, then Save As, and select the encoding UTF-8.';
/** The next step for a table. */
export const TABLE_NEXT =
  'Open a datacenter file, a JSON file whose "format" is "failover-lab/1", not a table. To read an inventory, choose File, then Import, or use the command "import".';

/** The next steps that apply only when the user wants to open a datacenter. */
export const DATACENTER_NEXT_STEPS = [OPEN_ANOTHER, EXTRACT, TABLE_NEXT];

type Row = readonly [begins: RegExp, is: string, next?: string];

/** Types of files by their first bytes, with one character for each byte. */
const BINARY: readonly Row[] = [
  [/^\x89PNG|^\xFF\xD8\xFF|^GIF8|^RIFF[^]{4}WEBP|^BM[^]{4}\0{4}|^II\*\0|^MM\0\*/, 'a picture'],
  [/^PK[^]*(xl\/|opendocument\.spreadsheet)/, 'an Excel workbook or another spreadsheet', TABLE_NEXT],
  [/^PK[^]*(word\/|ppt\/|opendocument)/, 'an Office document'],
  [/^PK\p{Cc}|^\p{Cc}\x8B|^7z\xBC\xAF|^Rar!|^MSCF|^\xFD7zXZ/u, 'an archive', EXTRACT],
  [/^%PDF/, 'a PDF document'],
  [/^\xD0\xCF\p{Cc}\xE0/u, 'a document from an older version of Office'],
  [/^ElfFile\0/, 'a Windows event log'],
  [/^(conectix|vhdxfile)/, 'a virtual hard disk'],
  [
    /^(\xFF\xFE\0\0|\0\0\xFE\xFF|([^\0]\0{3}){2}|(\0{3}[^\0]){2})/,
    'saved as UTF-32, which browsers cannot read',
    SAVE_AS_UTF_8,
  ],
  [/^\0{8}/, 'damaged: it begins with zeros instead of text', 'Open another copy of it.'],
  // Text contains a zero byte only if it is damaged, and then it still begins like JSON.
  [/^[^\s{["][^]*\0/, 'a program or other data that is not text'],
];

/** Types of text by how they begin. What begins like JSON counts as JSON with a mistake. */
const TEXT: readonly Row[] = [
  [/^\{\\rtf/, 'a text document (RTF)'],
  [/^<(!doctype html|html|head|body)/i, 'a web page (HTML)'],
  [/^</, 'XML'],
  [/^[^{["'`‘’“”„/#]/, 'text that is not JSON'],
];

const kindIn = (rows: readonly Row[], head: string): Kind | null => {
  const row = rows.find(([begins]) => begins.test(head));
  return row === undefined ? null : { is: row[1], next: row[2] ?? OPEN_ANOTHER };
};

/** How many bytes are needed to distinguish a workbook from other archives. */
const HEAD = 4_096;

/** Returns null if the file could be text. */
export const binaryKind = (bytes: Uint8Array): Kind | null =>
  kindIn(BINARY, String.fromCharCode(...bytes.subarray(0, HEAD)));

/** Whether the first two lines have the same number of columns. */
const isTable = (text: string): boolean => {
  const [first, second = ''] = text.split(/\r?\n/, 2);
  return [',', ';', '\t'].some((separator) => {
    const columns = first.split(separator).length;
    return columns > 1 && columns === second.split(separator).length;
  });
};

/** Returns null if the text could be meant as JSON. */
export const textKind = (text: string): Kind | null => {
  const head = text.trimStart().slice(0, HEAD);
  if (!/^[{[</]/.test(head) && isTable(head)) return { is: 'a table (CSV)', next: TABLE_NEXT };
  return kindIn(TEXT, head);
};

/** Other kinds of JSON by their fields: files that Failover Lab writes or publishes, and common project files. */
const OTHER_JSON: readonly [fields: readonly string[], is: string, next?: string][] = [
  [
    ['scenario'],
    'a request to the management API',
    'Save the value of its "scenario" field as a file, and open that file.',
  ],
  [['nextSeq', 'history'], 'the final state of a run', 'Open the datacenter file that the run started with.'],
  [['openapi'], 'an OpenAPI document'],
  [['$schema', 'properties'], 'a JSON Schema, not a datacenter'],
  [['name', 'scripts'], 'the package.json of a program'],
  [['name', 'dependencies'], 'the package.json of a program'],
];

/** Returns null if the object could be meant as a datacenter. `known` are the fields that only datacenter files have. */
export const jsonKind = (file: object, known: readonly string[]): Kind | null => {
  const has = (field: string): boolean => Object.hasOwn(file, field);
  if (has('format')) return null;
  const other = OTHER_JSON.find(([fields]) => fields.every(has));
  if (other !== undefined) return { is: other[1], next: other[2] ?? OPEN_ANOTHER };
  if (known.some(has) || Object.keys(file).length === 0) return null;
  return { is: 'a JSON file from another program', next: OPEN_ANOTHER };
};

export const kindProblem = ({ is, next }: Kind) => ({ field: '', reason: `The file is ${is}.`, next });

/** Whether JSON is meant as a story, even if it has mistakes. */
export const isStory = (file: unknown): boolean =>
  typeof file === 'object' &&
  file !== null &&
  ('beats' in file || ('format' in file && file.format === STORY_FORMAT));
