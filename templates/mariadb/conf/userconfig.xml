<!DOCTYPE safe>
<safe>
  <!-- Address that clients use; it follows the primary. -->
  <macro name="VIRTUAL_IP" value="10.1.0.126"/>
  <!-- A second MariaDB on these nodes needs another port and another socket. -->
  <macro name="PORT" value="3306"/>
  <macro name="SOCKET" value="/run/mysqld/mysqld.sock"/>
  <!-- The data directory. Replicate the configuration in /etc too, or keep it the same on both nodes. -->
  <macro name="DIRECTORY" value="/srv/mariadb"/>
  <!-- The directory of binary or redo logs outside the data directory. It needs its own <replicated>. -->
  <macro name="LOGS" value=""/>
  <!-- User that MariaDB runs as, with the same number on both nodes. -->
  <macro name="DATABASE_USER" value="mysql"/>
  <!-- The distribution's unit, in which the server runs. Without one, the scripts start the server directly. -->
  <macro name="REPLACES" value=""/>
  <!-- The seconds that crash recovery may take after a failover. A short time costs throughput. -->
  <macro name="RECOVERY_TARGET" value=""/>
  <!-- The MiB of its log that the server replays in a second; by default 20. -->
  <macro name="REPLAY_SPEED" value=""/>
  <service mode="mirror" recovery="escalate" boot="on">
    <heart>
      <heartbeat name="default"></heartbeat>
      <!-- A second network for heartbeats and replication:
      <heartbeat name="private" ident="flow"></heartbeat>
      -->
    </heart>
    <vip>
      <interface_list>
        <interface check="on">
          <real_interface>
            <virtual_addr addr="%VIRTUAL_IP%" where="one_side_alias" check="on"/>
          </real_interface>
        </interface>
      </interface_list>
    </vip>
    <!-- Each write waits for the secondary, because MyISAM and some other engines do not sync theirs. -->
    <rfs verify_days="30" async="none" stalltimeout="6s">
      <replicated dir="%DIRECTORY%">
        <!-- Temporary tables: made anew at each start. -->
        <notreplicated path="ibtmp1"/>
      </replicated>
    </rfs>
    <errd polltimer="10s" detection="immediate">
      <!-- No tcp checker: MariaDB counts connections without a login as errors of the client. -->
      <proc name="mariadbd" argregex=" --datadir=%DIRECTORY% " pidfile="%SOCKET%.pid"
            class="prim" action="restart"/>
    </errd>
    <check>
      <custom ident="query" when="prim" exec="checker" action="restart"/>
    </check>
    <user>
      <var name="DIRECTORY" value="%DIRECTORY%"/>
      <var name="LOGS" value="%LOGS%"/>
      <var name="DATABASE_USER" value="%DATABASE_USER%"/>
      <var name="PORT" value="%PORT%"/>
      <var name="SOCKET" value="%SOCKET%"/>
      <var name="REPLACES" value="%REPLACES%"/>
      <var name="RECOVERY_TARGET" value="%RECOVERY_TARGET%"/>
      <var name="REPLAY_SPEED" value="%REPLAY_SPEED%"/>
      <var name="APPLICATION_LOG" value="/var/log/mysql/error.log, /var/log/mariadb/mariadb.log, %DIRECTORY%/*.err"/>
    </user>
  </service>
</safe>
