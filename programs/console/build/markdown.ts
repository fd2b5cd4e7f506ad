import { basename, dirname, join, resolve } from 'node:path';
import { Marked, Renderer, type Tokens } from 'marked';
import type { Plugin } from 'vite';

/** Keep this in step with the patterns in src/manual/pages.ts, which must be literals. */
const OTHER_PAGES = ['farms'];

const DOCS = resolve(import.meta.dirname, '../../../docs');

export interface Converted {
  title: string;
  /** A link to a page of the manual begins with "manual:". An image's source is "image:INDEX". */
  html: string;
  headings: { id: string; text: string; depth: number }[];
  images: string[];
}

/** The name of a file in /manual/NAME; undefined if the console does not have the file. */
export function pageName(file: string): string | undefined {
  const name = basename(file, '.md');
  const isIncluded =
    dirname(file) === join(DOCS, 'manual') ||
    (dirname(file) === join(DOCS, 'design') && OTHER_PAGES.includes(name));
  return isIncluded && file.endsWith('.md') ? name : undefined;
}

function escape(text: string): string {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** The anchor that GitHub gives to a heading, so that the same links work in both places. */
function anchorOf(text: string, taken: string[]): string {
  const slug = text
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
  let anchor = slug;
  for (let count = 1; taken.includes(anchor); count++) anchor = `${slug}-${count}`;
  return anchor;
}

/** Undefined for a document that only the source tree has. */
function targetOf(href: string, file: string): string | undefined {
  if (/^[a-z]+:/.test(href)) return href;
  const [path, anchor] = href.split('#');
  const target = path ? resolve(dirname(file), path) : file;
  if (target === join(DOCS, 'openapi.yaml')) return '../api/v1.0/openapi.json';
  const name = pageName(target);
  return name && `manual:${name === 'README' ? '' : '/' + name}${anchor ? '#' + anchor : ''}`;
}

export function convert(markdown: string, file: string): Converted {
  const page: Converted = { title: '', html: '', headings: [], images: [] };
  const renderer = new Renderer();
  renderer.heading = function ({ tokens, depth }) {
    const text = this.parser.parseInline(tokens, this.parser.textRenderer);
    const taken = page.headings.map((heading) => heading.id);
    const id = anchorOf(text, taken);
    page.headings.push({ id, text, depth });
    page.title ||= text;
    return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>`;
  };
  renderer.link = function ({ href, tokens }) {
    const target = targetOf(href, file);
    const text = this.parser.parseInline(tokens);
    return target ? `<a href="${escape(target)}">${text}</a>` : text;
  };
  renderer.image = ({ href, text }) =>
    `<img src="image:${page.images.push(resolve(dirname(file), href)) - 1}" alt="${escape(text)}">`;
  // The manual's only HTML is the line break in a table cell, but it mentions XML elements.
  renderer.html = ({ text }) => {
    if (text === '<br>') return text;
    return text.startsWith('<!--') ? '' : escape(text);
  };
  // A line must not break between an option and its hyphen.
  renderer.codespan = ({ text }) =>
    `<code>${escape(text).replace(/(?<![^\s[|])--?\w+/g, '<span class="sk-option">$&</span>')}</code>`;
  // What scrolls must be reachable with the keyboard.
  renderer.code = ({ text }) => `<pre tabindex="0"><code>${escape(text)}</code></pre>`;
  renderer.table = function (table: Tokens.Table) {
    // A phone shows the cells below each other, each with the name of its column.
    const names = table.header.map(({ tokens }) =>
      this.parser.parseInline(tokens, this.parser.textRenderer),
    );
    let cell = 0;
    const html = Renderer.prototype.table
      .call(this, table)
      .replaceAll('<td', () => `<td data-label="${escape(names[cell++ % names.length] ?? '')}"`);
    return `<div class="sk-manual-table" tabindex="0">${html}</div>`;
  };
  page.html = new Marked().parse(markdown, { renderer, async: false });
  return page;
}

/** Makes a Markdown file a module whose default export is a ManualText of src/manual/pages.ts. */
export function markdown(): Plugin {
  return {
    name: 'safekit-markdown',
    transform(source, file) {
      if (!file.endsWith('.md')) return undefined;
      const { images, ...page } = convert(source, file);
      const imports = images.map(
        (image, index) => `import i${index} from ${JSON.stringify(image)};`,
      );
      const urls = images.map((_, index) => `i${index}`).join();
      const code = `${imports.join('')}export default { ...${JSON.stringify(page)}, images: [${urls}] };`;
      return { code, map: null, moduleType: 'js' };
    },
  };
}
