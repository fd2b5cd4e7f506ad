---
safekit_modules:
  - name: db
    template: postgresql.safe
    nodes: [node1, node2]
    virtual_ip: "{{ vip | default('10.1.0.126') }}"
    answers: "{{ answers | default({'PORT': 5432}) }}"
