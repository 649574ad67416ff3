"""A Markdown extension for MkDocs and Zensical: a fenced block with the language recraft is a live figure.

Put the lab into the docs: `npx ./recraft-lab.tgz copy docs/lab --figures`. For MkDocs, add `hooks: [docs/lab/recraft_mkdocs.py]` to
mkdocs.yml. Zensical has no hooks, so list `docs.lab.recraft_mkdocs` under `markdown_extensions`, `lab/recraft-lab.js` under
`extra_javascript`, and `docs/lab` under `watch`. If Node is installed, the build draws each figure as a film.

This is not a custom fence of SuperFences, which rejects options such as `step=1` and which many sites do not have.
"""

import atexit
import hashlib
import html
import json
import logging
import re
import shutil
import subprocess
import sys
from pathlib import Path
from textwrap import dedent
from typing import NamedTuple
from urllib.parse import urlsplit

from markdown import Extension

LAB = Path(__file__).parent
SCRIPT = "recraft-lab.js"
PIPE = "drawing/pipe.mjs"
# A copy for films cannot draw. It uses the installed package, and saves the results for builds that do not have it.
INSTALLED = ["node_modules/recraft-lab/page", "node_modules/recraft-lab/target/npm/page"]
SAVED = LAB / ".drawings"
# The folder of the films in the built site.
FILMS = "recraft-films"
# Indentation, quotation markers and list markers.
PREFIX = re.compile(r"(?:[ >]|[-*+] |\d+[.)] )*")
FENCE = re.compile(rf"(?P<prefix>{PREFIX.pattern})(?P<fence>```+|~~~+)(?P<info>.*)")
# The attribute lists of Python-Markdown: `{ .recraft #id .class step=1 }` and `recraft { step=1 }`.
BRACES = re.compile(r"(?P<language>\.?recraft\s+|)\{(?P<list>\s*[.#a-z].*)\}")
PLACEHOLDER = '<{tag} data-recraft-block="{index}"></{tag}>'
# Comments match too, so that the placeholders inside them are skipped. In a script, `<!--` does not start a comment.
PLACEHOLDER_IN_HTML = re.compile(r'<!--.*?-->|<script\b.*?</script>|(<p>)?<\w+ data-recraft-block="(?P<index>\d+)"></\w+>(?(1)</p>)', re.DOTALL)
PLACEHOLDER_IN_CODE = re.compile(r'&lt;\w+ data-recraft-block=(?:"|&quot;)(?P<index>\d+)(?:"|&quot;)&gt;&lt;/\w+&gt;')
# fence.js and crates/embed/figure/src/options.rs read the same options. The examples in crates/embed/figure/tests/options test all three.
ATTRIBUTES = ["scenario", "size", "controls", "theme", "layout", "start", "autoplay", "speed", "play", "at", "step", "title", "lang", "keys", "sandbox"]
FOR_PICTURES = ["animate", "from", "to"]
CONTROLS = ["title", "caption", "play", "step", "timeline", "speed", "clock", "tools", "none"]
NAMES = [*ATTRIBUTES, *FOR_PICTURES, "text"]
OPTION = re.compile(r"""([^\s,][^\s,=]*)(?:=(?:"([^"]*)"|'([^']*)'|([^\s,]*)))?""")
# A challenge, or else the line `solution` with the comments above it and the rest of the text, which must not be published.
# fence.js has the same pattern.
SOLUTION = re.compile(r"""(?ims)(^[^\n#"“„«「]*your\s+move[^\n]*\n(?:[^\w#]|#[^\n]*\n)*allow\b.*?^[^\w\n#]*end\b)|^(?:[^\w\n#]*#[^\n]*\n(?:[^\w\n#]*\n)*)*[^\w\n#]*solution\b.*""")

log = logging.getLogger("mkdocs.plugins.recraft")


# Reading blocks


class Block(NamedTuple):
    """A figure in Markdown. `start` and `end` are the indexes of the lines with its fences."""

    start: int
    end: int
    prefix: str
    source: str
    attributes: dict
    # The `#id` and each `.class` for the <div> around the figure.
    selectors: list


def continues_value(name, word):
    """Whether a word after a comma still belongs to the value of an option."""
    if name == "controls":
        return word in CONTROLS
    return name == "title" and word.split("=")[0] not in NAMES


def read_options(info):
    """The names and values in a text. Spaces and commas separate them."""
    options = []
    # Where the last value ends, if it has no quotation marks.
    end = None
    for match in OPTION.finditer(info):
        name, double, single, plain = match.groups()
        if end is not None and info[end : match.start()] == "," and continues_value(options[-1][0], match[0]):
            options[-1][1] += f",{match[0]}"
            end = match.end()
        else:
            options.append([name, double or single or plain or ""])
            end = None if plain is None else match.end()
    return options


