#!/bin/sh
# Runs a command as a container would, in a mount namespace that the caller has created: with a read-only root that has
# this machine's programs and the given mounts.
#
#   container.sh ROOT USER:GROUP [SOURCE TARGET ro|rw]... -- COMMAND...
set -eu
root=$1 user=$2
shift 2
mount -t tmpfs -o mode=0755 image "$root"
mkdir "$root/etc"
echo 'hosts: files' >"$root/etc/nsswitch.conf"
for folder in /bin /dev /etc/alternatives /etc/ssl /lib /lib64 /proc /sbin /sys /usr; do
    if [ -L "$folder" ]; then
        cp -P "$folder" "$root$folder"
    elif [ -d "$folder" ]; then
        mkdir "$root$folder"
        mount --rbind "$folder" "$root$folder"
    fi
done
while [ "$1" != -- ]; do
    mkdir -p "$root${2%/*}"
    if [ -d "$1" ]; then mkdir "$root$2"; else touch "$root$2"; fi
    mount --bind -o "$3" "$1" "$root$2"
    shift 3
done
shift
mount -o remount,bind,ro "$root"
exec chroot ${user:+"--userspec=$user"} "$root" "$@"
