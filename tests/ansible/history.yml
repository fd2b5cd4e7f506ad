---
safekit_modules:
  - name: db
    template: postgresql.safe
    nodes: [node1, node2]
    history: "{{ history }}"
