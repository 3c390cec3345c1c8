// @ts-check
// Builds the SCORM 1.2 package of an activity from the site's own files. Its launch page runs `scorm-launch.js`.
import { BASE } from './load.js';
import { compress, zip } from './zip.js';

/**
 * @typedef {object} Activity
 * @property {string} title
 * @property {string | null} [name] The name for the file, if the options have no readable one.
 * @property {string | null} [lesson] The ID of the open lesson, which the options lack if they contain its files.
 * @property {string} locale
 * @property {Record<string, string | number>} options The options of an embed, or the parameters of an exercise's link.
 * @property {'practice' | 'seed' | 'exercise' | null} seeded The option that each student gets their own value of.
 * @property {string[]} parts The optional parts of the site that the activity opens: lessons by ID, `practice`, `scenarios`, `puzzle` and `logs`.
 */

/** @typedef {Record<string, { files: string[], links: string[] }>} Parts The list from `xtask/src/scorm_files.rs`. */

const SITE = new URL('..', BASE).href;
/** The directory of the assets, with a slash. Its name has a hash in a published build. */
const APP = BASE.slice(SITE.length);
const LAUNCH_PAGE = 'launch.html';
/** The most characters that the schema of the manifest allows in a title. */
const TITLE_LIMIT = 200;
/** How long the browser has to start the download, in milliseconds. */
const DOWNLOAD_TIME = 60_000;

/**
 * Escapes text for HTML and XML. It also escapes `$`, which is special in the replacement of `String.replace`.
 * @param {string} text
 */
const escapeMarkup = (text) => text.replace(/[&<>"$]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * Returns a function that loads each path once, unless that fails. Share measures a package before it is downloaded.
 * @template T
 * @param {(path: string) => Promise<T>} load
 */
const cached = (load) => {
  /** @type {Map<string, Promise<T>>} */
  const results = new Map();
  return (/** @type {string} */ path) => {
    const result = results.get(path) ?? load(path);
    results.set(path, result);
    result.catch(() => results.delete(path));
    return result;
  };
};

/** @param {string} path */
const fetchFile = async (path) => {
  const response = await fetch(SITE + path);
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  return response;
};

const fetchText = cached(async (path) => (await fetchFile(path)).text());
const fetchCompressed = cached(async (path) => compress(new Uint8Array(await (await fetchFile(path)).arrayBuffer())));

/**
 * Returns the names of the parts that an activity can reach, and the paths of their files.
 * @param {Activity} activity
 */
const reach = async (activity) => {
  /** @type {Parts} */
  const site = JSON.parse(await fetchText(`${APP}scorm-files.json`));
  const reached = new Set(['common', ...activity.parts]);
  // The loop also visits the names that it adds.
  for (const name of reached) site[name].links.forEach((link) => reached.add(link));
  const parts = [...reached].sort();
  // A scenario can be in several parts.
  const files = [...new Set(parts.flatMap((name) => site[name].files))];
  return { parts, paths: files.map((file) => new URL(file, BASE).href.slice(SITE.length)) };
};

/**
 * Fetches a page, and tells `load.js` in it which parts the package has. Removes the elements for offline use and
 * installation, which do not belong in an LMS.
 * @param {string} path
 * @param {string[]} parts
 */
const fetchPage = async (path, parts) => (await fetchText(path))
  .replace(/<meta name="offline".*?>|<link rel="(manifest|apple-touch-icon)".*?>/g, '')
  .replace('</head>', `  <meta name="raftglass-package" content="${parts.join(' ')}">\n</head>`);

/**
 * Returns the page that shows the activity on the site, with another script. It keeps the style sheets and the policy.
 * @param {Activity} activity
 * @param {string[]} parts
 */
const launchPage = async (activity, parts) => {
  const html = await fetchPage(activity.seeded === 'exercise' ? 'puzzle.html' : 'index.html', parts);
  return html.replace(/<script type="module".*?<\/script>/, [
    `<meta name="activity" content="${escapeMarkup(JSON.stringify(activity))}">`,
    `<link rel="stylesheet" href="${APP}scorm.css">`,
    `<script type="module" src="${APP}scorm-launch.js"></script>`,
  ].join('\n  '));
};

/**
 * Returns `imsmanifest.xml` for one SCO, as in section 2.3 of the SCORM 1.2 Content Aggregation Model.
 * @param {string} identifier
 * @param {string} title
 * @param {string[]} paths
 */
const manifest = (identifier, title, paths) => {
  // XML cannot contain control characters, even as references.
  const name = escapeMarkup([...title.replace(/\p{Cc}/gu, ' ')].slice(0, TITLE_LIMIT).join(''));
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="${identifier}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${name}</title>
      <item identifier="activity" identifierref="files" isvisible="true"><title>${name}</title></item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="files" type="webcontent" adlcp:scormtype="sco" href="${LAUNCH_PAGE}">
      ${paths.map((path) => `<file href="${path}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
};

/**
 * Returns a name that is valid for a file and as an XML ID, such as `raftglass-exam-heart`.
 * @param {Activity} activity
 */
const packageName = ({ name, lesson, options, seeded }) => {
  const subject = name ?? options.path ?? lesson ?? `${seeded}-${options[String(seeded)]}`;
  return `raftglass-${[...String(subject).replace(/[^\p{L}0-9]+/gu, '-')].slice(0, 60).join('')}`;
};

/** @param {Activity} activity */
const build = async (activity) => {
  const { parts, paths } = await reach(activity);
  /** @type {(path: string) => Promise<[string, import('./zip.js').CompressedFile]>} */
  const entry = async (path) =>
    [path, path.endsWith('.html') ? await compress(await fetchPage(path, parts)) : await fetchCompressed(path)];
  return zip([
    ['imsmanifest.xml', await compress(manifest(packageName(activity), activity.title, [LAUNCH_PAGE, ...paths]))],
    [LAUNCH_PAGE, await compress(await launchPage(activity, parts))],
    ...await Promise.all(paths.map(entry)),
  ]);
};

/**
 * Returns the size of the package in bytes.
 * @param {Activity} activity
 */
export const measure = async (activity) => (await build(activity)).size;

/**
 * Builds the package and starts its download.
 * @param {Activity} activity
 */
export const download = async (activity) => {
  const href = URL.createObjectURL(await build(activity));
  Object.assign(document.createElement('a'), { href, download: `${packageName(activity)}.zip` }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_TIME);
};
