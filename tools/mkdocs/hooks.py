"""MkDocs hooks that turn pages written for GitHub into a site, so that the pages need no markup of MkDocs."""

import html
import logging
import os
import re
from collections import Counter
from functools import partial
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit
from xml.etree.ElementTree import Element, SubElement

from markdown import Extension, Markdown
from markdown.treeprocessors import Treeprocessor
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files, InclusionLevel
from mkdocs.structure.pages import Page
from mkdocs.utils import get_relative_url

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
INDEX = "README.md"
JAVADOC = os.environ.get("SITE_JAVADOC")
REVISION = os.environ.get("SITE_REVISION") or "main"

# Most searches come from users, so the contributors' pages rank below theirs.
CONTRIBUTING_BOOST = 0.2

# In a table, a name with more characters may break after its dots, so that it leaves room for the other columns.
LONG_NAME = 30

# The `nav` of MkDocs: pages, and titles with a page or with further entries.
type Navigation = list[str | dict[str, str | Navigation]]

# A warning of this logger fails a strict build.
log = logging.getLogger("mkdocs.hooks")


def on_config(config: MkDocsConfig) -> MkDocsConfig:
    config.nav = navigation()
    return config


def on_files(files: Files, config: MkDocsConfig) -> Files:
    if JAVADOC:
        for path in sorted(Path(JAVADOC).rglob("*")):
            # The JDK adds licences in Markdown, which must not become pages.
            if path.is_file():
                uri = re.sub(r"\.md$", ".txt", f"javadoc/{path.relative_to(JAVADOC).as_posix()}")
                files.append(File.generated(config, uri, abs_src_path=str(path)))
    return files


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    if page.file.src_uri == INDEX:
        page.meta["search"] = {"exclude": True}
    elif page.file.src_uri.startswith("contributing/"):
        page.meta["search"] = {"boost": CONTRIBUTING_BOOST}
    config.mdx_configs["toc"]["slugify"] = partial(github_anchor, Counter())
    others = [each for each in config.markdown_extensions if not isinstance(each, GitHubPage)]
    config.markdown_extensions = [*others, GitHubPage(page, config, files)]
    # GitHub ignores what follows a block's language, as in "sh terminal=cluster". MkDocs would not see a block.
    return re.sub(r"(?m)^( *```\w+) .*$", r"\1", markdown)


def navigation() -> Navigation:
    """Returns a tab for each part of the index, which has the pages of the part's own path, and then its sections."""
    tabs: Navigation = [{"Overview": INDEX}]
    listed: set[str] = set()
    for part in (DOCS / INDEX).read_text(encoding="utf-8").split("\n## ")[1:]:
        path, *sections = part.split("\n### ")
        title, entries = read_section(path, listed)
        for section in sections:
            heading, pages = read_section(section, listed)
            entries.append({heading: pages})
        tabs.append({title: entries})
    if JAVADOC:
        tabs.append({"Javadoc": "javadoc/index.html"})
    return tabs


def read_section(section: str, listed: set[str]) -> tuple[str, Navigation]:
    """Returns the heading of a section, and the pages that it is the first to link. Adds these pages to `listed`."""
    heading, _, text = section.partition("\n")
    linked = dict.fromkeys(re.findall(r"\]\((\w[\w./-]*\.md)\)", text))
    pages: Navigation = [page for page in linked if page not in listed]
    listed.update(linked)
    return heading, pages


def github_anchor(used: Counter[str], heading: str, separator: str) -> str:
    """Returns the anchor that GitHub gives a heading. `used` counts the anchors of the page so far."""
    anchor = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", separator)
    repeats = used[anchor]
    used[anchor] += 1
    return f"{anchor}-{repeats}" if repeats else anchor


class GitHubPage(Extension):
    """The Markdown extension for one page."""

    def __init__(self, page: Page, config: MkDocsConfig, files: Files) -> None:
        super().__init__()
        self.links = RepositoryLinks(page, config, files)

    def extendMarkdown(self, md: Markdown) -> None:
        # After the headings have anchors (priority 5), and before MkDocs checks the links (0).
        md.treeprocessors.register(self.links, "repository_links", 2)
        md.treeprocessors.register(Tables(), "github_tables", 2)


class Tables(Treeprocessor):
    """Unescapes pipes in code as GitHub does, lets long names break, and labels the cells of wide tables for manual.css."""

    def run(self, root: Element) -> None:
        for table in root.iter("table"):
            for code in table.iter("code"):
                code.text = (code.text or "").replace("\\|", "|")
                if len(code.text) > LONG_NAME:
                    code.text, *rest = re.split(r"(?<=[a-z]\.)(?=[a-z])", code.text)
                    for part in rest:
                        SubElement(code, "wbr").tail = part
            headings = ["".join(cell.itertext()) for cell in table.iter("th")]
            if len(headings) > 2:
                table.set("data-wide", "")
                for row in table.iter("tr"):
                    for cell, heading in zip(row.iter("td"), headings):
                        cell.set("data-heading", heading)


class RepositoryLinks(Treeprocessor):
    """Points links to files outside the manual at GitHub, or at copies if the repository has no URL."""

    def __init__(self, page: Page, config: MkDocsConfig, files: Files) -> None:
        super().__init__()
        self.source = page.file.src_uri
        self.config = config
        self.files = files

    def run(self, root: Element) -> None:
        for link in root.iter("a"):
            url = urlsplit(link.get("href", ""))
            if url.scheme or url.netloc or not url.path:
                continue
            target = ((DOCS / self.source).parent / unquote(url.path)).resolve()
            if not target.exists() or not target.is_relative_to(ROOT):
                log.warning("%s links to %s, which is not in the repository", self.source, url.path)
            elif not self.is_in_manual(target):
                link.set("href", self.on_github(target, url.fragment) if self.config.repo_url else self.copy(target))

    def is_in_manual(self, target: Path) -> bool:
        file = self.files.get_file_from_path(os.path.relpath(target, DOCS))
        return file is not None and file.inclusion.is_included()

    def on_github(self, target: Path, fragment: str) -> str:
        view = "tree" if target.is_dir() else "blob"
        url = f"{self.config.repo_url.rstrip('/')}/{view}/{REVISION}/{quote(target.relative_to(ROOT).as_posix())}"
        return f"{url}#{fragment}" if fragment else url

    def copy(self, target: Path) -> str:
        """Adds the text of a file, or the names in a folder, to the site, and returns the link to it."""
        name = target.relative_to(ROOT).as_posix()
        uri = f"repository/{name.lstrip('.')}.html"  # web servers hide .github
        if self.files.get_file_from_path(uri) is None:
            if target.is_dir():
                text = "\n".join(sorted(each.name for each in target.iterdir() if each.name != "target"))
            else:
                text = target.read_text(encoding="utf-8", errors="replace")
            content = (
                '<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
                f'<title>{html.escape(name)}</title><pre style="white-space: pre-wrap; overflow-wrap: anywhere">'
                f"<b>{html.escape(name)}</b>\n\n{html.escape(text)}</pre>"
            )
            self.files.append(File.generated(self.config, uri, content=content, inclusion=InclusionLevel.INCLUDED))
        return quote(get_relative_url(uri, self.source))
