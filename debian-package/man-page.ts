import { readFileSync } from 'node:fs';
import { Lexer, type MarkedToken, type Token } from 'marked';
import { VERSION } from '../src/platform/version.ts';

/* Prints umpire(1), made from the reference of the commands. Run it in the project's root. */

const HEAD = String.raw`.TH UMPIRE 1 ${new Date().toISOString().slice(0, 10)} "Umpire ${VERSION}"
.nh
.ad l
.SH NAME
umpire \- external votes (QDevice) for many Corosync clusters
.SH SYNOPSIS
\fBumpire\fR \fICOMMAND\fR [\fIoptions\fR]
.SH DESCRIPTION
Umpire gives Corosync clusters their external vote, renews the certificates, and watches every vote.
Start with \fBumpire onboard\fR, \fBumpire notify\fR and \fBumpire status\fR.
.PP
The manual begins at \fI/usr/share/doc/umpire/README.md\fR, and Umpire serves it under \fI/manual/\fR.
Its page \fIhow\-to/scripts\fR explains the names, questions, output and exit codes of all commands.`;

const TAIL = String.raw`.SH FILES
.TP
.I /etc/umpire.env
Umpire's settings.
.TP
.I /etc/umpire\-kek
The key file. No backup can be restored without it.
.TP
.IR /var/lib/umpire ", " /var/backups/umpire
The data, and its daily backups.
.SH SEE ALSO
.BR corosync\-qdevice (8),
.BR corosync\-qnetd (8)`;

const SPECIAL: Readonly<Record<string, string>> = { '\\': '\\e', '-': '\\-', "'": '\\(aq', '"': '\\(dq', '\n': ' ' };

const escaped = (text: string): string => text.replace(/[\\'"\n-]/g, (character) => SPECIAL[character] ?? character);

const inline = (tokens: readonly Token[]): string =>
  (tokens as MarkedToken[])
    .map((token) => {
      if (token.type === 'codespan') return `\\fB${escaped(token.text)}\\fR`;
      if ('tokens' in token && token.tokens) return inline(token.tokens);
      return escaped('text' in token ? token.text : token.raw);
    })
    .join('');

/** roff would take a line that begins with a dot as a request. */
const line = (tokens: readonly Token[]): string => `\\&${inline(tokens)}`;

const linesOf = (block: MarkedToken): string[] => {
  if (block.type === 'space') return [];
  if (block.type === 'heading')
    return [block.depth === 2 ? `.SH ${escaped(block.text.toUpperCase())}` : `.SS ${escaped(block.text)}`];
  if (block.type === 'paragraph') return ['.PP', line(block.tokens)];
  if (block.type === 'table') return block.rows.flatMap((row) => ['.TP', ...row.map(({ tokens }) => line(tokens))]);
  throw new Error(`The manual page has no form for a ${block.type}.`);
};

const reference = readFileSync('docs/reference/commands.md', 'utf8');
const blocks = Lexer.lex(reference.slice(reference.indexOf('\n## '))) as MarkedToken[];
process.stdout.write(`${[HEAD, ...blocks.flatMap(linesOf), TAIL].join('\n')}\n`);
