import { addLine, removeLine, type Edit } from './hand-edits.ts';

/** A slip in corosync.conf that was saved but not loaded, the advice on it, and the edit that follows this advice. */
type FaultyFile = readonly [code: string, says: RegExp, spoil: Edit, follow: Edit];

const replace =
  (from: string | RegExp, to: string): Edit =>
  (text) =>
    text.replace(from, to);

/** Wrong text in place of the right one, which the advice asks for. */
const instead = (right: string, wrong: string): [Edit, Edit] => [replace(right, wrong), replace(wrong, right)];

/** Text at the end of the file, and what the advice makes of it. */
const appended = (wrong: string, right = ''): [Edit, Edit] => [(text) => text + wrong, replace(wrong, right)];

const added = (section: string, line: string): [Edit, Edit] => [addLine(section, line), removeLine(line)];

const logging = (section: string, lacking: string): [Edit, Edit] => [
  addLine('logging', `${section} {\n debug: off\n }`),
  addLine(section, lacking),
];

const LONG = 'x'.repeat(260);

export const FAULTY_FILES: readonly FaultyFile[] = [
  ['closing_brace_missing', /Add the missing "}"/, ...appended('system {\n', 'system {\n}\n')],
  ['closing_brace_unexpected', /Remove it/, ...appended('\t}\n')],
  [
    'text_beside_closing_brace',
    /on its own line|on a line of its own/,
    ...appended('system {\n} # end\n', 'system {\n}\n# end\n'),
  ],
  ['text_after_opening_brace', /Put it on the next line/, ...instead('{\n  debug', '{ debug')],
  ['section_name_missing', /Write it on the same line/, ...appended('\t{\n}\n', 'system {\n}\n')],
  ['key_missing', /remove the line/, ...added('totem', ': 1')],
  ['line_not_understood', /begin it with "#"/, ...appended('our cluster\n', '# our cluster\n')],
  ['no_break_space', /with a normal space/, ...instead('debug: off', 'debug: off\u00a0')],
  ['nul_byte', /Remove it/, ...appended('\0')],
  ['line_too_long', /Shorten it/, ...appended(`# ${LONG}${LONG}\n`, `# ${LONG}\n`)],
  ['path_too_long', /Shorten it/, ...instead('debug:', `debug${LONG}:`)],
  ['sections_too_deep', /Remove them/, ...appended(`${'deep {\n'.repeat(12)}${'}\n'.repeat(12)}`)],
  ['too_many_lines', /the right file/, ...appended('#\n'.repeat(3_000))],
  ['key_name_not_allowed', /Letters, digits/, ...instead('to_syslog', 'to+syslog')],
  ['key_not_allowed_here', /Remove it/, ...appended('uidgid {\n user: root\n}\n', 'uidgid {\n}\n')],
  [
    'subsection_not_allowed_here',
    /Close it first/,
    ...appended('uidgid {\nsystem {\n}\n}\n', 'uidgid {\n}\nsystem {\n}\n'),
  ],
  ['value_not_allowed', /corosync.conf\(5\)/, ...instead('linknumber: 0', 'linknumber: 300')],
  ['logger_subsys_missing', /Add "subsys: <name>"/, ...logging('logger_subsys', 'subsys: QUORUM')],
  ['logging_daemon_name_missing', /Add "name: <name>"/, ...logging('logging_daemon', 'name: corosync')],
  ['cluster_name_missing', /Add totem.cluster_name/, ...instead('cluster_name', '# cluster_name')],
  ['config_version_too_high', /Set a smaller one/, ...instead('config_version: ', 'config_version: 10000000000000000')],
  ['nodelist_missing', /Add one/, ...instead('nodelist {', 'nodes {')],
  ['node_id_missing', /Give it/, ...instead('nodeid: 2', '# nodeid: 2')],
  ['node_id_not_allowed', /from 1 to 4294967295/, ...instead('nodeid: 2', 'nodeid: 0')],
  ['node_id_repeated', /Give each node its own/, ...instead('duo-2\n    nodeid: 2', 'duo-2\n    nodeid: 1')],
  ['node_address_missing', /Add ring0_addr/, ...instead('ring0_addr', '# ring0_addr')],
  ['node_address_not_allowed', /one host name or IP address/, ...instead('ring0_addr: ', 'ring0_addr: IP ')],
  ['cluster_name_not_allowed', /Remove them/, ...instead('cluster_name: duo', 'cluster_name: "duo"')],
  [
    'config_version_missing',
    /Move it into that section/,
    (text) => text.replace(/ *(config_version: .*\n)([^]*)/, '$2totem.$1'),
    replace(/(totem \{\n)([^]*)totem\.(.*\n)/, '$1$3$2'),
  ],
  ['device_model_missing', /Remove the section/, ...added('quorum', 'device {\n votes: 1\n }')],
];
