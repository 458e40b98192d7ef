/** Lets Node import the modules of views from here on: it compiles their JSX, and takes style sheets for empty modules. */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { transformSync } from 'oxc-transform-react';

registerHooks({
  load: (url, context, next) => {
    if (!/\.(tsx|css)$/.test(url)) return next(url, context);
    const text = url.endsWith('.css') ? '' : readFileSync(new URL(url), 'utf8');
    const { code } = transformSync(url, text, { lang: 'tsx', reactCompiler: false });
    return { format: 'module', source: code, shortCircuit: true };
  },
});
