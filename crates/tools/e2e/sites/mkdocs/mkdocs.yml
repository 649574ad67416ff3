site_name: A site with labs
# Material keeps the page only for links that begin with this address.
site_url: !ENV SITE_URL
theme:
  name: material
  font: false
  features:
    - navigation.instant
hooks: [docs/lab/recraft_mkdocs.py]
markdown_extensions:
  - admonition
  - pymdownx.snippets
  - pymdownx.superfences
