import { expect, test } from 'vitest';
import { pages } from './pages';

const sources = import.meta.glob<string>(['../**/*.{ts,tsx}', '!../**/*.test.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Such as help="cluster", help: 'userconfig#rfs', <HelpLink page="states" /> and "/manual/states". */
const HELP = /(?:\bhelp(?:=|: )|<HelpLink page=)["']([\w#-]+)["']|["']\/manual\/([\w#-]+)["']/g;

/** A page that chooses among several has them in a table named HELP. */
function inHelpTable(source: string): string[] {
  const table = /const HELP\b[^=]*= \{([^}]*)\}/.exec(source)?.[1] ?? '';
  return [...table.matchAll(/: '([^']*)'/g)].map((match) => match[1] ?? '');
}

async function broken(links: string[]): Promise<string[]> {
  const found = await Promise.all(
    links.map(async (link) => {
      const [name, anchor] = link.split('#');
      const page = await pages.get(name || 'README')?.();
      return page && (!anchor || page.headings.some(({ id }) => id === anchor));
    }),
  );
  return links.filter((_, index) => !found[index]);
}

test('each Help link leads to a page and a heading of the manual', async () => {
  const links = Object.values(sources).flatMap((source) =>
    [...source.matchAll(HELP)]
      .map((match) => match[1] ?? match[2] ?? '')
      .concat(inHelpTable(source)),
  );
  expect(links).toContain('web-users');
  expect(await broken(links)).toEqual([]);
});

test('so does each link within the manual', async () => {
  const texts = await Promise.all([...pages.values()].map((load) => load()));
  const links = texts.flatMap(({ html }) =>
    [...html.matchAll(/href="manual:\/?([^"]*)"/g)].map((match) => match[1] ?? ''),
  );
  expect(links).toContain('web-service#settings');
  expect(await broken(links)).toEqual([]);
});
