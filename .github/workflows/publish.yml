# Publishes each push to main or master after all tests have passed: the lab and its book on GitHub Pages, and the packages as the release
# "Latest build". It needs one setting of the repository: Pages, Source, "GitHub Actions".
#
# A tag gets a release of its own, and a tag such as v1.2.0 is also published on npm: see .github/PUBLISHING.md.
name: Publish

on:
  push:
    branches: [main, master]
    # This workflow makes the excluded tags itself.
    tags: ["**", "!build-[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: publish-${{ github.ref }}

env:
  # Empty for a branch.
  TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      release: true

  page:
    needs: test
    if: github.ref_type == 'branch'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      pages: write
      id-token: write
      contents: read
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    env:
      # A repeated job uploads the site again, and the deployment fails if two artifacts have the same name.
      ARTIFACT: github-pages-${{ github.run_attempt }}
    steps:
      # A workflow's token is not allowed to switch GitHub Pages on.
      - name: Find the URL of the lab
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if ! lab=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type == "workflow") | .html_url') || [ -z "$lab" ]; then
            echo "::error title=GitHub Pages is not set up::Under Settings > Pages, set the source to GitHub Actions." \
              "Then choose 'Re-run failed jobs' here, which does not repeat the tests. On a free plan, the repository must be public."
            exit 1
          fi
          {
            echo "RECRAFT_LAB=$lab"
            echo "RECRAFT_MANUAL=${lab%/}/book/"
            echo "RECRAFT_SOURCE=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          } >> "$GITHUB_ENV"
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
      - run: cargo xtask book
      - name: Put the lab at the root, and the book under book/
        run: |
          cp -r dist site
          cp -r target/book site/book
      - uses: actions/upload-pages-artifact@v5
        with:
          name: ${{ env.ARTIFACT }}
          path: site
      - id: deployment
        uses: actions/deploy-pages@v5
        with:
          artifact_name: ${{ env.ARTIFACT }}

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
      - uses: ./.github/actions/toolchains
        with:
          cache-key: ${{ matrix.packages }}
      - run: cargo xtask package ${{ matrix.packages }} --tag="$TAG"
        shell: bash
      - uses: actions/upload-artifact@v7
        with:
          name: packages ${{ matrix.packages }} on ${{ matrix.system }}
          path: target/package/*
          if-no-files-found: error

  # A repository can make its releases immutable, which locks their files and tags once they are published. So each release is created
  # together with its files, and no tag is used twice.
  release:
    needs: [test, build, page]
    # It waits for the page only to link to it. A repository without GitHub Pages still gets its packages.
    if: ${{ !cancelled() && needs.test.result == 'success' && needs.build.result == 'success' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      pages: read
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      BUILD: build-${{ github.run_number }}.${{ github.run_attempt }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          # The site for GitHub Pages is an artifact, too.
          pattern: packages *
          path: packages
          merge-multiple: true
      - name: Replace the latest build
        if: github.ref_type == 'branch'
        run: |
          earlier=$(gh release list --exclude-drafts --json tagName --jq '.[].tagName | select(test("^build-[0-9]+[.][0-9]+$"))')
          gh release create "$BUILD" packages/* --target "$GITHUB_SHA" --latest --title "Latest build" \
            --notes "The packages of the latest push to $GITHUB_REF_NAME. recraft-lab.html is the whole lab: download it and open it."
          for build in $earlier; do
            gh release delete "$build" --cleanup-tag --yes
          done
      - name: Release the tag
        if: github.ref_type == 'tag'
        run: |
          if gh release view "$TAG" > /dev/null; then
            # The release was made on GitHub's website. This fails if it is immutable.
            gh release upload "$TAG" packages/* --clobber
          elif [[ "$TAG" == v[0-9]*-* ]]; then
            gh release create "$TAG" packages/* --verify-tag --generate-notes --prerelease
          else
            gh release create "$TAG" packages/* --verify-tag --generate-notes
          fi
      # The release links to the hosted lab, because a README cannot know the URL of its fork.
      - name: Begin the notes with a link to the lab, if it answers
        run: |
          release="${TAG:-$BUILD}"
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
    if: startsWith(github.ref, 'refs/tags/v') && !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    # Trusted publishing: npm accepts this workflow itself, without a token, but only for a package that already exists.
    permissions:
      id-token: write
    env:
      CHANNEL: ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages npm page file on ubuntu-24.04
      - uses: actions/setup-node@v7
        with:
          # Trusted publishing needs npm 11.5.1 or later, which comes with this version.
          node-version: 26
      - name: Make sure that the package has the version of the tag
        run: |
          version=$(tar -xOf recraft-lab.tgz package/package.json | jq --raw-output .version)
          if [ "$version" != "${TAG#v}" ]; then echo "The tag $TAG is not a version. Use a tag such as v1.2.0."; exit 1; fi
      - run: npm publish ./recraft-lab.tgz --access public --tag "$CHANNEL"
