import { createZipArchive } from 'node:zlib';

/*
 * At the first use of its ZIP functions, Node warns that they are experimental, which means nothing to somebody who reads Umpire's log.
 * So this is their first use. The option --disable-warning would hide every other experimental feature too.
 */
const emitWarning = process.emitWarning.bind(process);
process.emitWarning = (): void => undefined;
createZipArchive([]).destroy();
process.emitWarning = emitWarning;

export { createZipArchive, ZipEntry } from 'node:zlib';
