#!/usr/bin/env bash
# Records the logs of a real etcd cluster while a fault is injected.
#   sudo tests/recordings/record.sh OUT SCENARIO...
# Writes one directory per scenario under OUT, with one log per member. Requires root, etcd-server,
# etcd-client, iproute2, curl, iptables and, for slow disks, strace. Each member runs in its own
# network namespace. A scenario takes about twenty seconds.
# MEMBERS, FLAGS and NET (10.78.NET.0/24) can be set in the environment.
set -u
OUT=$(realpath -m "$1"); shift
MEMBERS=${MEMBERS:-3} FLAGS=${FLAGS:---logger=zap} NET=${NET:-0}
declare -A PID

# --- building blocks ------------------------------------------------------------------------------
start() { # N [flags]: starts or restarts member N
  local n=$1; shift
  [ -e "/run/netns/$BR-$n" ] || machine "$n"
  ip netns exec "$BR-$n" etcd --name "m$n" --data-dir "$BASE/m$n" --log-outputs=stderr \
    --listen-client-urls "http://$IP.$n:2379" --advertise-client-urls "http://$IP.$n:2379" \
    --listen-peer-urls "http://$IP.$n:2380" --initial-advertise-peer-urls "http://$IP.$n:2380" \
    --initial-cluster "$CLUSTER" --initial-cluster-state new --initial-cluster-token demo \
    $FLAGS "$@" >>"$DIR/m$n.log" 2>&1 &
  PID[$n]=$!
}
end() { kill "-$2" "${PID[$1]}" 2>/dev/null; wait "${PID[$1]}" 2>/dev/null; unset "PID[$1]"; } # N TERM|KILL
pause() { kill -STOP "${PID[$1]}"; sleep "$2"; kill -CONT "${PID[$1]}"; }                      # N SECONDS
cut_off() { ip link set "$BR-v$1" down; sleep "$2"; ip link set "$BR-v$1" up; }               # N SECONDS
mute() { # N SECONDS: drops all outgoing packets of member N, but not incoming ones
  local i; for i in $(seq "$MEMBERS"); do ip -n "$BR-$1" neigh replace "$IP.$i" lladdr 02:00:00:00:00:99 dev eth0 nud permanent; done
  sleep "$2"; ip -n "$BR-$1" neigh flush dev eth0 nud permanent
}
slow_disk() { # N SECONDS: delays each sync of member N by SECONDS
  timeout "$2" strace -f -qq -o /dev/null -e trace=fdatasync -e "inject=fdatasync:delay_enter=$2000000" -p "${PID[$1]}" &
  local tracer=$!; sleep 0.3; put 3; wait $tracer
}
fill() { dd if=/dev/zero of="$BASE/m$1/other" bs=1M; } # N: fills the disk of member N
drop() { ip netns exec "$BR-$1" iptables "$2" INPUT "${@:3}" -j DROP; } # N -A|-D [CONDITIONS]: adds or deletes a rule that drops packets to N
part() { for a in $1; do for b in $2; do drop "$a" "$3" -s "$IP.$b"; drop "$b" "$3" -s "$IP.$a"; done; done; } # MEMBERS MEMBERS -A|-D
ctl() { ETCDCTL_API=3 timeout 9 etcdctl --endpoints "$(ends)" --command-timeout 6s "$@"; }
put() { # COUNT: performs COUNT sequential writes
  local url; url="http://$IP.$(leader):2379/v3/kv/put"
  for i in $(seq "$1"); do printf 'next\nurl="%s"\noutput=/dev/null\ndata="{\\"key\\":\\"a%03d\\",\\"value\\":\\"eA==\\"}"\n' "$url" $((i % 1000)); done |
    curl -s -m 9 -K - >/dev/null
}
status() { ETCDCTL_API=3 timeout 3 etcdctl --endpoints "http://$IP.$1:2379" endpoint status 2>/dev/null; }
id() { status "$1" | cut -d, -f2 | tr -d ' '; }
leader() { for i in "${!PID[@]}"; do case "$(status "$i")" in *"B, true,"*) echo "$i"; return;; esac; done; }
next() { echo $(( $1 % MEMBERS + 1 )); }

