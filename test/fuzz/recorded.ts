import { readdirSync, readFileSync } from 'node:fs';
import { decodePem } from '../../src/platform/crypto/pem.ts';
import type { RecordedOutput, Recording, ToolName } from '../fixtures/tools/recording.ts';

/* The valid seed inputs, recorded from real daemons and tools. */

const TOOLS = new URL('../fixtures/tools/', import.meta.url);
const CERTIFICATES = new URL('../fixtures/certificates/', import.meta.url);

export const recordingOf = (state: string): Recording =>
  JSON.parse(readFileSync(new URL(`${state}/recording.json`, TOOLS), 'utf8')) as Recording;

const states = readdirSync(TOOLS, { withFileTypes: true }).filter((entry) => entry.isDirectory());
const recordings = states.map(({ name }) => recordingOf(name)).flatMap(({ hosts }) => Object.values(hosts));

/** All distinct recorded outputs of these tools. */
export const outputsOf = (...tools: readonly ToolName[]): readonly RecordedOutput[] => {
  const all = recordings.flatMap(({ outputs }) => tools.flatMap((tool) => outputs[tool] ?? []));
  return [...new Map(all.map((output) => [`${output.exitCode}${output.stdout}${output.stderr}`, output])).values()];
};

const pemFiles = readdirSync(CERTIFICATES)
  .toSorted()
  .map((name) => readFileSync(new URL(name, CERTIFICATES), 'latin1'));

const ders = (...labels: readonly string[]): readonly Uint8Array[] =>
  pemFiles.flatMap((text) => {
    const der = decodePem(text, labels, 'fixture');
    return der.ok ? [der.value] : [];
  });

/** Certificates issued by this service and by the vendor's tools. Their private keys were discarded, as were those of the requests. */
export const certificates: readonly Uint8Array[] = ders('CERTIFICATE');
/** Requests for RSA and ECDSA keys, in the styles of OpenSSL and certutil. */
export const requests: readonly Uint8Array[] = ders('CERTIFICATE REQUEST', 'NEW CERTIFICATE REQUEST');
export const requestTexts: readonly string[] = pemFiles.filter((text) => text.includes('REQUEST'));
