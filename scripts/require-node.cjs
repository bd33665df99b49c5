// The build and the command begin with this, so it is JavaScript that every Node can read. ZIP archives came with 26.8.
if (!/^26\.([89]|\d\d)/.test(process.versions.node)) {
  console.error('Umpire needs Node.js 26 (26.8 or later), but this is ' + process.versions.node + '.');
  // For a monitoring system, 3 means unknown.
  process.exit(3);
}
