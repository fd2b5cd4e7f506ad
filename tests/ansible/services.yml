---
secret: "{{ vault_rotated if rotated is defined else vault_other }}"
wanted: "{{ 'absent' if removed is defined else 'present' }}"
bucket: { endpoint: "http://10.1.0.254:9000", access_key: lab-access-key, secret_key: "{{ secret }}" }
safekit_modules:
  - name: db
    template: postgresql.safe
    nodes: [node1, node2]
    arbiter: { name: "s3://acme/locks", bucket: "{{ bucket }}", state: "{{ wanted }}" }
    backup:
      repository: s3://acme/db
      password: "{{ vault_admin_password }}"
      bucket: "{{ bucket }}"
      schedule: "12:30"
      keep_daily: 3
      state: "{{ wanted }}"
safekit_web_users:
  - { name: operator, role: "{{ 'Monitor' if rotated is defined else 'Control' }}", password: "{{ secret }}", state: "{{ wanted }}" }
safekit_notifications:
  - { name: ops, type: mail, host: 10.1.0.254, protocol: smtp, from: safekit@example.org, to: [ops@example.org], state: "{{ wanted }}" }
  - name: chat
    type: webhook
    url: http://10.1.0.254:8000/{{ secret }}
    token: "{{ vault_other }}"
    template: { content: !unsafe "{{title}}" }
    events: [none]
    state: "{{ wanted }}"
  - { name: pager, type: program, command: /usr/bin/logger, arguments: [-t, pager], state: "{{ wanted }}" }
