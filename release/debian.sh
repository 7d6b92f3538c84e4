# shellcheck shell=bash disable=SC2154
# Takes the native parts of a release from Debian 12, for every architecture, without installing or running a package.
# For each architecture, $work/debian/ARCHITECTURE gets: runtime (Java), base (the files of an image), etcd, and their
# SBOM entries as java.json, base.json and etcd.json.

java_packages=(openjdk-17-jre-headless openjdk-17-jdk-headless)
base_packages=(busybox libc6 libgcc-s1 libstdc++6 zlib1g)
# Camel and Kafka need most of java.se, and jdk.unsupported.
java_modules=java.se,jdk.charsets,jdk.crypto.ec,jdk.httpserver,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth
java_modules+=,jdk.security.jgss,jdk.unsupported,jdk.zipfs
# Java searches the class path for each of its security providers that is missing, and would load all of Bouncy Castle on the way.
java_modules+=,java.smartcardio,jdk.crypto.cryptoki

# Runs apt-get for an architecture, with a state of its own.
apt_for() {
  local state=$work/debian/$1/apt
  apt-get -qq -o Dir::State="$state" -o Dir::State::status=/dev/null -o Dir::Cache="$state" \
    -o Dir::Etc::SourceList="$state/sources.list" -o Dir::Etc::SourceParts=/dev/null -o APT::Sandbox::User="$(id -un)" \
    -o APT::Architecture="$1" -o APT::Architectures="$1" -o Acquire::Check-Valid-Until=false "${@:2}" >&2
}

# Unpacks packages into a folder and lists them for the SBOM: unpack ARCHITECTURE FOLDER PACKAGE...
unpack() {
  local folder=$work/debian/$1/$2 file
  mkdir -p "$folder" "$folder.debs"
  (cd "$folder.debs" && apt_for "$1" download "${@:3}")
  for file in "$folder.debs"/*.deb; do
    dpkg-deb --extract "$file" "$folder"
    # shellcheck disable=SC2016
    dpkg-deb --show --showformat='${Package} ${Version} ${Architecture}\n' "$file"
  done | jq --raw-input --slurp '{components: [split("\n")[] | select(. != "") | split(" ") | {
    type: "library", name: .[0], version: .[1],
    purl: "pkg:deb/debian/\(.[0] | @uri)@\(.[1] | @uri)?arch=\(.[2])&distro=debian-12"
  }]}' >"$folder.json"
}

jdk_of() { echo "$work/debian/$1/java/usr/lib/jvm/java-17-openjdk-$1"; }

link_runtime() {
  local jdk runtime=$work/debian/$1/runtime library
  jdk=$(jdk_of "$1")
  # jlink must have the version of the modules, so it comes from the same packages
  "$(jdk_of "$(dpkg --print-architecture)")/bin/jlink" -J-XX:+UseSerialGC --module-path "$jdk/jmods" \
    --add-modules "$java_modules" --no-header-files --no-man-pages --output "$runtime"
  # the libraries in Debian's modules have debug symbols; those of its JRE have none
  (cd "$runtime" && find lib -name '*.so') | while read -r library; do
    [[ ! -f $jdk/$library ]] || cp "$jdk/$library" "$runtime/$library"
  done
  cp "$work/debian/$1"/java/usr/share/doc/openjdk-17-jre-headless/copyright "$runtime/legal/"
  chmod -R u+w "$runtime"
}

# Adds what every image has to a folder of unpacked packages, and removes their documents except for the licenses.
finish_base() {
  local base=$1 program
  find "$base/usr/share/doc" \( -type l -o -type f ! -name copyright \) -delete
  for program in $("$work/debian/$(dpkg --print-architecture)/busybox" --list); do
    [[ -e $base/bin/$program ]] || ln -s busybox "$base/bin/$program"
  done
  mkdir -p "$base/etc"
  install -d -m 1777 "$base/tmp"
  printf 'root:x:0:0::/:/bin/false\nqonnect:x:10001:10001::/nonexistent:/bin/sh\n' >"$base/etc/passwd"
  printf 'root:x:0:\nqonnect:x:10001:\n' >"$base/etc/group"
  printf 'passwd: files\ngroup: files\nhosts: files dns\n' >"$base/etc/nsswitch.conf"
}

make_base() {
  local base=$work/debian/$1/base
  rm -rf "$base"/usr/lib/*/gconv "$base"/usr/share/{gcc,gdb,initramfs-tools,lintian,man}
  finish_base "$base"
  mkdir -p "$base/opt/qonnect"
  cp -r "$work/debian/$1/runtime" "$base/opt/qonnect/"
}

fetch_debian() {
  local architecture state
  for architecture in "${architectures[@]}"; do
    state=$work/debian/$architecture/apt
    mkdir -p "$state/lists/partial"
    printf 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s main\n' \
      "${DEBIAN_MIRROR:-http://deb.debian.org/debian} bookworm" \
      "${DEBIAN_SECURITY_MIRROR:-http://deb.debian.org/debian-security} bookworm-security" >"$state/sources.list"
    apt_for "$architecture" --error-on=any update
    unpack "$architecture" java "${java_packages[@]}"
    unpack "$architecture" base "${base_packages[@]}"
    unpack "$architecture" etcd etcd-server
    cp "$work/debian/$architecture/base/bin/busybox" "$work/debian/$architecture/"
  done
  for architecture in "${architectures[@]}"; do
    link_runtime "$architecture"
    make_base "$architecture"
  done
}

# Copies etcd to the folder in which `qonnect demo` looks for it, which is named as uname names the machine.
install_etcd() {
  local -A machine=([amd64]=x86_64 [arm64]=aarch64)
  local folder=$2/Linux-${machine[$1]} etcd=$work/debian/$1/etcd
  mkdir "$folder"
  cp "$etcd/usr/bin/etcd" "$etcd/usr/share/doc/etcd-server/copyright" "$folder/"
}
