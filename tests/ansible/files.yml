---
safekit_modules:
  - name: own
    nodes: [node2, node3]
    initial: { source: node3, allow_restart: true }
    files:
      conf/userconfig.xml: |
        <safe>
          <service mode="mirror" boot="on">
            <heart><heartbeat name="default"/></heart>
            <vip><interface_list><interface><real_interface>
              <virtual_addr addr="{{ vip | default('10.1.0.130') }}" where="one_side_alias"/>
            </real_interface></interface></interface_list></vip>
            <rfs><replicated dir="/srv/own"/></rfs>
            <user/>
          </service>
        </safe>
      bin/start_prim: |
        #!/bin/sh
        echo {{ word | default('first') }} >>/srv/own/starts
      bin/stop_prim: "#!/bin/sh"
  - name: web
    mode: farm
    template: farm.safe
    virtual_ip: 10.1.0.140
    initial: { services: [nginx], allow_restart: true }
