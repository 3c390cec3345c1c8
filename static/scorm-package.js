// @ts-check
// Builds the SCORM 1.2 package of an activity from the site's own files. Its launch page runs `scorm-launch.js`.
import { BASE } from './load.js';
import { zip } from './zip.js';

/**
 * @typedef {object} Activity
 * @property {string} title
 * @property {string} locale
 * @property {Record<string, string | number>} options The options of an embed, or the parameters of an exercise's link.
 * @property {'practice' | 'seed' | 'exercise' | null} seeded The option that each student gets their own value of.
 */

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

/** @param {string} path */
const fetchFile = async (path) => {
  const response = await fetch(SITE + path);
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  return response;
};

/**
 * Fetches a page without its links to the service worker and the web app manifest, which do not belong in an LMS.
 * @param {string} path
 */
const fetchPage = async (path) => {
  const html = await (await fetchFile(path)).text();
  return html.replace(/<meta name="offline".*?>|<link rel="manifest".*?>/g, '');
};

/**
 * Returns the page that shows the activity on the site, with another script. It keeps the style sheets and the policy.
 * @param {Activity} activity
 */
const launchPage = async (activity) => {
  const html = await fetchPage(activity.seeded === 'exercise' ? 'puzzle.html' : 'index.html');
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
const packageName = ({ options, seeded }) => {
  const subject = options.lesson ?? options.path ?? (seeded && seeded !== 'seed' ? `${seeded}-${options[seeded]}` : 'lesson');
  return `raftglass-${String(subject).replace(/[^a-z0-9]+/gi, '-').slice(0, 60)}`;
};

/**
 * Builds the package and starts its download.
 * @param {Activity} activity
 */
export const download = async (activity) => {
  /** @type {string[]} */
  const listed = await (await fetchFile(`${APP}scorm-files.json`)).json();
  const paths = listed.map((path) => new URL(path, BASE).href.slice(SITE.length));
  /** @type {(path: string) => Promise<[string, Uint8Array<ArrayBuffer> | string]>} */
  const entry = async (path) => {
    if (path.endsWith('.html')) return [path, await fetchPage(path)];
    return [path, new Uint8Array(await (await fetchFile(path)).arrayBuffer())];
  };
  const name = packageName(activity);
  const archive = await zip([
    ['imsmanifest.xml', manifest(name, activity.title, [LAUNCH_PAGE, ...paths])],
    [LAUNCH_PAGE, await launchPage(activity)],
    ...await Promise.all(paths.map(entry)),
  ]);
  const href = URL.createObjectURL(archive);
  Object.assign(document.createElement('a'), { href, download: `${name}.zip` }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_TIME);
};
