/** A page as build/markdown.ts converts it. */
export interface ManualText {
  title: string;
  html: string;
  headings: { id: string; text: string; depth: number }[];
  images: string[];
}

const files = import.meta.glob<ManualText>(
  ['../../../../docs/manual/*.md', '../../../../docs/design/farms.md'],
  {
    import: 'default',
  },
);

/** Loads each page, by the name of its file without ".md". */
export const pages = new Map(
  Object.entries(files).map(([file, load]) => [file.replace(/^.*\/|\.md$/g, ''), load]),
);

/** The page's HTML for a manual that is served at `root`. */
export function htmlOf({ html, images }: ManualText, root: string): string {
  return html
    .replaceAll('href="manual:', () => `href="${root}`)
    .replace(/src="image:(\d+)"/g, (_, index) => `src="${images[Number(index)]}"`);
}
