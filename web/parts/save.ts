/** Lets the browser save an answer of the service as a file. Anything but a `Response` is saved as JSON. */
export const save = async (name: string, content: object): Promise<void> => {
  const blob = content instanceof Response ? await content.blob() : new Blob([JSON.stringify(content, null, 2)]);
  const href = URL.createObjectURL(blob);
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
};
