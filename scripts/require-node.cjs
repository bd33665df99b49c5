// The build and the command begin with this, so it is JavaScript that every Node can read. crypto.randomUUIDv7 came with 26.1.
if (!/^26\.[1-9]/.test(process.versions.node)) {
  console.error('Umpire needs Node.js 26 (26.1 or later), but this is ' + process.versions.node + '.');
  // For a monitoring system, 3 means unknown.
  process.exit(3);
}
