"""MkDocs hook for links that work on GitHub but do not lead to a page.

A link to something that does not exist is left as it is, so that MkDocs fails the build.
"""

import os
from urllib.parse import unquote, urlsplit
from xml.etree.ElementTree import Element

from markdown import Extension, Markdown
from markdown.treeprocessors import Treeprocessor
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from pages import API_PAGE, OPENAPI, ROOT


class Links(Treeprocessor):
    def __init__(self, page: str, files: Files, config: MkDocsConfig) -> None:
        super().__init__()
        self.page = page
        self.files = files
        self.config = config

    def run(self, root: Element) -> None:
        directory = (ROOT / self.page).parent
        for link in root.iter("a"):
            url = urlsplit(link.attrib["href"])
            path = (directory / unquote(url.path)).resolve()
            if url.scheme or not url.path or not path.is_relative_to(ROOT) or not path.exists():
                continue
            source = str(path.relative_to(ROOT))
            if target := self.target_of(source):
                relative = os.path.relpath(ROOT / target, directory)
                link.set("href", url._replace(path=relative).geturl())
            else:
                link.tag = "abbr"
                link.attrib = {"title": f"{source} in the source tree"}

    def target_of(self, source: str) -> str | None:
        """Returns the site's file for a path of the source tree; None for a directory of code."""
        if source == OPENAPI and self.page != API_PAGE:
            return API_PAGE
        # With this extension, browsers show a source file instead of downloading it.
        copy = f"source/{source}.txt"
        for target in (source, f"{source}/README.md", copy):
            if target in self.files.src_uris:
                return target
        if (ROOT / source).is_dir():
            return None
        file = File(copy, None, self.config.site_dir, use_directory_urls=False)
        file.content_bytes = (ROOT / source).read_bytes()
        self.files.append(file)
        return copy


class LinksExtension(Extension):
    current: Links

    def extendMarkdown(self, md: Markdown) -> None:
        # MkDocs checks the links afterwards, at priority 0.
        md.treeprocessors.register(self.current, "source_links", 10)


EXTENSION = LinksExtension()


def on_config(config: MkDocsConfig) -> None:
    config["markdown_extensions"].append(EXTENSION)


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> None:
    EXTENSION.current = Links(page.file.src_uri, files, config)
