"""MkDocs hook that derives the navigation from the manual's table of contents and the files."""

import posixpath
import re
from typing import Union

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import Files

from pages import API_PAGE, CONSOLE, MANUAL, ROOT, SECTIONS

CONTENTS = f"{MANUAL}/README.md"
PERFORMANCE = "docs/performance.md"

Entries = list[Union[str, dict[str, Union[str, "Entries"]]]]


def on_files(files: Files, config: MkDocsConfig) -> None:
    manual: set[str] = set()
    project: Entries = []
    sections: dict[str, Entries] = {name: [f"{name}/README.md"] for name in SECTIONS}
    for file in files.documentation_pages():
        directory = posixpath.dirname(file.src_uri)
        if directory == MANUAL:
            manual.add(file.src_uri)
        elif directory in sections:
            if file.name != "index":
                sections[directory].append(file.src_uri)
        elif file.src_uri == CONSOLE:
            # The theme makes a README the index of its section, so this one gets its own.
            project.append({"Developing the console": [CONSOLE]})
        elif file.src_uri not in ("README.md", API_PAGE, PERFORMANCE):
            project.append(file.src_uri)
    for directory, entries in sections.items():
        project.append({SECTIONS[directory]: entries})
    config.nav = [
        {"Home": "README.md"},
        {"Manual": manual_entries(manual)},
        API_PAGE,
        PERFORMANCE,
        {"Project": project},
    ]


def manual_entries(pages: set[str]) -> Entries:
    """Each heading becomes a section, with the pages that are first linked below it."""
    unlisted = pages - {CONTENTS}
    open_sections: list[Entries] = [[CONTENTS]]
    for line in (ROOT / CONTENTS).read_text("utf-8").splitlines():
        if heading := re.fullmatch(r"#(#+) (.+)", line):
            depth = len(heading[1])
            del open_sections[depth:]
            section: Entries = []
            open_sections[-1].append({heading[2]: section})
            open_sections.append(section)
        elif len(open_sections) > 1:
            for title, name in re.findall(r"\[([^]]+)]\(([^)]+)\)", line):
                if (page := f"{MANUAL}/{name}") in unlisted:
                    unlisted.remove(page)
                    open_sections[-1].append({title: page})
    if unlisted:
        raise PluginError(
            f"The navigation would lack {', '.join(sorted(unlisted))}."
            f" Add a link to one of the sections of {CONTENTS}."
        )
    return open_sections[0]
