"""Tests npm/recraft_mkdocs.py with the examples for all readers. src/options.rs explains them."""

import html
import json
import re
import runpy
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
# An import would leave compiled files in the sources of the npm package.
HOOK = runpy.run_path(str(HERE.parents[3] / "npm" / "recraft_mkdocs.py"))
CODE = "cluster 3\n"


class Options(unittest.TestCase):
    def test_examples(self):
        for example in json.loads((HERE / "examples.json").read_text(encoding="utf-8")):
            with self.subTest(example["why"]):
                self.check(example)

    def check(self, example):
        block = f"```{example['info']}\n{CODE}```"
        page = HOOK["on_page_markdown"](block)
        read = {name: html.unescape(value) for name, value in re.findall(r' ([\w-]+)="([^"]*)"', page)}
        if "unknown" in example:
            self.assertEqual(read.get("data-unknown"), " ".join(example["unknown"]))
        elif "attributes" in example:
            written = {name: "" if value is True else value for name, value in example["attributes"].items()}
            self.assertEqual(read, {"size": "small", **written, "code": CODE})
        else:
            self.assertEqual(page, block)


if __name__ == "__main__":
    unittest.main()
