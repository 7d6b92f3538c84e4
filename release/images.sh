# shellcheck shell=bash disable=SC2154
# Builds the three images for every architecture, each as an OCI archive. Nothing runs inside an image, so no engine and no
# emulator is needed.

buildah() {
  command buildah --root "$work/storage" --runroot "$work/run" --storage-driver vfs "$@"
}

# Adds a folder as a layer to an image and prints the id of the result: add_layer IMAGE ARCHITECTURE FOLDER OPTION...
add_layer() {
  local container
  container=$(buildah from --quiet --pull-never --arch "$2" "$1")
  pack "$3" . >"$work/layer.tar"
  buildah add --quiet "$container" "$work/layer.tar" / >/dev/null
  buildah config --os linux --arch "$2" "${@:4}" "$container"
  buildah commit --quiet --rm --identity-label=false --timestamp "$SOURCE_DATE_EPOCH" "$container"
}

# Adds a folder as the last layer to the image of one architecture: finish_image NAME BASE ARCHITECTURE FOLDER OPTION...
finish_image() {
  local id
  id=$(add_layer "${@:2}" \
    --label org.opencontainers.image.version="$version" --label org.opencontainers.image.revision="$revision" \
    --label org.opencontainers.image.source="$homepage" --label org.opencontainers.image.licenses=Apache-2.0)
  buildah manifest add "$1" "containers-storage:$id" >/dev/null
}

# Writes the archive with all architectures of an image: write_image NAME
write_image() {
  buildah manifest push --quiet --all "$1" "oci:$work/$1-$version:$version"
  pack "$work/$1-$version" blobs index.json oci-layout >"$output/$1-$version.oci.tar"
}

# The mover's image names no user, because each Job takes that of its workload, or else root.
build_mover_image() {
  local architecture
  buildah manifest create qonnect-mover >/dev/null
  for architecture in "${architectures[@]}"; do
    finish_image qonnect-mover scratch "$architecture" "$work/debian/$architecture/mover" --env PATH=/bin --cmd "restic version"
    sbom "qonnect-mover-$version-linux-$architecture" "" "$work/debian/$architecture"/{mover,restic}.json
  done
  write_image qonnect-mover
}

build_images() {
  local -A modules=([agent]=agent-sidecar [control]="routes streams signals gateway cli") command=([agent]=qonnect-agent [control]=qonnect-lead)
  local -A bases=()
  local architecture image name
  for architecture in "${architectures[@]}"; do
    bases[$architecture]=$(add_layer scratch "$architecture" "$work/debian/$architecture/base" \
      --env PATH=/opt/qonnect/bin:/opt/qonnect/runtime/bin:/bin --env LANG=C.UTF-8)
  done
  for image in agent control; do
    name=qonnect-$image-$version
    # shellcheck disable=SC2086
    install_modules "$work/$image/opt/qonnect" ${modules[$image]}
    buildah manifest create "qonnect-$image" >/dev/null
    for architecture in "${architectures[@]}"; do
      finish_image "qonnect-$image" "${bases[$architecture]}" "$architecture" "$work/$image" \
        --user 10001 --workingdir /opt/qonnect --cmd "${command[$image]}"
      sbom "$name-linux-$architecture" "${modules[$image]}" "$work/debian/$architecture"/{base,java}.json
    done
    write_image "qonnect-$image"
  done
  build_mover_image
}
