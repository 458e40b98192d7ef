import { LIMITS } from '../limits.ts';

/** A text that is not a datacenter file, and the full expected message. */
type BadText = { given: string; text: string; says: string };

const OBJECT = 'Use one JSON object, { \u2026 }, with the fields of a datacenter file.';
const OPEN = 'Open a datacenter file, a JSON file whose "format" is "failover-lab/1".';
const NO_TABLE =
  'Open a datacenter file, a JSON file whose "format" is "failover-lab/1", not a table. To read an inventory, choose File, then Import, or use the command "import".';
const TOO_DEEP = `The file is nested more than 32 levels deep. ${OBJECT}`;
const deep = (levels: number) => '['.repeat(levels) + ']'.repeat(levels);

const OTHER_TEXTS: BadText[] = [
  { given: 'an empty file', text: '', says: `The file is empty. ${OBJECT}` },
  {
    given: 'very many fields',
    text: `{${'"a":0,'.repeat(10_000)}"a":0}`,
    says: `The file has more than 10,000 fields in its outer two levels. ${OBJECT}`,
  },
  { given: 'blanks only', text: '   \n ', says: `The file is empty. ${OBJECT}` },
  { given: 'nothing but byte-order marks', text: '\uFEFF\uFEFF', says: `The file is empty. ${OBJECT}` },
  { given: 'a plain text', text: 'Small datacenter', says: `The file is text that is not JSON. ${OPEN}` },
  {
    given: 'a web page',
    text: '\n<!DOCTYPE html>\n<html><body>Not found</body></html>',
    says: `The file is a web page (HTML). ${OPEN}`,
  },
  {
    given: 'the configuration of a virtual machine',
    text: '<?xml version="1.0" encoding="UTF-16"?><configuration/>',
    says: `The file is XML. ${OPEN}`,
  },
  {
    given: 'a text document',
    text: '{\\rtf1\\ansi Small datacenter}',
    says: `The file is a text document (RTF). ${OPEN}`,
  },
  {
    given: 'a table with commas',
    text: 'Name,State\nSQL01,Running\n',
    says: `The file is a table (CSV). ${NO_TABLE}`,
  },
  {
    given: 'a table with semicolons and quotes',
    text: '"Name";"State"\r\n"SQL01";"Running"\r\n',
    says: `The file is a table (CSV). ${NO_TABLE}`,
  },
  {
    given: 'a file that is too large',
    text: ' '.repeat(LIMITS.characters + 1),
    says: 'The file is larger than 32 MB. Remove data that is not needed. A datacenter with 1,000 hosts and 25,000 virtual machines takes less than 32 MB.',
  },
];

const OTHER_VALUES: BadText[] = [
  { given: 'a list', text: '[]', says: `The file contains an empty list, not an object. ${OBJECT}` },
  { given: 'null', text: 'null', says: `The file contains null, not an object. ${OBJECT}` },
  { given: 'a number', text: '42', says: `The file contains 42, not an object. ${OBJECT}` },
  {
    given: 'a text in quotes',
    text: '"failover-lab"',
    says: `The file contains "failover-lab", not an object. ${OBJECT}`,
  },
  {
    given: 'the package.json of a program',
    text: '{"name":"web","version":"1.0.0","scripts":{"start":"node ."}}',
    says: `The file is the package.json of a program. ${OPEN}`,
  },
  {
    given: 'the package.json of a program without scripts',
    text: '{"name":"web","dependencies":{}}',
    says: `The file is the package.json of a program. ${OPEN}`,
  },
  {
    given: 'the schema of datacenter files',
    text: '{"$schema":"https://json-schema.org/draft/2020-12/schema","type":"object","properties":{}}',
    says: `The file is a JSON Schema, not a datacenter. ${OPEN}`,
  },
  {
    given: 'the description of the API',
    text: '{"openapi":"3.1.0","paths":{}}',
    says: `The file is an OpenAPI document. ${OPEN}`,
  },
  {
    given: 'the body of a request that opens a datacenter',
    text: '{"scenario":{"format":"failover-lab/1"},"seed":null}',
    says: 'The file is a request to the management API. Save the value of its "scenario" field as a file, and open that file.',
  },
  {
    given: 'the state that a run has written',
    text: '{"clusters":{},"hosts":{},"nextSeq":7,"history":[]}',
    says: 'The file is the final state of a run. Open the datacenter file that the run started with.',
  },
  {
    given: 'the settings of an editor',
    text: '{"editor.fontSize":14}',
    says: `The file is a JSON file from another program. ${OPEN}`,
  },
];

const invalid = (place: string, why: string) => `Line ${place} is not valid JSON: ${why}`;

