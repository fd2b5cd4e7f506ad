---
namespace: safekit
name: cluster
version: 0.0.0 # packaging/collection fills in the version of the product.
description: Installs, configures and upgrades SafeKit high-availability clusters
readme: README.md
authors: [The SafeKit for Linux project]
license: [Apache-2.0]
tags: [linux, infrastructure, cluster]
repository: ""
build_ignore: [.ansible-lint, setup.cfg]
