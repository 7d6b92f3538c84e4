# The settings of Zensical. docs/site/build adds the sidebar, which it takes from docs/README.md.
site_name: QONNECT
site_description: Runs your applications on the best of your Kubernetes clusters
docs_dir: site-source
site_dir: site
use_directory_urls: false
dev_addr: 127.0.0.1:8000
theme:
  font: false # the system's typeface, so that readers' browsers call no font service
  features: [content.code.copy, navigation.footer, search.highlight]
  palette:
  - {media: "(prefers-color-scheme: light)", scheme: default}
  - {media: "(prefers-color-scheme: dark)", scheme: slate}
markdown_extensions:
- tables
- toc:
    permalink: true
    slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # the anchors of GitHub
- pymdownx.highlight
- pymdownx.superfences:
    custom_fences:
    - {name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ''}
