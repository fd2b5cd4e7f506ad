---
argument_specs:
  # Not "main", which Ansible would validate by itself, with secrets in some error messages.
  variables:
    short_description: Install, configure and upgrade a SafeKit cluster
    options:
      safekit_nodes:
        description: The inventory names of all nodes, including arbiters and replicas. By default, the group C(safekit).
        type: list
        elements: str
      safekit_node_name:
        description: This host's name in the cluster. By default, its inventory name up to the first dot.
      safekit_addresses:
        description: This host's address on each lan, by the name of the lan.
        type: dict
        required: true
      safekit_repository_url:
        description: The URL of the directory that has C(apt) and C(rpm). If empty, the host's own repositories are used.
      safekit_repository_key:
        description: The text of the repository's public key, safekit.asc.
      safekit_version:
        description: C(present) keeps an installed package. C(latest) or a version number upgrades it.
        default: present
      safekit_open_firewall:
        description: Open SafeKit's ports in firewalld or iptables to all addresses.
        type: bool
        default: false
      safekit_allow_restart:
        description: Allow changes and upgrades that restart an application.
        type: bool
        default: false
      safekit_allow_switchover:
        description: Allow the rolling upgrade, which moves applications between nodes.
        type: bool
        default: false
      safekit_modules:
        description: The modules. Each needs either C(template) or C(files).
        type: list
        elements: dict
        options:
          name: { description: The name of the module., required: true }
          mode: { description: The kind of module., choices: [mirror, farm, light], default: mirror }
          nodes: { description: The inventory names of its nodes. All but its replica by default., type: list, elements: str }
          template: { description: The name of a template or its path on the nodes. Used only to create the module. }
          update: { description: Update the module whenever its template has changed., type: bool }
          virtual_ip: { description: The virtual IP address for a template. }
          answers: { description: The answers for a template that are macros in userconfig.xml., type: dict }
          files: { description: The text of conf/userconfig.xml and of the scripts by their paths., type: dict }
          initial:
            description: The settings that apply only when the module is created and first started.
            type: dict
            options:
              source: { description: The inventory name of the node whose data is kept or that runs the import. A mirror needs it. }
              allow_restart: { description: Allow the first start to restart the application., type: bool }
              answers: { description: Further answers for the template., type: dict }
              password: { description: The password of the user that the template creates. }
              directories: { description: The directories to replicate., type: list, elements: str }
              services: { description: The systemd services of the application., type: list, elements: str }
              ports: { description: The TCP ports to check., type: list, elements: str }
              url: { description: The URL of a page to check. }
              image: { description: The size of an image for each directory. }
              commit: { description: The commit mode., choices: [write, sync] }
              drill: { description: Run an isolated drill every night., type: bool }
          arbiter:
            description: The arbiter of a mirror. By default, a new mirror gets a third node, or else a witness.
            type: dict
            options:
              name: { description: "The inventory name of a node, or s3://BUCKET/PREFIX." }
              state: &state { description: Whether it should exist., choices: [present, absent], default: present }
              bucket: &bucket
                description: How the nodes reach an S3 bucket.
                type: dict
                options:
                  access_key: { description: The access key ID., required: true }
                  secret_key: { description: The secret access key., required: true }
                  endpoint: { description: The URL of a server other than Amazon S3. }
                  region: { description: The region of the bucket. }
                  proxy: { description: The URL of an HTTP proxy or C(none). }
          witness:
            description: The witness of a mirror without an arbiter. C(absent) accepts the risk of split brain.
            type: dict
            options:
              addresses: { description: One or three IP addresses. By default the gateway., type: list, elements: str }
              state: *state
          backup:
            description: The scheduled backups of a mirror.
            type: dict
            options:
              repository: { description: The restic repository. }
              password: { description: The password that encrypts it. }
              state: *state
              bucket: *bucket
              schedule: { description: A time of day in quotes or five crontab fields. }
              keep_daily: { description: How many daily backups to keep., type: int }
              keep_weekly: { description: How many weekly backups to keep., type: int }
              keep_monthly: { description: How many monthly backups to keep., type: int }
              verify_days: { description: Within how many days all data is read back., type: int }
              drill: { description: When the latest backup is test-restored; a schedule or the string off., type: str }
              spool: { description: The size limit of the snapshot in MiB., type: int }
              timeout: { description: The time limit of a backup in seconds., type: int }
          replica:
            description: The asynchronous copy of a mirror at another site.
            type: dict
            options:
              name: { description: The inventory name of a node that does not run the module. }
              state: *state
              addresses: { description: The virtual IP addresses at that site., type: list, elements: str }
              macros: { description: The macros that have other values at that site., type: dict }
              store: { description: The directory in which that node keeps the data. }
              size: { description: The minimum size in GiB of a store that is not on a btrfs volume., type: int }
              compression: { description: Compress the data on the link., type: bool }
              bandwidth: { description: The bandwidth limit in Mbit/s or 0 for none., type: int }
              keep_hours: { description: How many hourly recovery points to keep., type: int }
          history:
            description: The recovery points on a node of a mirror. By default, a new mirror from a template gets a history.
            type: dict
            options:
              state: *state
              node: { description: The inventory name of the node that keeps it. By default the secondary. }
              store: { description: The directory in which that node keeps it. }
              size: { description: The size limit of the store in GiB or 0 for half of the free space., type: int }
              keep_hours: { description: How many hourly recovery points to keep., type: int }
      safekit_web_users:
        description: The users of the web service. The first Admin also sets up that service.
        type: list
        elements: dict
        options:
          name: { description: The name of the user., required: true }
          role: { description: The role of the user., choices: [Admin, Control, Monitor] }
          password: { description: A password of at least 8 characters. }
          state: *state
      safekit_notifications:
        description: The notification targets, with the options of C(safekit notification set).
        type: list
        elements: dict
        options:
          name: { description: The name of the target., required: true }
          type: { description: The kind of target., choices: [mail, webhook, program] }
          state: *state
          events: { description: The kinds of events to send., type: list, elements: str }
          modules: { description: Send the events of only these modules., type: list, elements: str }
          levels: { description: Also send the log lines of these levels., type: list, elements: str }
          keys: { description: Also send the log lines with these message keys., type: list, elements: str }
          delay: { description: For how many seconds events are collected., type: int }
          keepalive: { description: The seconds between messages while all is well., type: int }
          ca_file: { description: The path of a CA certificate on the nodes. }
          host: { description: The mail server. }
          port: { description: The port of the mail server., type: int }
          protocol: { description: The mail protocol., choices: [smtp+starttls, smtps, smtp] }
          from: { description: The sender of the mails. }
          to: { description: The recipients of the mails., type: list, elements: str }
          login: { description: The account on the mail server. }
          password: { description: The password of that account. }
          url: { description: The URL of the webhook. }
          format: { description: The format of the webhook's body., choices: [json, slack, teams, ntfy, template] }
          template: { description: The body for the format C(template). Mark its placeholders with C(!unsafe)., type: json }
          secret: { description: The key for the webhook's signatures. }
          token: { description: The bearer token for the webhook. }
          proxy: { description: The HTTP proxy for the webhook. }
          command: { description: The absolute path of the program. }
          arguments: { description: The arguments of the program., type: list, elements: str }