def read_info(info):
    """The options after a fence, starting with the language, and the selectors in its attribute list."""
    braces = BRACES.fullmatch(info.strip())
    listed = read_options(braces["list"]) if braces else []
    if not braces or not (braces["language"] or ".recraft" in dict(listed)):
        return read_options(info), []
    options = [(name, value) for name, value in listed if name[0] not in ".#"]
    selectors = [name for name, _ in listed if name[0] in ".#" and name != ".recraft"]
    return [("recraft", ""), *options], selectors


def attributes_of(written, code):
    """The attributes of the figure for a block with these options, or None if it is another block."""
    (language, _), *pairs = written or [("", "")]
    options = dict(pairs)
    if language not in ["recraft", ".recraft"] or "text" in options:
        return None
    attributes = {"size": "small", **{name: value for name, value in pairs if name in ATTRIBUTES}}
    if unknown := [name for name in options if name not in NAMES]:
        attributes["data-unknown"] = " ".join(unknown)
    if code.strip() or "scenario" not in options:
        attributes["code"] = SOLUTION.sub(r"\1", dedent(code))
    return attributes


def enter_level(levels, level, make):
    """The item at this level of a stack. Deeper levels are dropped, and missing ones are made."""
    del levels[level + 1 :]
    while len(levels) <= level:
        levels.append(make())
    return levels[level]


def closing_lines(lines):
    """Maps the index of each line that can open a block or comment to the index of the line that would close it.

    A block cannot reach past its quotation, or past a fence with less indentation. Reading backward keeps the time linear.
    """
    ends = {}
    comment_end = None
    # The nearest closing fences, by depth of quotation, then by indentation, then by character and length.
    by_depth = []
    for index, line in reversed(list(enumerate(lines))):
        if "-->" in line:
            comment_end = index
        if line.startswith("<!--"):
            ends[index] = comment_end
        by_indentation = enter_level(by_depth, PREFIX.match(line)[0].count(">"), list)
        found = FENCE.fullmatch(line)
        # With a second fence of backticks in the line, it is inline code.
        if not found or ("`" in found["fence"] and found["fence"] in found["info"]):
            continue
        prefix, fence, info = found.groups()
        closing = enter_level(by_indentation, len(re.split("> ?", prefix)[-1]), dict)
        ends[index] = closing.get((fence[0], len(fence)))
        if not info.strip() and not prefix.strip(" >"):
            closing.update({(fence[0], length): index for length in range(3, len(fence) + 1)})
    return ends


def leaves_list_item(lines, start, end):
    """Whether a block that opens after a list marker would reach past its item."""
    prefix = PREFIX.match(lines[start])[0]
    if not prefix.strip(" >"):
        return False
    return any(lines[index][: len(prefix)].strip(" >") for index in range(start + 1, end))


def blocks_in(lines):
    """The figures in these lines. Those inside another fenced block or a comment do not count."""
    lines = [re.sub(r"^[ \t>]+", lambda prefix: prefix[0].expandtabs(4), line.rstrip("\r")) for line in lines]
    ends = closing_lines(lines)
    end = -1
    for start, line in enumerate(lines):
        if start <= end or ends.get(start) is None or leaves_list_item(lines, start, ends[start]):
            continue
        end = ends[start]
        if opening := FENCE.fullmatch(line):
            prefix, fence, info = opening.groups()
            rest = [re.sub(rf"^[ >]{{0,{len(prefix)}}}", "", line) for line in lines[start + 1 : end + 1]]
            options, selectors = read_info(info)
            if attributes := attributes_of(options, "".join(f"{line}\n" for line in rest[:-1])):
                yield Block(start, end, prefix, "\n".join([fence + info, *rest]), attributes, selectors)


def location(warning, block, file, name):
    """The page and line of a warning. Front matter and includes shift the lines, so this looks for the block in the file."""
    source = Path(file).read_text(encoding="utf-8-sig") if file and Path(file).is_file() else ""
    fence = next((found.start + 1 for found in blocks_in(source.split("\n")) if found.attributes == block.attributes), None)
    line = warning["line"]
    if fence is None:
        part = f"line {line}" if line > 0 else "options"
        return f"{name}, {part} of an included recraft block"
    if line == 0:
        return f"{name}:{fence}"
    return f"{name}:{fence + line}:{warning['column']}"


# Drawing


