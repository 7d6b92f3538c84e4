# shellcheck shell=bash disable=SC2154
# Takes the native parts of a release from Debian 13, for every architecture, without installing a package.
# For each architecture, $work/debian/ARCHITECTURE gets: runtime (Java), glibc, base (the files of an image), etcd,
# and their SBOM entries as java.json, glibc.json, base.json and etcd.json.

java_packages=(openjdk-25-jre-headless openjdk-25-jdk-headless)
base_packages=(busybox libc6 libgcc-s1 libstdc++6 zlib1g)
# Camel and Kafka need most of java.se, and jdk.unsupported.
java_modules=java.se,jdk.charsets,jdk.httpserver,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth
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
    purl: "pkg:deb/debian/\(.[0] | @uri)@\(.[1] | @uri)?arch=\(.[2])&distro=debian-13"
  }]}' >"$folder.json"
}

jdk_of() { echo "$work/debian/$1/java/usr/lib/jvm/java-25-openjdk-$1"; }

# Runs an unpacked program with the libraries of Debian 13, which may be newer than those of this machine.
run_unpacked() {
  local libraries=("$work/debian/$(dpkg --print-architecture)"/base/usr/lib/*-linux-gnu)
  "${libraries[0]}"/ld-linux-* --library-path "${libraries[0]}" "$@"
}

# Points the links of an unpacked Java at its own settings, instead of those in this machine's /etc.
relink_settings() {
  local link
  find "$(jdk_of "$1")" -lname '/etc/*' | while read -r link; do
    ln -sfn "$work/debian/$1/java$(readlink "$link")" "$link"
  done
}

link_runtime() {
  local jdk runtime=$work/debian/$1/runtime library
  jdk=$(jdk_of "$1")
  # jlink must have the version of the modules, so it comes from the same packages
  run_unpacked "$(jdk_of "$(dpkg --print-architecture)")/bin/jlink" -J-XX:+UseSerialGC --module-path "$jdk/jmods" \
    --add-modules "$java_modules" --no-header-files --no-man-pages --output "$runtime"
  # the libraries in Debian's modules have debug symbols; those of its JRE have none
  (cd "$runtime" && find lib -name '*.so') | while read -r library; do
    [[ ! -f $jdk/$library ]] || cp "$jdk/$library" "$runtime/$library"
  done
  cp "$work/debian/$1"/java/usr/share/doc/openjdk-25-jre-headless/copyright "$runtime/legal/"
  chmod -R u+w "$runtime"
}

# Adds what every image has to a folder of unpacked packages, and removes their documents except for the licenses.
finish_base() {
  local base=$1 folder program
  find "$base/usr/share/doc" \( -type l -o -type f ! -name copyright \) -delete
  for folder in bin lib lib64; do
    [[ ! -d $base/usr/$folder ]] || ln -s usr/$folder "$base/$folder"
  done
  for program in $(run_unpacked "$work/debian/$(dpkg --print-architecture)/base/usr/bin/busybox" --list); do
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
      "${DEBIAN_MIRROR:-http://deb.debian.org/debian} trixie" \
      "${DEBIAN_SECURITY_MIRROR:-http://deb.debian.org/debian-security} trixie-security" >"$state/sources.list"
    apt_for "$architecture" --error-on=any update
    unpack "$architecture" java "${java_packages[@]}"
    unpack "$architecture" base "${base_packages[@]}"
    unpack "$architecture" glibc libc6
    unpack "$architecture" etcd etcd-server
    relink_settings "$architecture"
  done
  for architecture in "${architectures[@]}"; do
    link_runtime "$architecture"
    make_base "$architecture"
  done
}

# Copies Java into an archive, with the glibc that release/java starts it with on older systems.
install_runtime() {
  local runtime=$2/runtime glibc=$work/debian/$1/glibc/usr
  cp -rL "$work/debian/$1/runtime" "$runtime"
  mv "$runtime/bin/java" "$runtime/bin/java.bin"
  cp "$source/release/java" "$runtime/bin/"
  mkdir "$runtime/glibc"
  cp "$glibc"/lib/*-linux-gnu/ld-linux-* "$runtime/glibc/ld.so"
  cp "$glibc"/lib/*-linux-gnu/lib{c,dl,m,pthread,rt}.so.? "$glibc/share/doc/libc6/copyright" "$runtime/glibc/"
}

# Copies etcd to the folder in which `qonnect demo` looks for it, which is named as uname names the machine.
install_etcd() {
  local -A machine=([amd64]=x86_64 [arm64]=aarch64)
  local folder=$2/Linux-${machine[$1]} etcd=$work/debian/$1/etcd
  mkdir "$folder"
  cp "$etcd/usr/bin/etcd" "$etcd/usr/share/doc/etcd-server/copyright" "$folder/"
}
