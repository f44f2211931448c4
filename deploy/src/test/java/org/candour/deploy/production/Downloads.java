package org.candour.deploy.production;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.deploy.launch.CommandRun;

/** Programs that tests need. Each is downloaded once and unpacked, but not installed. */
final class Downloads {
  private static final Path CACHE = Path.of("target/downloads").toAbsolutePath();

  /**
   * Uses this machine's package lists, or else fresh private ones. It adds the libraries that this
   * machine lacks.
   */
  private static final String FROM_DEBIAN =
      """
      apt="apt-get -qq -o APT::Sandbox::User="
      download() {
        $apt download "$@" $($apt -s install --no-install-recommends "$@" | awk '/^Inst lib/ { print $2 }')
      }
      if ! download "$@"; then
        mkdir -p lists/partial
        printf 'Dir::State::Lists "%s/lists";\\nDir::Cache "%s";\\n' "$(pwd)" "$(pwd)" >apt.conf
        apt="$apt -c apt.conf"
        $apt update
        download "$@"
      fi
      for package in *.deb; do dpkg-deb -x "$package" .; done
      rm -rf ./*.deb ./*.bin lists
      chmod -R ug-s .
      """;

  private static final String FROM_CONDA_FORGE =
      """
      for conda in micromamba mamba conda; do
        ! command -v $conda >/dev/null || break
      done
      rm -rf environment
      $conda create -q -y -p "$(pwd)/environment" --override-channels -c conda-forge "$@"
      """;

  private Downloads() {}

  /** Returns the directory in which these packages are unpacked, as they would be in the root. */
  static Path fromDebian(String... packages) throws IOException, InterruptedException {
    return fetch(FROM_DEBIAN, "Debian, which needs apt-get and dpkg-deb", packages);
  }

  /** Returns the environment in which a program finds the libraries that were unpacked with it. */
  static Map<String, String> libraries(Path unpacked) {
    return Map.of(
        "LD_LIBRARY_PATH",
        unpacked + "/usr/lib/x86_64-linux-gnu:" + unpacked + "/lib/x86_64-linux-gnu");
  }

  /** Returns the directory that has these packages' {@code bin}. */
  static Path fromCondaForge(String... packages) throws IOException, InterruptedException {
    return fetch(FROM_CONDA_FORGE, "conda-forge, which needs micromamba, mamba or conda", packages)
        .resolve("environment");
  }

  private static synchronized Path fetch(String script, String source, String... packages)
      throws IOException, InterruptedException {
    Path folder = CACHE.resolve(String.join("+", packages).replace('=', '-'));
    Path complete = folder.resolve("complete");
    Path lock = Files.createDirectories(folder).resolve("lock");
    try (FileChannel channel =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.lock(); // another test process may want the same packages
      if (Files.exists(complete)) {
        return folder;
      }
      List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh"));
      command.addAll(List.of(packages));
      CommandRun run = CommandRun.of(new ProcessBuilder(command).directory(folder.toFile()));
      if (run.exitCode() != 0) {
        throw new IOException(
            "Cannot download %s from %s.%n%s"
                .formatted(String.join(", ", packages), source, run.output()));
      }
      Files.createFile(complete);
    }
    return folder;
  }
}
