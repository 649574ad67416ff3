"""Tests npm/recraft_mkdocs.py with the examples for all readers. src/options.rs explains them."""

import html
import json
import re
import runpy
import shutil
import unittest
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import patch

HERE = Path(__file__).resolve().parent
# These tests need no Python-Markdown. `cargo xtask test sites` uses the real generators.
with patch.dict("sys.modules", markdown=SimpleNamespace(Extension=object)):
    # An import would leave compiled files in the sources of the npm package.
    HOOK = runpy.run_path(str(HERE.parents[4] / "npm" / "recraft_mkdocs.py"))
CODE = "cluster 3\n"
# Unlike the other readers, Python-Markdown has attribute lists.
ATTRIBUTE_LIST = {"info": "recraft {size=large}", "attributes": {"size": "large"}}


def without_node(markdown):
    """The page where nothing can draw a film."""

    def render(blocks):
        return [figure["html"] for figure in HOOK["draw"]([block.attributes for block in blocks], "en")]

    finder = HOOK["BlockPreprocessor"]()
    text = "\n".join(finder.run(markdown.split("\n")))
    with patch.object(shutil, "which", return_value=None):
        return HOOK["FigurePostprocessor"](finder.blocks, render).run(text)


class Options(unittest.TestCase):
    def test_examples(self):
        for example in json.loads((HERE / "examples.json").read_text(encoding="utf-8")):
            with self.subTest(example["why"]):
                self.check(ATTRIBUTE_LIST if example["info"] == ATTRIBUTE_LIST["info"] else example)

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

    def test_a_figure_has_no_solution(self):
        for example in json.loads((HERE / "solutions.json").read_text(encoding="utf-8")):
            with self.subTest(example["why"]):
                page = without_node(f"```recraft\n{example['kept']}{example['secret']}```")
                code = html.unescape(re.search(r' code="([^"]*)"', page)[1])
                self.assertEqual(code, example["kept"].replace("\r", ""))


class Pages(unittest.TestCase):
    def test_each_block_stays_in_its_place(self):
        page = without_node("A\n\n```recraft\none\n```\n\n```sh\nls\n```\n\n- B\n\n    ```recraft\n    two\n    ```\nC")
        figure = '<div><recraft-lab size="small" code="{}&#10;"></recraft-lab></div>'.format
        self.assertEqual(page, f"A\n\n{figure('one')}\n\n```sh\nls\n```\n\n- B\n\n    {figure('two')}\nC")

    def test_markdown_sees_nothing_of_a_figure(self):
        lines = HOOK["BlockPreprocessor"]().run(["> ```recraft", "> `a` *b* [c](d) {{ e }} --f <g>", "> ```"])
        self.assertEqual(lines, ['> <span data-recraft-block="0"></span>'])

    def test_a_block_loses_the_prefix_of_its_container(self):
        for page in ["> ```recraft\n> a\n>\n> ```", "\t```.recraft\n\ta\n\n\t```", "~~~ { .recraft }\r\na\r\n\r\n~~~\r\n"]:
            self.assertIn('size="small" code="a&#10;&#10;"', without_node(page))

    def test_a_block_ends_with_its_container(self):
        for before in ["> ```sh\n> ls\n>```", "> ```sh\n> ls", "- ```sh\n  ls\n  ```", "  ```sh", "````", "<!--"]:
            for prefix in ["", "> ", "1. "]:
                indentation = prefix.replace("1.", "  ")
                with self.subTest(before=before, prefix=prefix):
                    after = "> ```sh\n> ls\n> ```" if prefix else "> ```sh\n> ```\n\n  ```sh\n  ```"
                    page = without_node(f"{before}\n\n{prefix}```recraft\n{indentation}a\n{indentation}```\n\n{after}")
                    self.assertIn('code="a&#10;"', page)

    def test_text_that_resembles_a_fence_or_a_comment_hides_no_figure(self):
        for page in [
            "-   ``` opens a block\n\n!!! note\n    ```recraft\n    a\n    ```",
            '<script>let a = "<!--";</script>\n\n```recraft\na\n```\n\n<!-- b -->',
            '~~~recraft title="b ~~~ c"\na\n~~~',
        ]:
            with self.subTest(page):
                self.assertIn('code="a&#10;"', without_node(page))

    def test_an_attribute_list_has_options_an_id_and_classes(self):
        for info in ["{ .recraft #fig1 .wide step=1 .left }", "recraft { step=1 #fig1 .wide .left }"]:
            page = without_node(f"```{info}\na\n```")
            self.assertIn('<div id="fig1" class="wide left"><recraft-lab size="small" step="1" code=', page)

    def test_examples_and_comments_stay_as_they_are(self):
        for page in ["````text\n```recraft\na\n```\n````", "<!--\n```recraft\na\n-->\n\n```sh\nls\n```"]:
            self.assertEqual(without_node(page), page)


if __name__ == "__main__":
    unittest.main()
