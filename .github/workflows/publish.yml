# Publishes each push to main after all tests have passed: the lab and its book on GitHub Pages, and the packages as the release "Latest
# build". A fork gets its own lab in this way. Once, in the settings of the repository: Pages, Source, "GitHub Actions".
#
# A release that you make by hand gets the packages, too. CONTRIBUTING.md says how to publish its npm package.
name: Publish

on:
  push:
    branches: [main]
  release:
    types: [published]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: publish-${{ github.event_name }}

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      release: true

  page:
    needs: test
    if: github.event_name != 'release'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      pages: write
      id-token: write
      contents: read
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/rust
      - id: pages
        uses: actions/configure-pages@v5
      - run: cargo xtask book
        env:
          RECRAFT_LAB: ${{ steps.pages.outputs.base_url }}
      - name: Put the lab at the root, and the book under book/
        run: |
          cp -r dist site
          cp -r target/book site/book
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v5

  build:
    name: ${{ matrix.packages }} on ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 120
    strategy:
      matrix:
        system: [ubuntu-24.04, macos-26, windows-2025]
        packages: [recraft]
        include:
          - system: ubuntu-24.04
            packages: npm page file
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/rust
        with:
          cache-key: ${{ matrix.packages }}
      - run: cargo xtask package ${{ matrix.packages }} --tag="$TAG"
        shell: bash
        env:
          TAG: ${{ github.event.release.tag_name }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.packages }} on ${{ matrix.system }}
          path: target/package/*
          if-no-files-found: error

  # In the same workflow, because a release that a workflow makes does not start another one.
  release:
    needs: [test, build, page]
    # It waits for the page only to link to it. A repository without GitHub Pages still gets its packages.
    if: ${{ !cancelled() && needs.test.result == 'success' && needs.build.result == 'success' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      pages: read
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      TAG: ${{ github.event.release.tag_name }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: packages
          merge-multiple: true
      # The release stays, and its tag moves. GitHub deletes a tag with a delay, so a new release with the same tag can become a draft.
      - name: Update the latest build
        if: github.event_name != 'release'
        run: |
          gh release view latest-build > /dev/null ||
            gh release create latest-build --target "$GITHUB_SHA" --title "Latest build" --notes "The packages of the last push to main. recraft-lab.html is the whole lab: download it, and open it."
          gh release upload latest-build packages/* --clobber
          gh release edit latest-build --target "$GITHUB_SHA" --draft=false --latest
          gh api --method PATCH "repos/$GH_REPO/git/refs/tags/latest-build" --raw-field sha="$GITHUB_SHA" --field force=true
      - name: Attach the packages to the release
        if: github.event_name == 'release'
        run: gh release upload "$TAG" packages/* --clobber
      # The release links to the hosted lab, because a README cannot know the address of its fork.
      - name: Begin the notes with a link to the lab, if it answers
        run: |
          release="${TAG:-latest-build}"
          gh release view "$release" --json body --jq .body > earlier.md
          {
            if lab=$(gh api "repos/$GH_REPO/pages" --jq .html_url) && curl --fail --silent --location --retry 3 --retry-all-errors "$lab" > /dev/null; then
              echo "## [Open the lab]($lab)"
            fi
            sed '/^## \[Open the lab\]/d' earlier.md
          } > notes.md
          gh release edit "$release" --notes-file notes.md

  npm:
    name: publish to npm
    needs: [test, build]
    if: startsWith(github.event.release.tag_name, 'v') && !github.event.repository.fork
    runs-on: ubuntu-24.04
    # Trusted publishing: npm accepts this workflow itself, without a token, but only for a package that already exists.
    permissions:
      id-token: write
    env:
      TAG: ${{ github.event.release.tag_name }}
      CHANNEL: ${{ github.event.release.prerelease && 'next' || 'latest' }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: npm page file on ubuntu-24.04
      - uses: actions/setup-node@v6
        with:
          # Trusted publishing needs npm 11.5.1 or later, which comes with this version.
          node-version: 24
      - name: Make sure that the package has the version of the tag
        run: |
          version=$(tar -xOf recraft-lab.tgz package/package.json | jq --raw-output .version)
          if [ "$version" != "${TAG#v}" ]; then echo "The tag $TAG is no version. Use a tag such as v1.2.0."; exit 1; fi
      - run: npm publish ./recraft-lab.tgz --access public --tag "$CHANNEL"
