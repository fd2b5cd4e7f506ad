# The documentation site. Build it with `make site`.
site_name: SafeKit for Linux
site_description: A high-availability cluster for two or more Linux servers
copyright: Apache License 2.0
site_dir: target/site
# The pages stay where they are in the source tree: pages.py adds them.
docs_dir: packaging/mkdocs/static
hooks:
  - packaging/mkdocs/pages.py
  - packaging/mkdocs/navigation.py
  - packaging/mkdocs/github_markdown.py
  - packaging/mkdocs/links.py

strict: true
validation:
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  custom_dir: packaging/mkdocs/theme
  font: false # Web fonts would come from another host.
  logo: assets/icon.svg
  favicon: assets/icon.svg
  features:
    - content.code.copy
    - navigation.indexes
    - navigation.tabs
    - toc.follow
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      toggle: { icon: material/weather-night, name: Switch to the dark theme }
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      toggle: { icon: material/weather-sunny, name: Switch to the light theme }
extra_css:
  - assets/site.css

plugins:
  - search:
      # Underscores do not separate words, so that a problem code is one search term.
      separator: '[\s\-,:;!?=\[\]()"/|]+|\.(?!\d)|&[lg]t;|&quot;'
  - offline
extra:
  # Search needs this under file://, and the theme would otherwise load it from another host.
  polyfills:
    - assets/iframe-worker/shim.js

markdown_extensions:
  - toc:
      permalink: true
      toc_depth: 3
