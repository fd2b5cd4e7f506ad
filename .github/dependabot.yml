# Proposes updates each week: one pull request for the minor and patch releases of each kind, and one for each
# major release. The programs that packaging/prepare pins are updated by hand.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directories: [/programs/console, /packaging/mkdocs]
    schedule:
      interval: weekly
    groups:
      npm:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        update-types: [minor, patch]
