/** The questions as a page without scripts, which search engines can read. */
import { QUESTIONS, type Question } from '../../src/learn/questions/questions.ts';
import { QUESTION_START } from '../../src/simulation/replay/files/link-start.ts';

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

const sectionOf = ({ id, title, answer, remedy }: Question): string => `
      <section id="${id}">
        <h2><a href="./${QUESTION_START}${id}">${escaped(title)}</a></h2>
        <p>${escaped(answer)}</p>
        <p><strong>What helps.</strong> ${escaped(remedy)}</p>
      </section>`;

export const questionsPage = (): string => `<!doctype html>
<!-- Written by npm run docs:generate. -->
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <meta name="description" content="Quorum, witness, failover time and migration in Hyper-V failover clusters: short answers, each with a simulation to watch." />
    <title>Questions about Hyper-V failover clusters | Failover Lab</title>
    <link rel="icon" type="image/svg+xml" href="./favicon.svg" />
    <link rel="stylesheet" href="./questions.css" />
  </head>
  <body>
    <main>
      <h1>Questions about Hyper-V failover clusters</h1>
      <p>Choose a question to watch it happen in <a href="./">Failover Lab</a>, a simulation that runs in your browser. Each link opens a small cluster with the virtual machines SQL01, FILE01, DC01 and WEB01, one second before it happens.</p>
      <p>Unless an answer names another version, it applies to Windows Server 2008 and 2008 R2. All times are simulated.</p>${QUESTIONS.map(sectionOf).join('')}
    </main>
  </body>
</html>
`;
