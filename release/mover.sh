# shellcheck shell=bash disable=SC2154
# Makes the files of the mover's image for every architecture: restic, busybox and the certificates of public authorities.
# Go builds restic from its module, in the version that the agent is tested with. For each architecture, $work/debian/ARCHITECTURE gets:
# mover (the files), and their SBOM entries as mover.json and restic.json.

restic_module=github.com/restic/restic@v0.18.1
restic_sum=h1:XmTfPA6+cUP2hPKXjUhHTj0GNfoWM1G1uhf+Ssg/j1M=
# One version of Go, so that the same commit gives the same bytes.
go_version=1.27.5

# Prints the folder of Go's toolchain. Any Go can download another as a module, whose files are not executable.
go_toolchain() {
  local folder
  if [[ $(go env GOVERSION) == "go$go_version" ]]; then
    go env GOROOT
    return
  fi
  folder=$(GOMODCACHE=$work/go GOFLAGS=-modcacherw \
    go mod download -json "golang.org/toolchain@v0.0.1-go$go_version.linux-$(go env GOARCH)" | jq -r .Dir)
  chmod +x "$folder"/bin/* "$folder"/pkg/tool/*/*
  find "$folder/src" -name _go.mod -execdir mv _go.mod go.mod \;
  echo "$folder"
}

# Lists a Go program's modules and standard library for the SBOM: go_components GO PROGRAM
go_components() {
  { echo "stdlib v$go_version"; echo "${restic_module/@/ }"; "$1" version -m "$2" | awk '$1 == "dep" {print $2, $3}'; } |
    jq --raw-input --slurp '{components: [split("\n")[] | select(. != "") | split(" ") | {
      type: "library", name: .[0], version: .[1], purl: "pkg:golang/\(.[0])@\(.[1] | @uri)"
    }]}'
}

make_mover() (
  cd "$work" || exit
  export GOTOOLCHAIN=local CGO_ENABLED=0
  go=$(go_toolchain)/bin/go
  module=$("$go" mod download -json "$restic_module")
  [[ $(jq -r .Sum <<<"$module") == "$restic_sum" ]] || fail "$restic_module does not have the checksum $restic_sum."
  cd "$(jq -r .Dir <<<"$module")" || exit
  for architecture in "${architectures[@]}"; do
    root=$work/debian/$architecture/mover
    unpack "$architecture" mover busybox-static ca-certificates
    cat "$root"/usr/share/ca-certificates/mozilla/*.crt >"$root/etc/ssl/certs/ca-certificates.crt"
    rm -rf "$root"/etc/ca-certificates "$root"/usr/sbin "$root"/usr/share/{ca-certificates,doc/*/examples,initramfs-tools,lintian,man}
    finish_base "$root"
    GOOS=linux GOARCH=$architecture "$go" build -trimpath -buildvcs=false -ldflags='-s -w' -o "$root/bin/restic" ./cmd/restic
    install -D -m 644 LICENSE "$root/usr/share/doc/restic/copyright"
    go_components "$go" "$root/bin/restic" >"$work/debian/$architecture/restic.json"
  done
)
