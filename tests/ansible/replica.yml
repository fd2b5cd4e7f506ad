---
safekit_modules:
  - name: db
    template: postgresql.safe
    replica: "{{ {'name': 'node3'} | combine(replica) }}"
