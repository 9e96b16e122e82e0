"""Writes the sources of the mdBook: the repository's pages, the files that they link to, and the navigation.

Usage, in the repository's root: book.py DIRECTORY REPORTS_PAGE
"""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

INDEX = "docs/README.md"
IMAGES = (".png", ".svg", ".jpg", ".gif")
# Code blocks and code spans match too, so that text in them is not taken for a link.
CODE_OR_LINK = re.compile(r"(?P<ticks>`+).*?(?P=ticks)|\]\((?P<path>[^):#]+)(?P<fragment>#[^)]*)?\)", re.DOTALL)

BOOK = Path(sys.argv[1])
LISTING = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], text=True)
FILES = sorted(file for file in LISTING.split("\0") if os.path.isfile(file))
DIRECTORIES = {str(parent) for file in FILES for parent in Path(file).parents}
PAGES = [file for file in FILES if file.endswith(".md")]


def read(file):
    return Path(file).read_text(encoding="utf-8")


def write(file, text):
    (BOOK / file).parent.mkdir(parents=True, exist_ok=True)
    (BOOK / file).write_text(text, encoding="utf-8")


def links(page, text):
    """Returns the targets of the relative links in a part of a page, as paths from the repository's root."""
    return [target(page, match) for match in CODE_OR_LINK.finditer(text) if match["path"]]


def target(page, link):
    path = os.path.normpath(os.path.join(os.path.dirname(page), link["path"]))
    if path not in FILES and path not in DIRECTORIES:
        sys.exit(f"error: {page} links to {link['path']}, which is not in the repository; correct the link")
    return f"{path}/README.md" if f"{path}/README.md" in PAGES else path


def location(path):
    """Returns the path in the book. GitHub Pages omits hidden directories, so a leading dot is removed."""
    visible = re.sub(r"(^|/)\.", r"\1", path)
    if path in PAGES or path.endswith(IMAGES):
        return visible.replace("README.md", "index.md")
    return f"source/{visible}.md"


def with_book_links(page):
    def replace(match):
        if not match["path"]:
            return match[0]
        path = os.path.relpath(BOOK / location(target(page, match)), (BOOK / location(page)).parent)
        return f"]({path}{match['fragment'] or ''})"

    return CODE_OR_LINK.sub(replace, read(page))


def source_page(path):
    """Returns a page that shows a file, or all files of a directory."""
    if path in FILES:
        return source_section("#", Path(path))
    sections = [source_section("##", Path(file)) for file in FILES if file.startswith(path + "/")]
    return f"# {path}\n\n" + "\n".join(sections)


def source_section(level, file):
    return f"{level} `{file.name}`\n\n`{file}`\n\n``````{file.suffix[1:] or 'text'}\n{read(file).rstrip()}\n``````\n"


def chapter(page):
    title = re.search(r"^# (.+)", read(page), re.MULTILINE)
    if not title:
        sys.exit(f"error: {page} has no title; start it with a line '# Title'")
    return f"- [{title[1]}]({location(page)})"


def navigation(sources):
    """Returns SUMMARY.md. Each page is under the heading of the index that links to it first, or else under "Project"."""
    introduction, *sections = re.split(r"^## ", read(INDEX), flags=re.MULTILINE)
    chinese = [page for page in links(INDEX, read(INDEX)) + PAGES if page.startswith("docs/zh/")]
    unlisted = set(PAGES)

    def take(pages):
        found = [page for page in dict.fromkeys(pages) if page in unlisted]
        unlisted.difference_update(found)
        return [chapter(page) for page in found]

    translations = take(chinese)
    lines = take(["README.md", INDEX, *links(INDEX, introduction), "examples/README.md"])
    lines += ["- [Live reports](reports.md)", "- [Javadoc](api/index.md)"]
    for section in sections:
        pages = [page for page in links(INDEX, section) if page.startswith("docs/")]
        lines += [f"\n# {section.splitlines()[0]}\n", *take(pages)]
    lines += ["\n# 中文\n", *translations, "\n# Project\n", *take(PAGES), "- [Source files](source/index.md)"]
    lines += [f"  - [`{os.path.basename(path)}`]({location(path)})" for path in sources]
    return "# Summary\n\n" + "\n".join(lines) + "\n"


def main():
    linked = sorted({path for page in PAGES for path in links(page, read(page))} - set(PAGES))
    sources = [path for path in linked if not path.endswith(IMAGES)]
    for page in PAGES:
        write(location(page), with_book_links(page))
    for path in sources:
        write(location(path), source_page(path))
    for image in set(linked) - set(sources):
        (BOOK / location(image)).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(image, BOOK / location(image))
    items = "".join(f"- [`{path}`](../{location(path)})\n" for path in sources)
    write("source/index.md", f"# Source files\n\nThe pages link to these files and directories.\n\n{items}")
    write("reports.md", read(sys.argv[2]))
    write("api/index.md", "# Javadoc\n\nThe public Java API.\n")
    write("SUMMARY.md", navigation(sources))


main()