def plain_figure(attributes, problem=None):
    """A figure without a film."""
    written = "".join(f' {name}="{html.escape(value)}"' for name, value in attributes.items()).replace("\n", "&#10;")
    warnings = [{"line": 0, "column": 0, "text": problem}] if problem else []
    return {"html": f"<recraft-lab{written}></recraft-lab>", "files": {}, "warnings": warnings}


def draw(blocks, lang):
    """The figures for the attributes of these blocks, as drawing/drawer.mjs describes them."""
    site = {"address": FILMS, "lang": lang}
    if not (LAB / PIPE).is_file():
        return draw_with_package(blocks, site)
    if not shutil.which("node"):
        return [plain_figure(attributes) for attributes in blocks]
    return run_node(LAB / PIPE, blocks, site)


def draw_with_package(blocks, site):
    """Draw for a copy that was made with --films. Without the npm package, use the drawings of an earlier build."""
    # simulator.js writes this line.
    setting = (LAB / SCRIPT).read_text(encoding="utf-8").partition("\n")[0]
    site = {**site, "hasSimulator": not setting.endswith("= false;")}
    files = [SAVED / f"{hashlib.sha256(json.dumps([block, site]).encode()).hexdigest()[:16]}.json" for block in blocks]
    candidates = (folder / package / PIPE for folder in LAB.resolve().parents for package in INSTALLED)
    pipe = next(filter(Path.is_file, candidates), None)
    if not pipe or not shutil.which("node"):
        return [saved_figure(file, attributes) for file, attributes in zip(files, blocks)]
    figures = run_node(pipe, blocks, site)
    for file, figure in zip(files, figures):
        # A failure must not replace a good drawing.
        if figure["files"] or not figure["warnings"]:
            write_if_changed(file, json.dumps({name: figure[name] for name in ["html", "files", "warnings"]}))
    return figures


def saved_figure(file, attributes):
    try:
        return json.loads(file.read_bytes())
    except (OSError, ValueError):
        return plain_figure(attributes, "this block has no saved film. Run `npm install ./recraft-lab.tgz`, and build again")


def run_node(pipe, blocks, site):
    request = json.dumps({"blocks": blocks, **site})
    command = [shutil.which("node"), str(pipe)]
    drawn = subprocess.run(command, input=request, capture_output=True, encoding="utf-8", errors="replace", check=False)
    if drawn.returncode != 0:
        problem = f"the film cannot be drawn. Use Node 26 or later, and copy the lab again.\n{drawn.stderr.strip()}"
        return [plain_figure(attributes, problem) for attributes in blocks]
    return json.loads(drawn.stdout)


def write_if_changed(file, text):
    """Write a file unless it has this content. A server that watches the file would build the site again."""
    if file.is_file() and file.read_bytes() == text.encode():
        return
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(text.encode())


def path_to_root(page):
    return "../" * page.url.count("/")


def with_film_urls(text, root):
    """HTML in which the URLs of the films begin with the URL of the site's root."""
    return re.sub(rf'(<recraft-lab\b[^<]*? film="?)({FILMS}/[0-9a-f]+\.svg)', rf"\g<1>{root}\g<2>", text)


# The extension


class BlockPreprocessor:
    """Replaces each block with a placeholder, so that Markdown decides where it belongs but does not change it."""

    def __init__(self):
        self.blocks = []

    def run(self, lines):
        result = []
        copied = 0
        for block in blocks_in(lines):
            # Markdown ignores a <div> that does not start a line, so its end tag would close a surrounding <div markdown>.
            tag = "div" if re.fullmatch(" {0,3}", block.prefix) else "span"
            result += [*lines[copied : block.start], block.prefix + PLACEHOLDER.format(tag=tag, index=len(self.blocks))]
            copied = block.end + 1
            self.blocks.append(block)
        return result + lines[copied:]


def wrap(element, block):
    """The element in a <div> with the ID and classes of its block."""
    written = ""
    for sign, name in [("#", "id"), (".", "class")]:
        if value := " ".join(selector[1:] for selector in block.selectors if selector[0] == sign):
            written += f' {name}="{html.escape(value)}"'
    return f"<div{written}>{element}</div>"


class FigurePostprocessor:
    """Replaces the placeholders with figures. `render` turns a list of blocks into a list of elements."""

    def __init__(self, blocks, render):
        self.blocks = blocks
        self.render = render

    def run(self, text):
        if not self.blocks:
            return text
        # Markdown has found these blocks to be part of indented code.
        text = PLACEHOLDER_IN_CODE.sub(lambda found: html.escape(self.blocks[int(found["index"])].source), text)
        shown = [self.blocks[int(found["index"])] for found in PLACEHOLDER_IN_HTML.finditer(text) if found["index"]]
        if not shown:
            return text
        elements = map(wrap, self.render(shown), shown)
        return PLACEHOLDER_IN_HTML.sub(lambda found: next(elements) if found["index"] else found[0], text)


