# shellcheck shell=bash
# An application of three services: Apache, a shop that needs 45 s after an unclean end, and a job runner
# that exits by design. The shop needs /opt/dependency to start, and writes to its data for each order.
install_shop() { # host
    on "$1" mkdir -p /srv/volume/shop /opt/shop/cgi-bin /opt/dependency
    put "$1" /opt/shop/cgi-bin/order <<'END'
#!/bin/sh
if echo order | dd of=/srv/volume/shop/orders oflag=append conv=notrunc,fsync status=none; then printf '\r\nstored\n'; fi
END
    put "$1" /opt/shop/run <<'END'
#!/bin/sh -e
cd /opt/dependency
if [ -e /srv/volume/shop/unclean ]; then sleep 45 && rm /srv/volume/shop/unclean; fi
echo $$ >/srv/volume/shop/pid
exec busybox httpd -f -p 8080 -h /opt/shop
END
    on "$1" chmod +x /opt/shop/run /opt/shop/cgi-bin/order
    shop_unit "$1" shop /opt/shop/run on-failure 5
    shop_unit "$1" jobs 'sh -c "test -d /opt/dependency -a ! -e /opt/no-jobs && exec sleep 20"' always 15
    logged shop.log on "$1" systemctl enable --now apache2 shop jobs
    await sells "$(address_of "$1")"
}
shop_unit() { # host, name, ExecStart, Restart, RestartSec
    printf '%s\n' '[Service]' "ExecStart=$3" "Restart=$4" "RestartSec=$5" '[Install]' WantedBy=multi-user.target |
        put "$1" "/etc/systemd/system/$2.service"
}
protect_shop() { # further options of init
    init shop --ip 10.1.0.130 --directory /srv/volume/shop --services shop,apache2,jobs --ports 8080 \
        --url http://shop.example/index.html "$@"
    logged start.log on node1 safekit module start -m shop --source node1 --discard
    paired shop
}
fetch() { outside curl --noproxy '*' -fsS -m 5 "$@"; }
sells() { fetch -o /dev/null "http://$1/" && [[ $(fetch "http://$1:8080/cgi-bin/order") = *stored ]]; } # address
main_pid() { on "$1" systemctl show --property=MainPID --value "$2"; }                                  # host, unit
signal() { on "$1" systemctl kill --kill-who=main --signal="$3" "$2"; }                                # host, unit, signal
