// Reads the logs and renders the page about them in a worker, so that the page stays responsive.
import init, { Logs, unpack } from './raftglass-logs.js';

/** Bytes per read; messages of the page are handled in between. */
const CHUNK = 1 << 20;
/** Maximum size of a compressed file that is decompressed again to show its lines, bytes. */
const PACKED_LIMIT = 1 << 24;

let logs;
/** The names and files of the logs, and of the data directories, that were given since the start screen. */
let logFiles = [];
let memberFiles = [];
let plain = new Map();
let stopped = false;
let turn = 0;

const draw = () => postMessage({ html: logs.draw() });

/** A file of a data folder, read piece by piece. */
class Source {
  #at = 0;
  #file;
  constructor(file) { this.#file = file; }
  read(bytes) {
    const part = new FileReaderSync().readAsArrayBuffer(this.#file.slice(this.#at, this.#at + bytes.length));
    bytes.set(new Uint8Array(part));
    // Chromium keeps a hidden copy of each part until it next collects garbage. Memory that is never touched costs nothing, and makes it do so sooner.
    new ArrayBuffer(32 << 20);
    this.#at += part.byteLength;
    return part.byteLength;
  }
}

const addMembers = (given, withValues) => {
  logs.begin_members(withValues);
  for (const [name, file] of given) logs.add(name, new Source(file));
};

const compareMembers = (withValues) => {
  addMembers(memberFiles, withValues);
  logs.finish_members();
};

const sizeOf = (given) => given.reduce((sum, [, file]) => sum + file.size, 0);

/** Adds files to the earlier ones of their kind, and shows the result for that kind. */
const read = async (given) => {
  turn += 1;
  const candidates = given.filter(([name]) => /\.(wal|snap|tar|tgz|gz|zip|xz|bz2|zst|7z|rar)$/.test(name));
  logs.begin(sizeOf(given));
  if (candidates.length > 0) draw();
  addMembers(candidates, false);
  if (!logs.has_members()) {
    logFiles = [...logFiles, ...given];
    return readLogs();
  }
  const isAddition = memberFiles.length > 0;
  memberFiles = [...memberFiles, ...candidates];
  // A later copy of a file must be read after the earlier one.
  if (isAddition) compareMembers(false);
  else logs.finish_members();
  return draw();
};

const readLogs = async () => {
  const mine = turn;
  stopped = false;
  plain = new Map();
  logs.begin(sizeOf(logFiles));
  let drawn = performance.now();
  for (const [name, file] of logFiles) {
    logs.open(name, file.lastModified);
    for (let at = 0; at < file.size && !stopped; at += CHUNK) {
      // Skip a file that cannot be read.
      const chunk = await file.slice(at, at + CHUNK).arrayBuffer().catch(() => null);
      if (mine !== turn) return;
      if (!chunk) break;
      logs.push(new Uint8Array(chunk));
      if (performance.now() - drawn > 100) {
        draw();
        drawn = performance.now();
      }
    }
  }
  logs.finish();
  await drawWithLines();
};

const textOf = async (file) => {
  if (file.size > PACKED_LIMIT) throw new Error('too large to be unpacked again');
  return new Blob([unpack(new Uint8Array(await file.arrayBuffer()))]);
};

/** The content of a line, without time, level and the like. */
const message = (line) => {
  try {
    const { level, ts, caller, logger, msg, ...rest } = JSON.parse(line.slice(line.indexOf('{')));
    const more = Object.entries(rest).map(([name, value]) => `${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}`);
    return msg ? [msg, ...more].join(', ') : line;
  } catch {
    return line;
  }
};

const lineAt = async (offset, source, isPacked) => {
  const [, file] = logFiles[source];
  if (!plain.has(source)) plain.set(source, isPacked ? textOf(file) : file);
  const whole = await plain.get(source);
  const [line] = (await whole.slice(offset, offset + 4096).text()).split(/[\r\n]/);
  return message(line);
};

/** Renders the page, and once more with the texts of the lines that it shows. */
const drawWithLines = async () => {
  draw();
  const mine = turn;
  const wanted = logs.wanted();
  if (wanted.length === 0) return;
  for (let at = 0; at < wanted.length; at += 4) {
    const [file, offset, source, isPacked] = wanted.slice(at, at + 4);
    const text = await lineAt(offset, source, isPacked).catch(() => '');
    if (mine !== turn) return;
    logs.line(file, offset, text);
  }
  draw();
};

let ready;
addEventListener('message', async ({ data }) => {
  ready ??= init();
  await ready;
  const { language, read: given, replaces, isExample = false, stop, acts = [] } = data;
  logs ??= new Logs(language);
  if (given && (replaces || !logs.has_files())) [logFiles, memberFiles] = [[], []];
  if (given) {
    logs.set_example(isExample);
    return read(given);
  }
  if (stop) stopped = true;
  for (const [name, first = 0, second = 0] of acts) {
    if (name === 'values') compareMembers(first > 0);
    else logs.act(name, first, second);
  }
  return drawWithLines();
});
