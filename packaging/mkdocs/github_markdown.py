"""MkDocs hook that parses pages as GitHub and the console do.

Python-Markdown is not CommonMark: it breaks code blocks in numbered lists, for example. So
markdown-it builds the document tree, and MkDocs continues with the table of contents and the links.
"""

import re
from collections.abc import Iterable
from html import escape
from typing import Any
from xml.etree.ElementTree import Element, ElementTree, fromstring

from markdown import Extension, Markdown
from markdown.blockparser import BlockParser
from markdown_it import MarkdownIt
from markdown_it.token import Token
from mkdocs.config.defaults import MkDocsConfig
from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexers import get_lexer_by_name


def render_html(_renderer: object, tokens: list[Token], index: int, *_: object) -> str:
    """The pages' only HTML is comments and line breaks, but they mention XML elements."""
    text = re.sub(r"<!--.*?-->", "", tokens[index].content, flags=re.DOTALL)
    return "<br/>" if text == "<br>" else escape(text)


def render_code(_renderer: object, tokens: list[Token], index: int, *_: object) -> str:
    language, code = tokens[index].info.strip(), tokens[index].content
    if language == "mermaid":
        return f'<pre class="mermaid"><code>{escape(code)}</code></pre>'
    spans = highlight(code, get_lexer_by_name(language or "text"), HtmlFormatter(nowrap=True))
    return f'<div class="highlight"><pre><code>{spans}</code></pre></div>'


def render_inline_code(_renderer: object, tokens: list[Token], index: int, *_: object) -> str:
    """A line must not break between an option and its hyphen."""
    code = escape(tokens[index].content)
    code = re.sub(r"(?<![^\s\[|])--?\w+", r'<span class="option">\g<0></span>', code)
    return f"<code>{code}</code>"


def add_anchors(root: Element) -> None:
    """Gives each heading the anchor that it has on GitHub."""
    taken: set[str] = set()
    for element in root.iter():
        if re.fullmatch("h[1-6]", element.tag):
            slug = re.sub(r"[^\w -]", "", "".join(element.itertext()).lower()).replace(" ", "-")
            anchor, count = slug, 0
            while anchor in taken:
                count += 1
                anchor = f"{slug}-{count}"
            taken.add(anchor)
            element.set("id", anchor)


def label_cells(root: Element) -> None:
    """A phone shows the cells of a row below each other, each with the name of its column."""
    for table in root.iter("table"):
        names = ["".join(header.itertext()) for header in table.iter("th")]
        for row in table.iterfind("tbody/tr"):
            for cell, name in zip(row, names):
                cell.set("data-label", name)


class Parser(BlockParser):
    def parseDocument(self, lines: Iterable[str]) -> Any:
        parser = MarkdownIt("commonmark").enable(["table", "strikethrough"])
        parser.add_render_rule("html_block", render_html)
        parser.add_render_rule("html_inline", render_html)
        parser.add_render_rule("fence", render_code)
        parser.add_render_rule("code_inline", render_inline_code)
        root = fromstring("<div>" + parser.render("\n".join(lines)) + "</div>")
        add_anchors(root)
        label_cells(root)
        # Python-Markdown's serializer would take a literal "&lt;" for an entity.
        for element in root.iter():
            element.text = (element.text or "").replace("&", "&amp;")
            element.tail = (element.tail or "").replace("&", "&amp;")
        return ElementTree(root)


class GitHubMarkdown(Extension):
    def extendMarkdown(self, md: Markdown) -> None:
        md.parser = Parser(md)
        for name in ("normalize_whitespace", "html_block", "fenced_code_block"):
            md.preprocessors.deregister(name)
        for name in ("inline", "prettify"):
            md.treeprocessors.deregister(name)


def on_config(config: MkDocsConfig) -> None:
    config["markdown_extensions"].append(GitHubMarkdown())
