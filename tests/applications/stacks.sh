# shellcheck shell=bash disable=SC2154,SC2016 # pair.sh sets the variables, and hosts expand their own
# The scenarios of tests/applications/stacks. Besides the functions of pair.sh, NAME_install sets the application
# up on node1, and NAME_changes does what an administrator might do later.
host_packages='mariadb-server apache2 libapache2-mod-php php-mysql mediawiki wordpress wordpress-theme-twentytwentythree'
host_packages+=' nginx php-fpm postfix dovecot-imapd rabbitmq-server amqp-tools redis-server cron systemd-container psmisc'
. tests/applications/pair.sh
declare -A vip=([wiki]=10.1.0.141 [blog]=10.1.0.142 [mail]=10.1.0.143 [broker]=10.1.0.144)
# shellcheck disable=SC2034 # for start_writer
write_interval=5

# The writers run in the background, so the address is in a file.
serves_at() { echo "$2" >"$work/$1.address"; }
at() { cat "$work/$1.address"; }
fetch() { outside curl -fsS -m 60 --noproxy '*' --connect-to "$1.example::$(at "$1"):" "${@:2}"; } # scenario, options
userconfig() { cat "$work/node2/opt/safekit/modules/$1/conf/userconfig.xml"; }
status_of() { on node1 safekit status -m "$1" -o json; }
drill_of() { on node1 safekit drill --isolated -m "$1" -o json; }
main_pid() { on node1 systemctl show --property=MainPID --value "$1"; }

install_with_data() { # scenario
    serves_at "$1" 10.1.0.1
    "$1_install"
    await 120 "$1_write" 1
    echo 1 >"$work/$1.acknowledged"
}
protect() { # scenario
    step "protecting $1"
    install_with_data "$1"
    "$1_init" --ip "${vip[$1]}" --start
    paired "$1"
    expect '"outcome":"PASSED","steps"' on node1 safekit drill report --isolated -m "$1" -o json
    serves_at "$1" "${vip[$1]}"
    start_writer "$1"
    verify "$1"
}
# Only time can show that nothing is reported. The first comparison is confirmed after two minutes.
stays_quiet() { # scenarios
    local name end=$((SECONDS + ${USE_SECONDS:-150}))
    step "no warning appears"
    for name; do await 120 status_of "$name"; done
    while [ $SECONDS -lt $end ]; do
        sleep 30
        logged status.log on node1 safekit status
    done
}

# ---- MediaWiki with MariaDB, Apache, its job runner, a timer and a cron job

