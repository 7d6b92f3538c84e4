# The formula for a Homebrew tap.
class Qonnect < Formula
  desc "Places applications on Kubernetes clusters by their quality of service"
  homepage "@HOMEPAGE@"
  url "@URL@/qonnect-@VERSION@.tar.gz"
  version "@VERSION@"
  sha256 "@SHA256@"
  license "Apache-2.0"

  depends_on "etcd"
  depends_on "openjdk@25"

  def install
    rm_r Dir["libexec/Linux-*"]
    libexec.install Dir["*"]
    env = Language::Java.overridable_java_home_env("25").merge(QONNECT_PROGRAM: "qonnect")
    (bin/"qonnect").write_env_script libexec/"bin/qonnect", env
  end

  test do
    assert_match version.to_s, shell_output("#{bin}/qonnect version")
  end
end
