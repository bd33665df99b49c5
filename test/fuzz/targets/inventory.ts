import { createHash } from 'node:crypto';
import { readSections, section } from '../../../src/corosync/facts/sections.ts';
import { readListing, type ListedCertificate } from '../../../src/corosync/nss/nss-listing.ts';
import {
  describeCertificate,
  type CertificateDescription,
} from '../../../src/certificates/x509/describe-certificate.ts';
import { NONCE, report, told } from '../../unit/corosync/facts/frames.ts';
import { mutatedDer } from '../mutate-bytes.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { certificates } from '../recorded.ts';
import { firstViolation, pick, type Target } from '../target.ts';

const base64 = (bytes: string | Uint8Array): string => Buffer.from(bytes as Uint8Array).toString('base64');
const text = (encoded: string): string => Buffer.from(encoded, 'base64').toString('utf8');

const NICKNAMES = ['QNet CA', 'QNetd Cert', 'Cluster Cert', 'umpire-revoked-01ab', 'a name of somebody'];
const lines = certificates.map(
  (der, at) => `${base64(NICKNAMES[at % NICKNAMES.length] ?? '')} ${at % 2 ? 'CT,c,c' : 'u,u,u'} ${base64(der)}\n`,
);
const looks = [lines.slice(0, 2), lines.slice(2), lines].map((some) => report({ certificates: told(some.join('')) }));
const seeds = textSeeds([...looks], [`--${NONCE} end certificates`, 'u,u,u', ',,', 'p,,']);

const listing: Target<string, readonly ListedCertificate[] | null> = {
  name: 'nss-listing',
  weight: 1,
  draw: (chance) => mutatedText(pick(seeds.texts, chance), chance, seeds),
  read: (printed) => readListing(readSections(printed, NONCE), 'arbiter', text),
  takes: (listed) => listed !== null,
  judge: (printed, listed) =>
    firstViolation(
      [
        'certificates although the listing failed',
        () => listed === null || section(readSections(printed, NONCE), 'certificates').exitCode === 0,
      ],
      [
        'a certificate that is not in the input',
        () => (listed ?? []).every((one) => printed.includes(` ${one.trust} ${one.base64}`)),
      ],
      ['a nickname with unsafe characters', () => (listed ?? []).every(({ nickname }) => !/\p{Cc}/u.test(nickname))],
    ),
};

const found: Target<Uint8Array, CertificateDescription> = {
  name: 'found-certificate',
  weight: 1,
  draw: (chance) => mutatedDer(pick(certificates, chance), chance, certificates),
  read: describeCertificate,
  takes: ({ serial }) => serial !== '',
  judge: (der, { sha256, subject, issuer, serial }) =>
    firstViolation(
      ['another fingerprint', () => sha256 === createHash('sha256').update(der).digest('hex')],
      ['a name with unsafe characters', () => !/\p{Cc}/u.test(subject + issuer + serial)],
      ['more than a column holds', () => [subject, issuer, serial].every(({ length }) => length <= 400)],
    ),
};

export const inventoryTargets: readonly Target[] = [listing, found];
