// @ts-check
import js from '@eslint/js';
import globals from 'globals';

/** The files that predate the checks for JavaScript. Every other file is linted. */
const unchecked = [
  'tests/e2e/pages/{course,other}.js',
  'tests/e2e/tests/chromium/{first_look,glass}.js',
  'examples/plain-html/page.js',
  'examples/reveal/deck.js',
  'static/{boot,embed,frame,load,logs,logs-worker,raft-glass,speaker,sw}.js',
  'xtask/src/inside.js',
];

export default [
  { ignores: [...unchecked, 'dist/', 'target/', '**/.docusaurus/'] },
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
];