const MISTAKES: BadText[] = [
  {
    given: 'a comma in an empty list',
    text: '{"hosts":[,]}',
    says: invalid(
      '1, column 11 ({"hosts":[,]})',
      'a value is missing before this. Write the value, or remove the field.',
    ),
  },
  {
    given: 'two commas',
    text: '{"a":1,,"b":2}',
    says: invalid('1, column 7 ({"a":1,,"b":2})', 'nothing follows this comma. Remove the comma.'),
  },
  {
    given: 'a line without its comma',
    text: '{\n  "name": "A"\n  "hosts": []\n}',
    says: invalid('3, column 3 ("hosts": [])', 'a comma is missing before this. Add the comma.'),
  },
  {
    given: 'a mistake between comments',
    text: '/* "a"\n{ */ {\n"a": 1 /**/ "b": 2 // c\n}',
    says: invalid('3, column 13 ("a": 1 /**/ "b": 2 // c)', 'a comma is missing before this. Add the comma.'),
  },
  {
    given: 'nothing but a comment',
    text: '// small\n',
    says: 'The file has only comments. Use one JSON object, { … }, with the fields of a datacenter file.',
  },
  {
    given: 'a comment without its end',
    text: '{ /* small\n}',
    says: invalid('1, column 3 ({ /* small)', 'this comment has no end. End the comment with */.'),
  },
  {
    given: 'a block of code, copied with its marks',
    text: '```json\n{}\n```',
    says: invalid(
      '1, column 1 (```json)',
      'this marks a block of code and is not part of the JSON. Remove the lines that begin with ```.',
    ),
  },
  {
    given: 'single quotes',
    text: "{'name':'A'}",
    says: invalid(
      "1, column 2 ({'name':'A'})",
      'this is not a straight double quote. Write " before and after each name and text.',
    ),
  },
  {
    given: 'the quotes of a word processor',
    text: '{\u201Cname\u201D: \u201CA\u201D}',
    says: invalid(
      '1, column 2 ({\u201Cname\u201D: \u201CA\u201D})',
      'this is not a straight double quote. Write " before and after each name and text.',
    ),
  },
  {
    given: 'a field without quotes',
    text: '{name:"A"}',
    says: invalid('1, column 2 ({name:"A"})', 'the name of the field is not in double quotes. Write "name".'),
  },
  {
    given: 'a text without quotes',
    text: '{"name":SQL01}',
    says: invalid(
      '1, column 9 ({"name":SQL01})',
      'SQL01 is not a JSON value. Write text in double quotes, a number, true, false or null.',
    ),
  },
  {
    given: 'a number with a comma',
    text: '{"ramMB":16,384}',
    says: invalid(
      '1, column 12 ({"ramMB":16,384})',
      'this number contains a comma. Write numbers without separators, such as 16384.',
    ),
  },
  {
    given: 'a number that begins with a point',
    text: '{"spread":.5}',
    says: invalid(
      '1, column 11 ({"spread":.5})',
      'JSON does not allow numbers in this format. Use only digits and a decimal point, such as 4096 or 0.5.',
    ),
  },
  {
    given: 'a number with a unit',
    text: '{"ramMB":16GB}',
    says: invalid(
      '1, column 10 ({"ramMB":16GB})',
      'JSON does not allow numbers in this format. Use only digits and a decimal point, such as 4096 or 0.5.',
    ),
  },
  {
    given: 'a semicolon after true',
    text: '{"bare":true;}',
    says: invalid(
      '1, column 13 ({"bare":true;})',
      '; is not allowed here. Remove it, or put the whole text in double quotes.',
    ),
  },
  {
    given: 'an equals sign',
    text: '{"ramMB"=512}',
    says: invalid(
      '1, column 9 ({"ramMB"=512})',
      'a colon belongs between a field and its value. Write : instead of =.',
    ),
  },
  {
    given: 'a field without a value',
    text: '{"ramMB":}',
    says: invalid(
      '1, column 10 ({"ramMB":})',
      'a value is missing before this. Write the value, or remove the field.',
    ),
  },
  {
    given: 'a path of Windows',
    text: '{"description":"C:\\Disks"}',
    says: invalid(
      '1, column 19 ({"description":"C:\\Disks"})',
      'the text contains a single backslash. Write two backslashes instead of one.',
    ),
  },
  {
    given: 'a text over two lines',
    text: '{"description":"Small\ndatacenter"}',
    says: invalid(
      '1, column 22 ({"description":"Small)',
      'this text has no closing double quote. Add the closing double quote.',
    ),
  },
  {
    given: 'a tab in a text',
    text: '{"name":"A\tB"}',
    says: invalid(
      '1, column 11 ({"name":"A\\u0009B"})',
      'the text contains the control character U+0009. Remove that character.',
    ),
  },
  {
    given: 'a space that does not break, as web pages have them',
    text: '{"name":\u00A0"A"}',
    says: invalid(
      '1, column 9 ({"name":\u00A0"A"})',
      'there is an invisible character here (U+00A0). Delete it.',
    ),
  },
  {
    given: 'a file that is cut off',
    text: '{"format":"failover-lab/1","hosts":[',
    says: invalid(
      '1, column 37 (\u2026ailover-lab/1","hosts":[)',
      'the text ends before it is complete. Complete the text, or get a complete copy of it.',
    ),
  },
  {
    given: 'the wrong bracket',
    text: '{"hosts":[{}}',
    says: invalid(
      '1, column 13 ({"hosts":[{}})',
      'this closing bracket does not match the open one. Write ] first.',
    ),
  },
  {
    given: 'a bracket too many',
    text: '{"hosts":[]}}',
    says: invalid('1, column 13 ({"hosts":[]}})', 'this closing bracket has no opening bracket. Remove it.'),
  },
  {
    given: 'two documents in one file',
    text: '{}\n{}',
    says: invalid(
      '2, column 1 ({})',
      'there is more text after the end of the JSON. Keep one { \u2026 } and remove the rest.',
    ),
  },
  {
    given: 'characters that another program has replaced',
    text: '{\uFFFD\uFFFD',
    says: invalid(
      '1, column 2 ({\uFFFD\uFFFD)',
      '\uFFFD is not allowed here. Remove it, or put the whole text in double quotes.',
    ),
  },
];

const NESTED: BadText[] = [
  { given: 'brackets that are opened without end', text: '['.repeat(200_000), says: TOO_DEEP },
  { given: 'a list that is nested without end', text: deep(200_000), says: TOO_DEEP },
  {
    given: 'a field that is nested without end',
    text: `{"format":"failover-lab/1","hosts":${deep(200_000)}}`,
    says: TOO_DEEP,
  },
];

export const BAD_TEXTS = [...OTHER_TEXTS, ...OTHER_VALUES, ...MISTAKES, ...NESTED];