wiki_install() {
    both systemctl enable --now mariadb apache2 cron
    logged install.log on node1 php /var/lib/mediawiki/maintenance/install.php --confpath /etc/mediawiki --dbname wiki \
        --installdbuser root --installdbpass '' --dbuser wiki --dbpass secret --server http://wiki.example \
        --scriptpath /mediawiki --pass 'a long password' Handbook admin
    printf '%s\n' '$wgEnableUploads = true;' '$wgFileExtensions[] = "txt";' '$wgRateLimits = [];' '$wgJobRunRate = 0;' \
        >>"$work/node1/etc/mediawiki/LocalSettings.php"
    on node1 sh -c 'mkdir /tmp/upload && echo attachment >/tmp/upload/Plan.txt'
    logged upload.log on node1 runuser -u www-data -- php /var/lib/mediawiki/maintenance/importImages.php /tmp/upload
    put node1 /etc/cron.d/wiki <<<'* * * * * www-data /usr/local/bin/wiki-job cron'
    put node1 /usr/local/bin/wiki-job <<<$'#!/bin/sh\nlogger -t "wiki-$1" ran'
    on node1 chmod +x /usr/local/bin/wiki-job
    put node1 /etc/systemd/system/sitemap.service <<<$'[Service]\nType=oneshot\nUser=www-data\nExecStart=/usr/local/bin/wiki-job timer'
    put node1 /etc/systemd/system/sitemap.timer <<<$'[Timer]\nOnCalendar=minutely\nAccuracySec=1\n[Install]\nWantedBy=timers.target'
    logged enable.log on node1 systemctl enable --now mediawiki-jobrunner sitemap.timer
}
wiki_url=http://wiki.example/mediawiki
wiki_init() {
    refuses 'safekit init --services mariadb,apache2' mariadb.safe --ip 10.1.0.140 --services apache2
    init wiki --services mariadb,apache2,mediawiki-jobrunner --url $wiki_url/index.php/Main_Page "$@"
    expect 'value="/var/lib/mysql".*dir="%DIRECTORY%">.*dir="/var/lib/mediawiki"/>' userconfig wiki
}
wiki_write() { fetch wiki $wiki_url/api.php -d "action=edit&format=json&title=$1&text=$1&token=%2B%5C" | grep -q Success; }
wiki_read() { fetch wiki "$wiki_url/api.php?action=query&format=json&list=allpages&aplimit=500" | grep -oP '"title":"\K\d+'; }
wiki_check() {
    expect attachment fetch wiki -L $wiki_url/index.php/Special:FilePath/Plan.txt
    [ "$(at wiki)" != 10.1.0.2 ] || await 120 says '^cron timer $' jobs_run_on node2
}
jobs_run_on() { on "$1" journalctl -q -o cat --output-fields=SYSLOG_IDENTIFIER -t wiki-cron -t wiki-timer | cut -c 6- | sort -u; }
wiki_changes() {
    local database
    step "jobs run only on the primary"
    expect '^cron timer $' jobs_run_on node1
    expect '^ $' jobs_run_on node2

    step "one service is restarted"
    database=$(main_pid mariadb)
    logged restart.log on node1 safekit service restart apache2.service -m wiki
    expect '"custom.mariadb":"up"},"restarts":0.*"apache2"[^}]*},"restarts":1' on node1 safekit service list -m wiki -o json
    [ "$database" = "$(main_pid mariadb)" ] || fail "the database was restarted too"

    wiki_differs
    wiki_services
}
wiki_differs() {
    step "files that only PHP names are reported, and fail the drill"
    on node1 mkdir /opt/branding /srv/theme
    put node1 /etc/wiki-name <<<Intranet
    for file in /opt/branding/logo /srv/theme/colors; do put node1 $file <<<blue; done
    printf '%s\n' '$wgSitename = trim(@file_get_contents("/etc" . DIRECTORY_SEPARATOR . "wiki-name"));' \
        '@file_get_contents("/opt/branding/logo"); @file_get_contents("/srv/theme/colors");' |
        on node1 sh -c 'cat >>/etc/mediawiki/LocalSettings.php'
    await says '<title>Intranet' fetch wiki $wiki_url/index.php/Main_Page
    expect 'ISOLATED_DRILL_FAILED.*Intranet' drill_of wiki
    await_slowly 800 says 'copy-files /etc/wiki-name' status_of wiki
    status_of wiki | grep -oP 'safekit module (copy-files|add-directory)[^"]*' | sort -ru | sed '/add-dir/s/$/ --yes/' >"$work/advice"
    logged advice.log on node1 sh -ec "$(cat "$work/advice")"
    expect '^blue blue $' on node2 cat /opt/branding/logo /srv/theme/colors
    expect '"outcome":"PASSED","steps"' drill_of wiki
    expect INVALID_ARGUMENT on node1 safekit module copy-files /etc/ssh/ssh_host_ed25519_key -m wiki -o json
}
wiki_services() {
    step "a service is added and removed"
    both systemctl enable --now redis-server
    expect OK on node1 redis-cli set greeting hello
    logged add.log on node1 safekit module add-service redis-server -m wiki --yes
    expect hello on node1 redis-cli get greeting
    expect greeting on node2 grep -ao greeting /var/lib/redis/dump.rdb
    logged remove.log on node1 safekit module remove-service redis-server -m wiki --yes
    expect '^0 $' main_pid redis-server
    await 120 status_of wiki
}
await_slowly() { poll_interval=10 await "$@"; }

# ---- WordPress with MariaDB, PHP-FPM and nginx, which is set up in the console

blog_install() {
    put node1 /etc/nginx/sites-available/default <<'END'
server {
    listen 80;
    root /usr/share/wordpress;
    index index.php;
    location /wp-content { root /var/lib/wordpress; }
    location ~ \.php$ { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/php/php8.2-fpm.sock; }
}
END
    put node1 /etc/wordpress/config-blog.example.php <<<'<?php define("DB_PASSWORD", "secret"); define("WP_HTTP_BLOCK_EXTERNAL", true);'
    both systemctl enable --now mariadb php8.2-fpm nginx
    on node1 mariadb -e "create database wordpress; grant all on wordpress.* to wordpress@localhost identified by 'secret'"
    logged install.log fetch blog 'http://blog.example/wp-admin/install.php?step=2' \
        -d 'weblog_title=News&user_name=admin&admin_password=secret&admin_password2=secret&admin_email=admin@blog.example'
}
blog_init() {
    open_console
    logged browser.log outside env PASSWORD="$password" packaging/npm-run stack
    paired blog
    declare_local blog
    logged drill.log drill_of blog
}
# An upload has a row in the database and a file.
blog_write() {
    fetch blog http://blog.example/xmlrpc.php --data-binary "<methodCall><methodName>wp.uploadFile</methodName><params>
        $(printf '<param><value>%s</value></param>' 1 admin secret "<struct>$(printf '<member><name>%s</name><value>%s</value></member>' \
        name "$1.txt" type text/plain bits "<base64>$(base64 <<<"$1")</base64>")</struct>")</params></methodCall>" | grep -q attachment_id
}
blog_read() {
    local page=0
    while fetch blog "http://blog.example/?rest_route=/wp/v2/media&_fields=source_url&per_page=100&page=$((++page))" 2>/dev/null; do :; done |
        tr -d '\\' | grep -oP 'http[^"]*' | sed 's/^/url = /' | fetch blog -K -
}

