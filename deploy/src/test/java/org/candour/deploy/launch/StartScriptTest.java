package org.candour.deploy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of the script, with stand-ins for Maven, Java, the platform and its MariaDB. */
@DisplayName("deploy/start, in a checkout whose path has a space")
class StartScriptTest {
  private static final String INSTALL = "Install MariaDB 11.4 or later";
  private static final String STARTED = "-jar deploy/target/dist/candour.jar";
  private static final String TOO_OLD = "echo mariadb  Ver 15.1 Distrib 10.11.19-MariaDB, for x";

  private Path checkout;

  @BeforeEach
  void install(@TempDir Path folder) throws IOException {
    checkout = folder.resolve("my checkout");
    for (String script : List.of("start", "choose-jdk", "require-database")) {
      write("deploy/" + script, Files.readString(Path.of(script)));
    }
    for (String name : List.of("mvn", "java", "javac")) {
      program(name, "echo " + name + " \"$@\"");
    }
    program("uname", "echo Darwin arm64");
  }

  @Test
  void starts_on_a_mac_with_a_recent_mariadb() throws Exception {
    for (String version : List.of("11.4.2", "12.0.2")) {
      program("mariadb", "echo mariadb from " + version + "-MariaDB, client 15.2 for osx10.20");
      start(Map.of()).expect(0, STARTED);
    }
  }

  @Test
  void says_what_to_install_before_it_builds() throws Exception {
    program("mariadb", TOO_OLD);
    start(Map.of()).expect(1, "Darwin arm64", "MariaDB 10.11", "is too old", INSTALL);
    program("mariadb", "echo mysql  Ver 8.4.2 for macos15 on arm64");
    start(Map.of()).expect(1, "MySQL cannot take its place", INSTALL);
    assertThat(checkout.resolve("deploy/target")).doesNotExist();
  }

  @Test
  void needs_no_installed_server_on_linux_unless_it_is_preferred() throws Exception {
    program("uname", "echo Linux x86_64");
    program("mariadb", TOO_OLD);
    start(Map.of()).expect(0, STARTED);
    start(Map.of("CANDOUR_DB_PREFER_INSTALLED", "true")).expect(1, "is too old", INSTALL);
  }

  private CommandRun start(Map<String, String> settings) throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder(checkout.resolve("deploy/start").toString());
    command.environment().clear();
    command.environment().put("PATH", "/usr/bin:/bin");
    command.environment().put("JAVA_HOME", checkout.toString()); // puts the stand-ins first
    command.environment().putAll(settings);
    return CommandRun.of(command);
  }

  private void program(String name, String script) throws IOException {
    write("bin/" + name, "#!/bin/sh\n" + script + "\n");
  }

  private void write(String name, String text) throws IOException {
    Path file = checkout.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