# --- scenarios ------------------------------------------------------------------------------------
killed() { l=$(leader); end "$l" KILL; sleep 3; start "$l"; sleep 3; }
paused() { l=$(leader); pause "$l" 4; sleep 2; pause "$(next "$l")" 3; sleep 2; }
slow-disk() { l=$(leader); slow_disk "$l" 3; sleep 3; }
partition() { l=$(leader); cut_off "$l" 8; sleep 4; }
follower-cut-off() { f=$(next "$(leader)"); cut_off "$f" 8; sleep 4; }
mute-leader() { l=$(leader); mute "$l" 8; sleep 4; }
hand-over() { l=$(leader); ETCDCTL_API=3 etcdctl --endpoints "http://$IP.$l:2379" move-leader "$(id "$(next "$l")")"; sleep 2
  l=$(leader); end "$l" TERM; sleep 3; start "$l"; sleep 2; }
removed() { sleep 5; l=$(leader); f=$(next "$l"); ctl member remove "$(id "$f")"; sleep 4; ctl member remove "$(id "$l")"; sleep 5; }
snapshot() { l=$(leader); f=$(next "$l"); end "$f" KILL; put 6000; start "$f"; sleep 5; }
foreign() { end 3 TERM; rm -rf "$BASE/m3"; : >"$DIR/m3.log"; start 3 --initial-cluster-token other; sleep 6; }
quorum-lost() { l=$(leader); a=$(next "$l"); b=$(next "$a"); end "$a" KILL; sleep 1; end "$b" KILL; sleep 6; start "$a"; sleep 3; }
alone() { for i in $(seq 2 "$MEMBERS"); do end "$i" KILL; rm -f "$DIR/m$i.log"; done; end 1 KILL; rm -rf "$BASE"/m? "$DIR/m1.log"; start 1; sleep 9; }
damaged() { f=$(next "$(leader)"); end "$f" TERM; cp -r "$BASE/m$f" "$BASE/old"; start "$f"; sleep 2; put 20
  end "$f" KILL; rm -rf "$BASE/m$f"; mv "$BASE/old" "$BASE/m$f"; start "$f"; sleep 4; }
stopped-all() { for i in "${!PID[@]}"; do end "$i" KILL & done; wait; PID=(); sleep 2; for i in $(seq "$MEMBERS"); do start "$i"; done; sleep 3; }
# The following recordings keep only the relevant lines, and some omit the final shutdown.
cut-in-two() { l=$(leader); f=$(next "$l"); rest=$(seq "$MEMBERS" | grep -v -e "$l" -e "$f"); part "$l $f" "$rest" -A; sleep 15; part "$l $f" "$rest" -D; sleep 6; } # MEMBERS=5
woke-up-late() { for seconds in 0.8 3 30; do pause "$(leader)" $seconds; sleep 4; done; }
pre-vote() { l=$(leader); cut_off "$l" 9; sleep 5; cut_off "$(next "$(leader)")" 8; sleep 4; } # FLAGS="--logger=zap --pre-vote"
grown() { for i in 2 3; do CLUSTER+=",m$i=http://$IP.$i:2380"; ctl member add "m$i" --peer-urls="http://$IP.$i:2380"; sleep 4
  start "$i" --initial-cluster-state existing; sleep 6; done; end "$(leader)" KILL; sleep 4; } # MEMBERS=1
