---
safekit_modules:
  - name: lost
    template: notes.safe
    nodes: [node1, node2]
    virtual_ip: 10.1.0.150
    initial: { source: node1, allow_restart: true, directories: [/srv/lost] }
    backup:
      repository: s3://acme/{{ repository | default('lost') }}
      password: "{{ vault_other }}"
      bucket: { endpoint: "http://10.1.0.254:9000", access_key: lab-access-key, secret_key: "{{ vault_other }}" }