# ---- Postfix and Dovecot with Debian's settings: a Unix user, an alias, and mbox files

mail_install() {
    on node1 sh -c 'useradd -m reader && echo reader:secret | chpasswd && echo "info: reader" >>/etc/aliases && newaliases'
    both systemctl enable --now postfix dovecot
    await imap '' -X 'CREATE Archive'
    printf '%s\n' '#!/bin/sh' 'runuser -u postfix -- echo ran' | put node1 /etc/cron.daily/queue
    printf '%s\n' '#!/usr/bin/perl' 'system("runuser -u postfix -- echo ran");' | put node1 /etc/cron.weekly/queue
    printf '%s\n' '#!/bin/sh' 'echo ran' | put node1 /etc/postfix/report
    on node1 chmod +x /etc/cron.{daily,weekly}/queue /etc/postfix/report
    on node1 ln -s /etc/postfix/report /etc/cron.monthly/queue
}
imap() { fetch mail -k -u reader:secret "imaps://mail.example/$1" "${@:2}"; } # folder, options
mail_init() { init mail --services postfix,dovecot "$@"; }
mail_write() { printf 'Subject: %s\r\n\r\n' "$1" | fetch mail smtp://mail.example/client --mail-from client@localhost --mail-rcpt info@localhost -T -; }
mail_subjects() {
    printf '%s\r\n' 'a LOGIN reader secret' 'b EXAMINE INBOX' 'c FETCH 1:* ENVELOPE' 'd LOGOUT' |
        client openssl s_client -quiet -connect "$(at mail):993" 2>/dev/null | grep -oP 'ENVELOPE \((NIL|"[^"]*") "\K\d+'
}
# Postfix acknowledges a mail when it is in the queue.
is_delivered() { [ -z "$(mail_subjects | sort | comm -23 "$work/mail.expected" -)" ]; }
mail_read() { await 400 is_delivered && mail_subjects; }
mail_check() { expect Archive imap ''; }
periodic_jobs_on() { on "$1" sh -ec 'for job in /etc/cron.*ly/queue; do $job; done; echo end'; }
mail_changes() {
    step "the scripts in /etc/cron.daily and its siblings run only on the primary"
    expect '^ran ran ran end $' periodic_jobs_on node1
    expect '^end $' periodic_jobs_on node2
    step "a new password reaches the secondary"
    on node1 chpasswd <<<reader:secret # With a new salt.
    await on node2 grep -qxF "$(on node1 getent shadow reader)" /etc/shadow
    step "a later user's password and mail directory reach the secondary"
    on node1 sh -ec 'useradd -m later; echo later:secret | chpasswd; runuser -u later -- sh -c "mkdir ~/mail && echo kept >~/mail/drafts"'
    await 300 on node2 grep -qx kept /home/later/mail/drafts
    await on node2 grep -qxF "$(on node1 getent shadow later)" /etc/shadow
    step "the secondary's local mail is delivered"
    on node2 runuser -u reader -- sh -c '{ printf "Subject: 2\n\n"; seq 100000; } | timeout 20 /usr/sbin/sendmail -FCron -i -oem info'
    echo 2 >>"$work/mail.acknowledged"
    verify mail
}
mail_released() {
    both sh -c '! grep -q SafeKit /usr/sbin/sendmail && [ -z "$(dpkg-divert --list /usr/sbin/sendmail)" ]'
    on node2 sh -c '! grep is-active /etc/cron.daily/queue /etc/cron.weekly/queue'
    expect '^end $' periodic_jobs_on node1
}

# ---- RabbitMQ

broker_install() {
    both systemctl enable --now rabbitmq-server
    logged user.log on node1 sh -c 'rabbitmqctl add_user shop secret && rabbitmqctl set_permissions shop ".*" ".*" ".*"'
}
broker_init() { init broker --services rabbitmq-server "$@"; }
amqp() { outside timeout 30 /usr/bin/python3 tests/applications/amqp-client "$(at broker)" "$@"; }
broker_write() { amqp "$1"; }
broker_read() { amqp; }
broker_changes() {
    step "without its fixed name, the standby's broker starts empty and fails the drill"
    on node1 sed -i 's/^NODENAME/#OFF&/' /etc/rabbitmq/rabbitmq-env.conf
    expect 'ISOLATED_DRILL_FAILED.*rabbit@node1.*rabbit@node2' drill_of broker
    on node1 sed -i 's/^#OFF//' /etc/rabbitmq/rabbitmq-env.conf
}
