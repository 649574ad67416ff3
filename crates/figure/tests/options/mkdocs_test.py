"""Tests npm/recraft_mkdocs.py with the examples for all readers. src/options.rs explains them."""

import html
import json
import re
import runpy
import unittest
from pathlib import Path
from unittest.mock import patch

HERE = Path(__file__).resolve().parent
# An import would leave compiled files in the sources of the npm package.
HOOK = runpy.run_path(str(HERE.parents[3] / "npm" / "recraft_mkdocs.py"))
CODE = "cluster 3\n"


def without_node(markdown):
    """The page where nothing can draw a film. Then the hook needs nothing of MkDocs."""
    with patch("shutil.which", return_value=None):
        return HOOK["on_page_markdown"](markdown, page=None, config=None)


class Options(unittest.TestCase):
    def test_examples(self):
        for example in json.loads((HERE / "examples.json").read_text(encoding="utf-8")):
            with self.subTest(example["why"]):
                self.check(example)

    def check(self, example):
        block = f"```{example['info']}\n{CODE}```"
        page = without_node(block)
        read = {name: html.unescape(value) for name, value in re.findall(r' ([\w-]+)="([^"]*)"', page)}
        if "unknown" in example:
            self.assertEqual(read.get("data-unknown"), " ".join(example["unknown"]))
        elif "attributes" in example:
            written = {name: "" if value is True else value for name, value in example["attributes"].items()}
            self.assertEqual(read, {"size": "small", **written, "code": CODE})
        else:
            self.assertEqual(page, block)


class Pages(unittest.TestCase):
    def test_each_block_stays_in_its_place(self):
        page = without_node("A\n\n```recraft\none\n```\n\n```sh\nls\n```\n\n- B\n\n    ```recraft\n    two\n    ```\nC")
        figure = '<div><recraft-lab size="small" code="{}&#10;"></recraft-lab></div>'.format
        self.assertEqual(page, f"A\n\n{figure('one')}\n\n```sh\nls\n```\n\n- B\n\n    {figure('two')}\nC")

    def test_markdown_finds_none_of_its_signs_in_a_figure(self):
        text = "`a` *b* [c](d) {{ e }} --f <g>"
        element = HOOK["written"]({"tag": "li", "attributes": {"title": text}, "children": [text]})
        value, content = re.fullmatch(r'<li title="([^"`\[{<]*)">([\w &#;]*)</li>', element).groups()
        self.assertEqual([html.unescape(value), html.unescape(content)], [text, text])


if __name__ == "__main__":
    unittest.main()
