/** What is published from the source, by the path at which it is committed. */
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { datacenterFile } from '../../src/simulation/scenario/schema/file-schema.ts';
import { drillFile } from '../../src/learn/drill/schema.ts';
import { storyFile } from '../../src/present/story/schema.ts';
import { openApiDocument } from './openapi.ts';
import { questionsPage } from './questions-page.ts';

const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
  version: string;
};

const schemaOf = (name: string, title: string, file: z.ZodType, reused: 'inline' | 'ref' = 'inline') => ({
  $id: `https://failover-lab.invalid/schema/${name}.schema.json`,
  title: `Failover Lab ${title}`,
  ...z.toJSONSchema(file, { io: 'input', unrepresentable: 'any', reused }),
});

const written = (document: object): string => `${JSON.stringify(document, null, 2)}\n`;

export type PublishedDocument = { path: string; file: URL; text: string };

export const publishedDocuments = (): PublishedDocument[] =>
  [
    { path: 'public/openapi.json', text: written(openApiDocument(version)) },
    { path: 'public/questions.html', text: questionsPage() },
    {
      path: 'public/schema/scenario.schema.json',
      text: written(schemaOf('scenario', 'datacenter file', datacenterFile)),
    },
    { path: 'public/schema/story.schema.json', text: written(schemaOf('story', 'story', storyFile, 'ref')) },
    { path: 'public/schema/drill.schema.json', text: written(schemaOf('drill', 'drill', drillFile, 'ref')) },
  ].map((document) => ({ ...document, file: new URL(`../../${document.path}`, import.meta.url) }));