firewall() { for i in 1 2 3; do end "$i" KILL; done; rm -rf "$BASE"/m? "$DIR"/*; part "1 2 3" "1 2 3" -A; for i in 1 2 3; do start "$i"; done; sleep 14; }
two-stopped() { end "$(leader)" TERM; sleep 5; end "$(leader)" INT; sleep 6; }
founded-again() { f=$(next "$(leader)"); end "$f" TERM; rm -rf "$BASE/m$f"; start "$f" --initial-cluster "m$f=http://$IP.$f:2380"; sleep 12; }
wiped() { f=$(next "$(leader)"); end "$f" KILL; rm -rf "$BASE/m$f"; start "$f"; sleep 5; }
lossy() { l=$(leader); half=(-m statistic --mode random --probability 0.6); drop "$l" -A "${half[@]}"; sleep 20; drop "$l" -D "${half[@]}"; sleep 5; }
slow-timers() { l=$(leader); end "$l" KILL; sleep 14; start "$l"; sleep 4; pause "$(leader)" 12; sleep 4; } # --heartbeat-interval=500 --election-timeout=5000
started-twice() { l=$(leader); first=${PID[$l]}; start "$l"; sleep 5; PID[$l]=$first; }
# These were recorded with etcd 3.5.30, all members on the loopback of one namespace.
again() { for _ in $(seq "$2"); do start "$1"; sleep 2; done; } # N TIMES
full-disk() { l=$(leader); fill "$l"; put 3000; sleep 20; again "$l" 3; } # each data directory is a tmpfs of 150 MB
bad-database() { f=$(next "$(leader)"); end "$f" TERM; dd if=/dev/urandom of="$BASE/m$f/member/snap/db" bs=4096 count=3 conv=notrunc; again "$f" 5; }
killed-often() { l=$(leader); for _ in 1 2 3 4 5 6; do sleep 3; end "$l" KILL; start "$l"; done; sleep 3; }
port-taken() { f=$(next "$(leader)"); end "$f" TERM; ip netns exec "$BR-$f" python3 -m http.server 2380 --bind "$IP.$f" & again "$f" 4; kill $!; }
majority-down() { l=$(leader); f=$(next "$l"); end "$f" TERM; sleep 6; end "$l" KILL; sleep 15; start "$f"; start "$l"; sleep 5; }
unequal-members() { ctl member add m4 --peer-urls="http://$IP.4:2380"; for _ in 1 2 3; do start 4 --initial-cluster "m1=http://$IP.1:2380,m4=http://$IP.4:2380"; sleep 3; done; }
one-link() { l=$(leader); f=$(next "$l"); part "$l" "$f" -A; sleep 12; part "$l" "$f" -D; sleep 6; }
deaf-leader() { l=$(leader); drop "$l" -A; sleep 12; drop "$l" -D; sleep 6; }
flapping() { l=$(leader); for _ in 1 2 3 4; do cut_off "$l" 2; sleep 3; done; sleep 3; }
expired() { sleep 12; for i in 1 2 3; do end "$i" TERM; sleep 1; start "$i"; sleep 2; done; sleep 12; } # peers use certificates that expire after 14 s

# --- one recording --------------------------------------------------------------------------------
machine() {
  ip netns add "$BR-$1"; ip link add "$BR-v$1" type veth peer name eth0 netns "$BR-$1"; ip link set "$BR-v$1" master "$BR" up
  ip -n "$BR-$1" addr add "$IP.$1/24" dev eth0; ip -n "$BR-$1" link set eth0 up; ip -n "$BR-$1" link set lo up
}
ends() { for i in "${!PID[@]}"; do printf 'http://%s.%s:2379,' "$IP" "$i"; done | sed 's/,$//'; }
clean() {
  for i in "${!PID[@]}"; do kill -CONT "${PID[$i]}" 2>/dev/null; kill -KILL "${PID[$i]}" 2>/dev/null; done
  for i in $(seq 9); do ip link del "$BR-v$i" 2>/dev/null; ip netns del "$BR-$i" 2>/dev/null; done
  ip link del "$BR" 2>/dev/null; rm -rf "$BASE"
}
record() {
  DIR=$OUT/$1 BASE=$(mktemp -d) BR=eL$NET IP=10.78.$NET; PID=()
  trap clean EXIT
  rm -rf "$DIR"; mkdir -p "$DIR"
  ip link add "$BR" type bridge; ip addr add "$IP.254/24" dev "$BR"; ip link set "$BR" up
  CLUSTER=$(for i in $(seq "$MEMBERS"); do printf 'm%s=http://%s.%s:2380,' "$i" "$IP" "$i"; done); CLUSTER=${CLUSTER%,}
  for i in $(seq "$MEMBERS"); do start "$i"; done
  sleep 3; put 5; "$1"; sleep 1
  for i in "${!PID[@]}"; do kill -TERM "${PID[$i]}" 2>/dev/null; sleep 0.4; done
  for i in "${!PID[@]}"; do wait "${PID[$i]}" 2>/dev/null; done
  PID=(); clean; sed -i "s#$BASE/m[0-9]*#/var/lib/etcd#g" "$DIR"/*.log; wc -l "$DIR"/*.log | tail -1
}
for scenario in "$@"; do echo "$scenario"; record "$scenario"; done
