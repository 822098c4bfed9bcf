name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yaml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      # Git and npm expect the checkout to belong to the current user.
      - run: chown --recursive root .
      - name: Check that the tag matches the version
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag $GITHUB_REF_NAME does not match the version $version in package.json."
            exit 1
          fi
      - run: npm run release
        env:
          DEBFULLNAME: ${{ vars.DEBFULLNAME }}
          DEBEMAIL: ${{ vars.DEBEMAIL }}
      - uses: actions/upload-artifact@v5
        with:
          name: rollcall-${{ github.ref_name }}
          path: release/
          # SHA256SUMS lists .dockerignore.
          include-hidden-files: true
          if-no-files-found: error

  # Only this job can write to the repository, and it runs none of the project's code.
  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: rollcall-${{ github.ref_name }}
          path: release/
      - run: gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "Rollcall ${GITHUB_REF_NAME#v}" --notes 'See CHANGELOG.md.'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
