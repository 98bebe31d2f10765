# shellcheck shell=bash disable=SC2034,SC2154 # It shares variables with the script that sources it.
# Sourced by the scripts in Tests/EndToEnd/Packages. Sets engine (podman or docker) and compose_command, and builds the image.

swift_image=${CASECLUSTER_SWIFT_IMAGE:-docker.io/library/swift:6.3-bookworm}
runtime_image=docker.io/library/debian:bookworm-slim
made_image=localhost/casecluster-base:bookworm
# The tools that this test installs for itself.
own_tools=$PWD/.build/container-tools

skip() {
    echo "$1"
    exit 77 # The tests count this code as skipped.
}

install_engine() {
    if ! command -v apt-get >/dev/null || [ "$(id -u)" != 0 ]; then
        skip "--install works on Debian, as root"
    fi
    echo "installing podman, and what it needs to build images and to name containers"
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
        podman podman-compose buildah runc netavark aardvark-dns iptables debootstrap caddy >/dev/null
    if [ -d /run/systemd/system ]; then systemctl disable --now caddy; fi
}

configure_podman() {
    # Debian 12's podman may change its bridge's MAC address when a container starts or ends. Unless the kernel announces that,
    # the other containers lose their gateway, and with it DNS. The setting stays until a reboot, since another test may rely on it.
    local announce=/proc/sys/net/ipv4/conf/all/arp_notify
    if command -v podman >/dev/null && [ -w $announce ] && [ "$(<$announce)" = 0 ]; then
        echo "setting net.ipv4.conf.all.arp_notify to 1, as Deploy/Guide/operations/running.md says"
        echo 1 >$announce
    fi
    # Without systemd, podman's default cgroup manager and event log don't work.
    if [ -d /run/systemd/system ] || [ -n "${CONTAINERS_CONF:-}" ]; then return; fi
    mkdir -p "$own_tools"
    cat >"$own_tools/containers.conf" <<'CONF'
[engine]
runtime="runc"
cgroup_manager="cgroupfs"
events_logger="file"
[containers]
default_ulimits=["nofile=20000:20000","nproc=1000:1000"]
CONF
    export CONTAINERS_CONF=$own_tools/containers.conf
}

works() { command -v "$1" >/dev/null && "$1" info >/dev/null 2>&1; }

find_engine() {
    if [ -n "$install" ] && ! works docker && ! hash podman podman-compose caddy 2>/dev/null; then install_engine; fi
    configure_podman
    engine=
    local candidate
    for candidate in ${CASECLUSTER_ENGINE:-podman docker}; do
        if works "$candidate"; then
            engine=$candidate
            break
        fi
    done
    [ -n "$engine" ] || skip "no container engine runs here, neither podman nor docker (try --install)"
    if [ "$engine" = docker ]; then
        docker compose version >/dev/null 2>&1 || skip "docker is here without its compose"
        compose_command=(docker compose)
        return
    fi
    command -v podman-compose >/dev/null || skip "podman is here without podman-compose (try --install)"
    compose_command=(podman-compose)
}

has_image() { $engine image inspect "$1" >/dev/null 2>&1; }
pull() { timeout "$2" "$engine" pull --quiet "$1" >/dev/null 2>&1; } # image, seconds

# Uses Debian's slim image if it is present or can be pulled. Otherwise builds a base image from
# Debian's packages.
find_runtime() {
    if has_image "$runtime_image"; then return; fi
    if has_image "$made_image"; then
        runtime_image=$made_image
        return
    fi
    if pull "$runtime_image" 120; then return; fi
    if ! command -v debootstrap >/dev/null || [ "$(id -u)" != 0 ]; then
        skip "no base image: $runtime_image can't be fetched, and there is no debootstrap"
    fi
    echo "  no registry: the base image is made by debootstrap"
    # The subshell removes the folder (about 300 MB) however it exits.
    (
        root=$(mktemp -d "${TMPDIR:-/tmp}/casecluster-base.XXXXXX")
        trap 'rm -rf "$root" "$root.log"' EXIT
        debootstrap --variant=minbase bookworm "$root" >"$root.log" 2>&1 ||
            { tail -n 5 "$root.log"; exit 1; }
        rm -rf "$root"/var/cache/apt/archives/*.deb "$root"/var/lib/apt/lists/*
        tar -C "$root" -c . | $engine import - "$made_image" >/dev/null 2>&1
    ) || exit 1
    runtime_image=$made_image
}

build_image() { # image name, directory of prebuilt programs
    find_runtime
    local options=()
    if has_image "$swift_image" || pull "$swift_image" 600; then
        echo "  the programs are built inside, on $swift_image: some 30 minutes"
    else
        options=(--build-context package=.build/packages)
        echo "  skipped: building the programs inside ($swift_image can't be fetched); those of $2 are taken"
        if [ ! -x "$2/programs" ]; then Deploy/Scripts/prepare && Deploy/Scripts/build; fi
        CASECLUSTER_BIN=$2 Deploy/Scripts/package --fast deb
    fi
    # Only the older docker image format supports health checks. Docker uses it by default.
    if [ "$engine" = podman ]; then options+=(--format docker); fi
    $engine build "${options[@]}" --file Deploy/Container/Containerfile --tag "$1" \
        --build-arg SWIFT_IMAGE="$swift_image" \
        --build-arg RUNTIME_IMAGE="$runtime_image" . >"$work/build.out" 2>&1 ||
        { tail -n 20 "$work/build.out"; exit 1; }
}

# Makes an image of one of this machine's programs, so that no registry is needed.
wrap_program() { # image name, program, further lines of the Dockerfile
    mkdir "$work/$2"
    cp "$(command -v "$2")" "$work/$2"
    printf '%s\n' "FROM $runtime_image" "COPY $2 /bin/" "${@:3}" >"$work/$2/Dockerfile"
    $engine build --quiet --tag "$1" "$work/$2" >/dev/null
}

# Podman caches every build step as an unnamed image. The steps of this build are never reused.
remove_steps() { # the build's output
    if [ "$engine" != podman ] || [ ! -e "$1" ]; then return; fi
    local step
    for step in $(sed -n 's/^--> \([0-9a-f]*\)$/\1/p' "$1" | tac); do
        podman rmi "$step" >/dev/null 2>&1 || true
    done
}

# With cgroups v1, freezing a busy container may fail (runc: "unable to freeze"). Retry, then stop
# it with a signal, which is equivalent for a single-process container.
pause() { # its name
    local _
    for _ in 1 2 3 4 5; do
        if $engine pause "$1" >/dev/null 2>&1; then return; fi
        sleep 0.5
    done
    echo "  (the engine could not freeze it: stopped by a signal)"
    $engine kill --signal STOP "$1" >/dev/null
}
unpause() {
    $engine unpause "$1" >/dev/null 2>&1 || $engine kill --signal CONT "$1" >/dev/null
}

# Podman schedules health checks through systemd, which may be missing. If so, run the check here.
is_healthy() {
    if [ "$engine" = podman ]; then
        podman healthcheck run "$1"
    else
        [ "$(docker inspect --format '{{.State.Health.Status}}' "$1")" = healthy ]
    fi
}
