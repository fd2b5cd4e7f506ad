import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { addElement, removeAttribute, removeElement, setAttribute } from './edit';
import { attributeOf, commentAbove, descendantsOf, find, lineAt, placeAt, readXml } from './read';

function first(text: string, ...names: string[]) {
  const [found] = find(readXml(text).top, ...names);
  if (!found) throw new Error(`There is no ${names.join('/')} in ${text}`);
  return found;
}

describe('reading', () => {
  test('finds a macro before <safe>, and nothing in comments or CDATA', () => {
    const text = `\uFEFF<?xml version="1.0"?><!DOCTYPE safe><macro name="A"/>
      <safe><!-- <a/> --><b><![CDATA[ x < y && <c/> ]]></b></safe>`;
    const { top, errorAt } = readXml(text);
    expect(errorAt).toBeUndefined();
    expect(descendantsOf(top).map(({ name }) => name)).toEqual(['macro', 'safe', 'b']);
  });

  test('reads values and no-break spaces as the product does', () => {
    const text = `<a\u00a0v = '&lt;&amp;lt;&#65;&#x42;"\r\n\t'/>`;
    expect(readXml(text).errorAt).toBeUndefined();
    expect(attributeOf(first(text, 'a'), 'v')).toBe('<&lt;AB"  ');
  });

  test.each([
    '<b>\n</a>',
    '<b v=1/></a>',
    '<b v="1/></a>',
    '<b v="<"/></a>',
    '<b v="x & y"/></a>',
    '<b v="&constructor;"/></a>',
    '<b v="&#9999999;"/></a>',
    '<b/>',
    '<!-- open </a>',
  ])('reports the syntax error in %j', (rest) => {
    const text = '<a>\n' + rest;
    expect(lineAt(text, readXml(text).errorAt ?? 0)).toBeGreaterThan(1);
  });

  test('finds the place of a finding', () => {
    const text = '<a x="1">\r\n\t<b y="2" z="3"/>\r\n</a>';
    const at = (line: number, column: number) => {
      const { element, attribute } = placeAt(text, readXml(text).top, { line, column });
      return `${element.name} ${attribute ?? ''}`.trim();
    };
    const places = [at(1, 1), at(1, 4), at(2, 2), at(2, 5), at(2, 14), at(0, 0), at(9, 1)];
    expect(places).toEqual(['a', 'a x', 'b', 'b y', 'b z', '', '']);
  });

  test('takes only a comment on its own lines for that of an element', () => {
    const text = '<a>\n <!-- One\n  two. -->\n <b/> <!-- of b -->\n <c/>\n <d/>\n</a>';
    const comments = first(text, 'a').children.map((each) => commentAbove(text, each));
    expect(comments).toEqual(['One two.', undefined, undefined]);
  });
});

describe('editing', () => {
  test.each([
    '<?xml-model href="/opt/safekit/schema/userconfig.xsd"?>\n<safe>',
    '<safe xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="a">',
  ])('keeps the schema reference %j', (start) => {
    const text = `<!DOCTYPE safe>\n${start}<service boot="on"/></safe>`;
    expect(readXml(text).errorAt).toBeUndefined();
    const changed = setAttribute(text, first(text, 'safe', 'service'), 'boot', 'off');
    expect(changed).toBe(text.replace('"on"', '"off"'));
  });

  test.each([`"`, `'`])('escapes a value between %s', (quote) => {
    const text = `<a v=${quote}1${quote}/>`;
    const value = `<"it's"> &amp; $& \t\r\né😀`;
    for (const name of ['v', 'added']) {
      const changed = setAttribute(text, first(text, 'a'), name, value);
      expect(readXml(changed).errorAt).toBeUndefined();
      expect(attributeOf(first(changed, 'a'), name)).toBe(value);
      expect(changed).toContain(`${name}=${quote}`);
    }
  });

  test('chains edits with the elements of one reading', () => {
    const text = '<a><b x="1"\n   y="2"/><c/></a>';
    const shorter = removeAttribute(text, first(text, 'a', 'b'), 'y');
    const changed = setAttribute(shorter, first(text, 'a', 'c'), 'z', '3');
    expect(changed).toBe('<a><b x="1"/><c z="3"/></a>');
    expect(() => removeElement('<a/>', first(text, 'a', 'c'))).toThrow('no longer has <c>');
  });

  test.each([
    ['<a>\n\t<p />\n</a>', '<a>\n\t<p>\n\t\t<n/>\n\t</p>\n</a>'],
    ['<a>\r\n <p></p>\r\n</a>', '<a>\r\n <p>\r\n  <n/>\r\n </p>\r\n</a>'],
    ['<a>\n <p>\n  <!-- c -->\n </p>\n</a>', '<a>\n <p>\n  <!-- c -->\n  <n/>\n </p>\n</a>'],
    ['<a><p>\n <n/> <!-- c -->\n <z/></p></a>', '<a><p>\n <n/> <!-- c -->\n <n/>\n <z/></p></a>'],
    ['<a><p><z/></p></a>', '<a><p><z/><n/></p></a>'],
  ])('adds an element in the layout of %j', (text, expected) => {
    expect(addElement(text, first(text, 'a', 'p'), { name: 'n' })).toBe(expected);
  });

  test('keeps a comment beside an element that it removes', () => {
    const text = '<a>\n <b/> <!-- c -->\n</a>';
    expect(removeElement(text, first(text, 'a', 'b'))).toBe('<a>\n  <!-- c -->\n</a>');
  });
});

const TEMPLATES = new URL('../../../../templates/', import.meta.url);
const files = readdirSync(TEMPLATES, { recursive: true, encoding: 'utf8' });

test.each(files.filter((file) => file.endsWith('.xml')))('undone edits restore %s', (file) => {
  const unix = readFileSync(new URL(file, TEMPLATES), 'utf8');
  const windows = '\uFEFF' + unix.replaceAll('\n', '\r\n');
  for (const text of [unix, windows]) {
    const { top, errorAt } = readXml(text);
    expect(errorAt).toBeUndefined();
    for (const element of descendantsOf(top)) {
      const marked = setAttribute(text, element, 'mark', '&');
      expect(marked.replace(' mark="&amp;"', '')).toBe(text);
      expect(removeAttribute(marked, element, 'mark')).toBe(text);
      for (const { name, value } of element.attributes) {
        expect(setAttribute(setAttribute(text, element, name, '"'), element, name, value)).toBe(
          text,
        );
      }
      if (element.children.length === 0) continue;
      const longer = addElement(text, element, { name: 'mark', children: [{ name: 'inner' }] });
      const added = descendantsOf(readXml(longer).top).filter(({ name }) => name === 'mark');
      expect(added.map(({ parent }) => parent?.path)).toEqual([element.path]);
      expect(added.reduce(removeElement, longer)).toBe(text);
    }
  }
});
