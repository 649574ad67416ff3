"""For MkDocs: a fenced block with the language recraft is a live figure.

Put the lab into the docs (`npx ./recraft-lab.tgz copy docs/lab`), and write `hooks: [docs/lab/recraft_mkdocs.py]` in mkdocs.yml.
"""

import html
import re
from pathlib import Path
from textwrap import dedent

SCRIPT = "recraft-lab.js"
# A block of any language, with its fence. So a block inside a longer fence stays text.
BLOCK = re.compile(r"^( *)(`{3,}|~{3,})([^\n]*)\n(.*?)^\1\2[`~]*[ \t]*$", re.DOTALL | re.MULTILINE)
# fence.js and crates/figure/src/options.rs read the same options. The examples in crates/figure/tests/options test all three.
ATTRIBUTES = ["scenario", "size", "controls", "theme", "layout", "start", "autoplay", "speed", "play", "at", "step", "title", "lang", "keys", "sandbox"]
FOR_PICTURES = ["animate", "from", "to"]
CONTROLS = ["title", "caption", "play", "step", "timeline", "speed", "clock", "tools", "none"]
NAMES = [*ATTRIBUTES, *FOR_PICTURES, "text"]
OPTION = re.compile(r"""([^\s,][^\s,=]*)(?:=(?:"([^"]*)"|'([^']*)'|([^\s,]*)))?""")


def on_config(config):
    """Load the element in every page."""
    folder = Path(__file__).parent.relative_to(config.docs_dir)
    config.extra_javascript.append(f"{folder.as_posix()}/{SCRIPT}")


def on_page_markdown(markdown, **_):
    """Turn the blocks into figures."""
    return BLOCK.sub(figure, markdown)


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


def figure(block):
    indent, _, info, code = block.groups()
    (language, _), *pairs = read_options(info) or [("", "")]
    options = dict(pairs)
    if language != "recraft" or "text" in options:
        return block[0]
    attributes = {"size": "small", **{name: value for name, value in pairs if name in ATTRIBUTES}}
    if unknown := [name for name in options if name not in NAMES]:
        attributes["data-unknown"] = " ".join(unknown)
    if code.strip() or "scenario" not in options:
        attributes["code"] = dedent(code)
    # A blank line would end the HTML.
    written = (f'{name}="{html.escape(value).replace(chr(10), "&#10;")}"' for name, value in attributes.items())
    return f"{indent}<div><recraft-lab {' '.join(written)}></recraft-lab></div>"
