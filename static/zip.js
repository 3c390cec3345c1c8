// @ts-check
// Writes a zip archive of up to 65,535 files and 4 GB. The format is in PKWARE's APPNOTE.TXT, section 4.3.

const LOCAL_HEADER = 0x04034b50;
const CENTRAL_HEADER = 0x02014b50;
const END_OF_DIRECTORY = 0x06054b50;
/** Version 2.0 of the format introduced DEFLATE. */
const VERSION = 20;
const UTF8_NAME = 1 << 11;
const DEFLATE = 8;
/** 1 January 1980, the earliest date. A fixed date gives the same archive for the same files. */
const DATE = (1 << 5) | 1;

const GZIP_HEADER_LENGTH = 10;
const GZIP_TRAILER_LENGTH = 8;

/** @param {number} value */
const u16 = (value) => [value & 0xff, (value >>> 8) & 0xff];
/** @param {number} value */
const u32 = (value) => [...u16(value), ...u16(value >>> 16)];

/** @param {string} text */
const utf8 = (text) => new TextEncoder().encode(text);

/**
 * @typedef {object} CompressedFile
 * @property {Uint8Array<ArrayBuffer>} data
 * @property {Uint8Array} crc
 * @property {number} length The length before compression.
 */

/**
 * Compresses a file. The gzip format wraps the same DEFLATE data as zip, and ends with the CRC-32 that zip needs.
 * @param {Uint8Array<ArrayBuffer> | string} content
 * @returns {Promise<CompressedFile>}
 */
export const compress = async (content) => {
  const file = typeof content === 'string' ? utf8(content) : content;
  const stream = /** @type {ReadableStream} */ (new Response(file).body).pipeThrough(new CompressionStream('gzip'));
  const gzip = new Uint8Array(await new Response(stream).arrayBuffer());
  const trailer = gzip.subarray(-GZIP_TRAILER_LENGTH);
  return { data: gzip.subarray(GZIP_HEADER_LENGTH, -GZIP_TRAILER_LENGTH), crc: trailer.subarray(0, 4), length: file.length };
};

/**
 * Returns an archive of these files.
 * @param {[path: string, file: CompressedFile][]} files
 */
export const zip = (files) => {
  const entries = [];
  const directory = [];
  let offset = 0;
  for (const [path, { data, crc, length }] of files) {
    const name = utf8(path);
    // Both headers have these fields. The zeros are the time of day and the length of the extra field.
    const fields = [
      ...u16(VERSION), ...u16(UTF8_NAME), ...u16(DEFLATE), ...u16(0), ...u16(DATE),
      ...crc, ...u32(data.length), ...u32(length), ...u16(name.length), ...u16(0),
    ];
    const header = Uint8Array.of(...u32(LOCAL_HEADER), ...fields, ...name);
    entries.push(header, data);
    // There is no comment, disk number, or internal or external attribute.
    const unused = [...u16(0), ...u16(0), ...u16(0), ...u32(0)];
    directory.push(...u32(CENTRAL_HEADER), ...u16(VERSION), ...fields, ...unused, ...u32(offset), ...name);
    offset += header.length + data.length;
  }
  // The zeros are two disk numbers and the length of the comment.
  const end = [
    ...u32(END_OF_DIRECTORY), ...u16(0), ...u16(0), ...u16(files.length), ...u16(files.length),
    ...u32(directory.length), ...u32(offset), ...u16(0),
  ];
  return new Blob([...entries, Uint8Array.from([...directory, ...end])], { type: 'application/zip' });
};

/**
 * Compresses these files and returns their archive.
 * @param {[path: string, content: Blob | string][]} files
 */
export const archive = async (files) => {
  /** @type {[string, CompressedFile][]} */
  const compressed = [];
  for (const [path, content] of files) {
    compressed.push([path, await compress(new Uint8Array(await new Response(content).arrayBuffer()))]);
  }
  return zip(compressed);
};
