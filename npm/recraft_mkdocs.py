"""For MkDocs: a fenced block with the language recraft is a live figure.

Put the lab into the docs (`npx ./recraft-lab.tgz copy docs/lab --figures`), and write `hooks: [docs/lab/recraft_mkdocs.py]` in mkdocs.yml.
If Node is there, the build draws each figure as a film.
"""

import json
import logging
import re
import shutil
import subprocess
from pathlib import Path
from textwrap import dedent

SCRIPT = "recraft-lab.js"
PIPE = Path(__file__).parent / "drawing" / "pipe.mjs"
# The folder of the films in the built site.
FILMS = "recraft-films"
# Markdown also reads the HTML of a block in a list or a note. It must not find its own signs there.
SIGNS_IN_VALUES = re.compile(r"""[&<>"`\\\[\]{}$+\r\n]""")
SIGNS_IN_TEXT = re.compile(r"[!-/:-@\[-`{-~\r\n]")
WITHOUT_END_TAG = ["img", "source"]
# A block of any language, with its fence. So a block inside a longer fence stays text.
BLOCK = re.compile(r"^( *)(`{3,}|~{3,})([^\n]*)\n(.*?)^\1\2[`~]*[ \t]*$", re.DOTALL | re.MULTILINE)
# fence.js and crates/figure/src/options.rs read the same options. The examples in crates/figure/tests/options test all three.
ATTRIBUTES = ["scenario", "size", "controls", "theme", "layout", "start", "autoplay", "speed", "play", "at", "step", "title", "lang", "keys", "sandbox"]
FOR_PICTURES = ["animate", "from", "to"]
CONTROLS = ["title", "caption", "play", "step", "timeline", "speed", "clock", "tools", "none"]
NAMES = [*ATTRIBUTES, *FOR_PICTURES, "text"]
OPTION = re.compile(r"""([^\s,][^\s,=]*)(?:=(?:"([^"]*)"|'([^']*)'|([^\s,]*)))?""")

log = logging.getLogger("mkdocs.plugins.recraft")


def on_config(config):
    """Load the element in every page."""
    folder = Path(__file__).parent.relative_to(config.docs_dir)
    config.extra_javascript.append(f"{folder.as_posix()}/{SCRIPT}")
    if not shutil.which("node"):
        log.info("recraft-lab: Node was not found, so each figure loads the whole lab. For light figures, install Node 20 or later.")


def on_page_markdown(markdown, page, config, **_):
    """Turn the blocks into figures."""
    blocks = [block for block in BLOCK.finditer(markdown) if attributes_of(block)]
    if not blocks:
        return markdown
    figures = draw([attributes_of(block) for block in blocks], page, config)
    # From the end, so that the places of the earlier blocks stay right.
    for block, figure in reversed(list(zip(blocks, figures))):
        element = written({"tag": "recraft-lab", "attributes": figure["attributes"], "children": figure["children"]})
        markdown = f"{markdown[: block.start()]}{block[1]}<div>{element}</div>{markdown[block.end() :]}"
    for block, figure in zip(blocks, figures):
        for warning in figure["warnings"]:
            log.warning("recraft-lab: %s: %s", place(warning, block, page), warning["text"])
        for name, svg in figure["files"].items():
            file = Path(config.site_dir, FILMS, name)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(svg.encode())
    return markdown


def on_post_page(output, page, **_):
    """Make the addresses of the films relative. A blog also shows the beginning of a post in other pages, so only now is the place known."""
    to_root = "../" * page.url.count("/")
    return re.sub(rf'(<recraft-lab\b[^<]*? film="?)({FILMS}/[0-9a-f]+\.svg)', rf"\g<1>{to_root}\g<2>", output)


def draw(blocks, page, config):
    """The figures for the attributes of these blocks, as drawing/drawer.mjs describes them. Without Node, they have no films."""
    plain = [{"attributes": attributes, "children": [], "files": {}, "warnings": []} for attributes in blocks]
    node = shutil.which("node")
    if not node:
        return plain
    # Material has `language`, and other themes have `locale`.
    lang = str(config.theme.get("language") or config.theme.get("locale"))
    request = json.dumps({"blocks": blocks, "address": FILMS, "lang": lang})
    drawn = subprocess.run([node, str(PIPE)], input=request, capture_output=True, encoding="utf-8", errors="replace", check=False)
    if drawn.returncode != 0:
        advice = "Use Node 20 or later, and copy the lab again"
        log.warning("recraft-lab: %s: the films cannot be drawn. %s.\n%s", page.file.src_uri, advice, drawn.stderr.strip())
        return plain
    return json.loads(drawn.stdout)


def place(warning, block, page):
    """The file and the line of a warning. MkDocs has removed the front matter, so this looks for the block in the file."""
    file = page.file.abs_src_path
    source = Path(file).read_text(encoding="utf-8-sig") if file else ""
    start = source.find(block[0])
    if start < 0:
        return page.file.src_uri
    fence = source.count("\n", 0, start) + 1
    if warning["line"] == 0:
        return f"{page.file.src_uri}:{fence}"
    return f"{page.file.src_uri}:{fence + warning['line']}:{warning['column']}"


def written(content):
    """An element or a text as HTML, on one line: a blank line would end the HTML."""
    if isinstance(content, str):
        return escaped(content, SIGNS_IN_TEXT)
    tag = content["tag"]
    attributes = "".join(f' {name}="{escaped(value, SIGNS_IN_VALUES)}"' for name, value in content["attributes"].items())
    if tag in WITHOUT_END_TAG:
        return f"<{tag}{attributes}>"
    return f"<{tag}{attributes}>{''.join(map(written, content['children']))}</{tag}>"


def escaped(text, signs):
    return signs.sub(lambda sign: f"&#{ord(sign[0])};", text)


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


def attributes_of(block):
    """The attributes of the figure for a block, or None if it is another block."""
    _, _, info, code = block.groups()
    (language, _), *pairs = read_options(info) or [("", "")]
    options = dict(pairs)
    if language != "recraft" or "text" in options:
        return None
    attributes = {"size": "small", **{name: value for name, value in pairs if name in ATTRIBUTES}}
    if unknown := [name for name in options if name not in NAMES]:
        attributes["data-unknown"] = " ".join(unknown)
    if code.strip() or "scenario" not in options:
        attributes["code"] = dedent(code)
    return attributes