class FigureExtension(Extension):
    """What both generators share. A subclass provides `render`."""

    def extendMarkdown(self, md):
        finder = BlockPreprocessor()
        # After Snippets (32) has included its files, and before SuperFences (31.05 and 25) takes the blocks for code.
        md.preprocessors.register(finder, "recraft", 31.5)
        # After raw HTML (30) is back in the page.
        md.postprocessors.register(FigurePostprocessor(finder.blocks, lambda blocks: self.render(blocks, md)), "recraft", 15)


def publish(figures, folder):
    """Write the films into the site in this folder."""
    for figure in figures:
        for name, svg in figure["files"].items():
            write_if_changed(Path(folder, FILMS, name), svg)


def warnings_of(blocks, figures, file, name):
    return [
        f"recraft-lab: {location(warning, block, file, name)}: {warning['text']}"
        for block, figure in zip(blocks, figures)
        for warning in figure["warnings"]
    ]


# MkDocs


class MkDocsExtension(FigureExtension):
    site = None
    # None while a plugin renders a page for the second time, as a blog does for its excerpts.
    page = None

    def render(self, blocks, _md):
        # Material has `language`, and other themes have `locale`.
        lang = str(self.site.theme.get("language") or self.site.theme.get("locale"))
        figures = draw([block.attributes for block in blocks], lang)
        publish(figures, self.site.site_dir)
        if self.page:
            for warning in warnings_of(blocks, figures, self.page.file.abs_src_path, self.page.file.src_uri):
                log.warning(warning)
        return [figure["html"] for figure in figures]


mkdocs_extension = MkDocsExtension()


def on_config(config):
    """Add the extension, and load the element in every page."""
    mkdocs_extension.site = config
    config.markdown_extensions.append(mkdocs_extension)
    script = (LAB / SCRIPT).relative_to(config.docs_dir).as_posix()
    if script not in config.extra_javascript:
        config.extra_javascript.append(script)
    if (LAB / PIPE).is_file() and not shutil.which("node"):
        log.info("recraft-lab: Node was not found, so each figure loads the whole lab. For light figures, install Node 26 or later.")


def on_page_markdown(_markdown, page, **_):
    mkdocs_extension.page = page


def on_page_content(_html, **_):
    mkdocs_extension.page = None


def on_post_page(output, page, **_):
    """Make the URLs of the films relative. A blog also shows the beginning of a post in other pages, so only now is the page known."""
    return with_film_urls(output, path_to_root(page))


# Zensical


def report_in_zensical(warnings, site):
    """Log the warnings, or stop a strict build. Zensical itself does not count the warnings of an extension."""
    is_strict = site.get("strict") or any(re.fullmatch(r"--strict|-c?s.*", word) for word in sys.argv)
    if is_strict and "build" in sys.argv:
        raise RuntimeError("\n".join(warnings))
    for warning in warnings:
        log.warning(warning)
    # The next build must repeat the warnings. The recipe lists the lab under `watch`, so this invalidates the cached pages.
    atexit.register((LAB / SCRIPT).touch)


class ZensicalExtension(FigureExtension):
    def render(self, blocks, md):
        if "rendering_context" not in md.preprocessors:
            raise RuntimeError("recraft-lab: this extension needs Zensical 0.1 or later. In MkDocs, list recraft_mkdocs.py under `hooks`")
        context = md.preprocessors["rendering_context"]
        site = context.config
        docs = Path(site["root_dir"], site["docs_dir"])
        figures = draw([block.attributes for block in blocks], site["theme"]["language"])
        publish(figures, Path(site["root_dir"], site["site_dir"]))
        # A later build takes the page from its cache, and can only copy the films from the docs.
        publish(figures, docs)
        warnings = warnings_of(blocks, figures, docs / context.page.path, context.page.path)
        if warnings:
            report_in_zensical(warnings, site)
        root = path_to_root(context.page)
        # A blog copies the beginning of a post into pages at other depths.
        if "date" in context.page.meta and site.get("site_url"):
            root = urlsplit(site["site_url"]).path.rstrip("/") + "/"
        return [with_film_urls(figure["html"], root) for figure in figures]


def makeExtension(**options):
    """Python-Markdown calls this for an entry in `markdown_extensions`."""
    return ZensicalExtension(**options)
