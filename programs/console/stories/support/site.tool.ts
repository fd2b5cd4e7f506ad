// Checks the documentation site that `make site` has built: make test-site.
import { test as base, expect, type Page } from '@playwright/test';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { convert } from '../../build/markdown';
import { root } from './control';

const REPOSITORY = join(root, '../..');
const SITE = join(REPOSITORY, 'target/site');
const PHONE = { width: 390, height: 844 };

function read(path: string): string {
  return fs.readFileSync(join(REPOSITORY, path), 'utf8');
}

function filesIn(directory: string, extension: string): string[] {
  const files = fs.readdirSync(directory, { recursive: true, encoding: 'utf8' });
  return files.filter((file) => file.endsWith(extension));
}

const test = base.extend<{ from: string; sources: string }>({
  from: ['a web server', { option: true }],
  baseURL: async ({ from }, use) => {
    if (from === 'a disk') return use(`${pathToFileURL(SITE).href}/`);
    // Serving the parent directory puts the site below a path.
    const server = spawn('mkdocs/bin/python', '-u -m http.server -b 127.0.0.1 0'.split(' '), {
      cwd: join(SITE, '..'),
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const port = /port (\d+)/.exec(String(await once(server.stdout, 'data')))?.[1];
    await use(`http://127.0.0.1:${port}/site/`);
    server.kill();
  },
  // Every test fails on a request outside the site, a missing file or an error in a script.
  page: async ({ page, context, baseURL }, use) => {
    const faults: string[] = [];
    context.on('request', (request) => {
      if (!request.url().startsWith(String(baseURL))) faults.push(`requested ${request.url()}`);
    });
    page.on('pageerror', (error) => faults.push(`${page.url()}: ${error.message}`));
    page.on('console', (line) => {
      if (line.type() === 'error') faults.push(`${line.location().url}: ${line.text()}`);
    });
    await use(page);
    expect(faults).toEqual([]);
  },
  // A copy of the source tree that a test can damage.
  // eslint-disable-next-line no-empty-pattern -- Playwright requires the pattern.
  sources: async ({}, use) => {
    const copy = fs.mkdtempSync(join(tmpdir(), 'safekit-site-'));
    const command = 'tar -c --exclude=target --exclude=node_modules * | tar -xC "$0"';
    execFileSync('sh', ['-c', command, copy], { cwd: REPOSITORY });
    fs.mkdirSync(join(copy, 'target'));
    fs.symlinkSync(join(REPOSITORY, 'target/mkdocs'), join(copy, 'target/mkdocs'));
    await use(copy);
    fs.rmSync(copy, { recursive: true });
  },
});

/** Returns the links of the best result: the page, and then its sections. */
async function search(page: Page, words: string) {
  const input = page.getByRole('textbox', { name: 'Search' });
  await input.click();
  await expect(page.getByText('Type to start searching')).toBeAttached();
  await input.fill(words);
  await input.press('End'); // The theme searches when a key is released.
  return page.locator('.md-search-result__item').first().getByRole('link');
}

for (const from of ['a web server', 'a disk']) {
  test.describe(`from ${from}`, () => {
    test.use({ from });

    test('"split brain" finds its page first', async ({ page }) => {
      await page.goto('index.html');
      await (await search(page, 'split brain')).first().click();
      await expect(page.locator('.md-content h1')).toContainText('Preventing split brain');
    });

    test('a problem code finds its section first, on a phone', async ({ page }) => {
      await page.setViewportSize(PHONE);
      await page.goto('docs/manual/images.html');
      await page.locator('.md-header__button[for=__search]').click();
      await (await search(page, 'IMAGE_NEARLY_FULL')).nth(1).click();
      await expect(page).toHaveURL(/docs\/manual\/problems.html#image_nearly_full$/);
      await expect(page.locator('#image_nearly_full')).toBeInViewport();
    });

    test('the diagram of the state machine is drawn', async ({ page }) => {
      // The theme draws into a closed shadow root, which locators cannot enter.
      await page.addInitScript(() => {
        const attach = Element.prototype.attachShadow;
        Element.prototype.attachShadow = function () {
          return attach.call(this, { mode: 'open' });
        };
      });
      await page.goto('docs/design/state-machine.html');
      await expect(page.locator('.mermaid svg').getByText('TAKING_OVER')).toBeVisible();
    });

    test('the API reference has all operations, with their results', async ({ page }) => {
      await page.goto('docs/manual/rest-api.html');
      await page.locator('.md-content a[href$="/api.html"]').first().click();
      const count = read('docs/openapi.yaml').split('operationId:').length - 1;
      await expect(page.locator('.opblock')).toHaveCount(count);
      await page.locator('.opblock-get [data-path="/status"]').click();
      await expect(page.locator('.opblock.is-open .example').first()).toContainText('"modules"');
      await expect(page.locator('.errors-wrapper')).toHaveCount(0);
    });
  });
}

test("the navigation follows the manual's table of contents", async ({ page }) => {
  await page.goto('index.html');
  await page.locator('.md-tabs').getByText('Manual').click();
  const sidebar = page.locator('.md-sidebar--primary .md-nav__link:visible');
  for (const entry of [/How-to guides/, /Recover/, /Troubleshooting/]) {
    await sidebar.filter({ hasText: entry }).click();
  }
  await expect(page).toHaveURL(/manual\/troubleshooting.html$/);
});

test('links lead to directories and source files', async ({ page }) => {
  await page.goto('ARCHITECTURE.html');
  await page.locator('.md-content').getByRole('link', { name: 'Protocols' }).click();
  await expect(page.locator('.md-content')).toContainText('The replication stream');
  await page.goto('docs/testing.html');
  const link = page.locator('a[href*="hosts.sh"]').first();
  const response = await page.request.get(await link.evaluate((a: HTMLAnchorElement) => a.href));
  expect(response.headers()['content-type']).toContain('text/plain');
  expect(await response.text()).toBe(read('tests/harness/hosts.sh'));
});

test('every page fits a phone and shows its pictures', async ({ page }) => {
  await page.setViewportSize(PHONE);
  // Indexing the whole site again for each page would take most of the time.
  const index = JSON.parse(read('target/site/search/search_index.json')) as object;
  await page.route('**/search_index.json', (route) =>
    route.fulfill({ json: { ...index, docs: [] } }),
  );
  const files = filesIn(SITE, '.html');
  expect(files.length).toBeGreaterThan(100);
  for (const file of files) {
    await page.goto(file);
    const found = await page.evaluate(() => ({
      tooWide: [...document.querySelectorAll('html, .md-content, .md-typeset table')]
        .filter((box) => box.scrollWidth > innerWidth)
        .map((box) => box.scrollWidth),
      broken: [...document.images].filter((image) => !image.naturalWidth).map(({ src }) => src),
    }));
    expect.soft(found, file).toEqual({ tooWide: [], broken: [] });
  }
});

/** Runs in the browser. Lists the elements with their parents, anchors and texts. */
function outline(html: string): string[] {
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  const article = body.querySelector('article') ?? body;
  for (const link of article.querySelectorAll('.headerlink')) link.remove();
  const tags = 'h1,h2,h3,h4,p,ul,ol,li,blockquote,pre,th,td,code,em,strong,del,s,br,img';
  return [...article.querySelectorAll(tags)].map((element) => {
    const parent = element.parentElement?.closest(tags)?.tagName ?? '';
    const text = element.textContent;
    const content = element.tagName === 'CODE' ? text.trimEnd() : text.replace(/\s/g, '');
    return `${parent} > ${element.tagName} #${element.id} ${content}`;
  });
}

test("every page has the structure that the console's renderer gives it", async ({ page }) => {
  const docs = filesIn(join(REPOSITORY, 'docs'), '.md').map((file) => `docs/${file}`);
  for (const file of ['README.md', 'ARCHITECTURE.md', 'CONTRIBUTING.md', ...docs]) {
    const built = read(`target/site/${file.replace('README', 'index').replace(/md$/, 'html')}`);
    const { html } = convert(read(file), join(REPOSITORY, file));
    const expected = await page.evaluate(outline, html);
    expect.soft(await page.evaluate(outline, built), file).toEqual(expected);
  }
});

function failedBuild(sources: string): string {
  const { status, stderr } = spawnSync('packaging/site', ['out'], { cwd: sources });
  expect(status).toBe(1);
  expect(fs.existsSync(join(sources, 'out'))).toBe(false);
  return String(stderr);
}

test('each kind of broken link fails the build', ({ sources }) => {
  const targets = ['no.md', 'states.md#no', '#no', '../../tests/no.sh', '../no', '/states.md'];
  const links = targets.map((target) => `[link](${target})`).join(' ');
  fs.appendFileSync(join(sources, 'docs/manual/drill.md'), `\n${links} ![picture](no.png)\n`);
  const output = failedBuild(sources);
  for (const target of [...targets, 'no.png']) {
    expect(output).toMatch(new RegExp(`WARNING.*docs/manual/drill.md.*'${target}'`));
  }
});

test("a page that the manual's table of contents omits fails the build", ({ sources }) => {
  fs.writeFileSync(join(sources, 'docs/manual/new.md'), '# New\n');
  expect(failedBuild(sources)).toContain('The navigation would lack docs/manual/new.md');
});
