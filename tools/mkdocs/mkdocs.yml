# tools/site builds the site with this file. hooks.py derives the navigation from docs/README.md.
site_name: operator-lib
site_description: A Java library for Kubernetes operators, a test kit that injects faults, and an etcd operator
site_url: !ENV SITE_URL
repo_url: !ENV SITE_REPOSITORY
copyright: Apache License 2.0
docs_dir: ../../docs
site_dir: ../../target/manual
exclude_docs: |
  /examples/
  /samples/
  /pictures/*
  !/pictures/*.png
  !/pictures/*.svg
not_in_nav: |
  /contributing/decisions/
validation:
  absolute_links: warn
  anchors: warn
  omitted_files: warn
  unrecognized_links: warn
hooks:
  - hooks.py
theme:
  name: material
  custom_dir: theme
  font: false
  features:
    - content.code.copy
    - navigation.footer
    - navigation.tabs
    - search.highlight
extra_css:
  - manual.css
plugins:
  - search:
      # Also splits names such as spec.size and Plan.apply(object) into words.
      separator: '[\s\-,:!=\[\]()"`/]+|\.(?!\d)|&[lg]t;'
markdown_extensions:
  - pymdownx.highlight
  - pymdownx.quotes:
      callouts: true # GitHub's alerts
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
