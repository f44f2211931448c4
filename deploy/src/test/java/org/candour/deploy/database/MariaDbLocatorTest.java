package org.candour.deploy.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Properties;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The servers here are stand-ins, which give the real servers' answers to {@code --version}. */
@DisplayName("The choice of a server for the embedded database")
class MariaDbLocatorTest {
  private static final String BUNDLED = "Ver 11.4.5-MariaDB for linux-systemd on x86_64";
  private static final String DEBIAN_13 = "Ver 11.8.9-MariaDB-0+deb13u1 from Debian";
  private static final String DEBIAN_12 = "Ver 10.11.19-MariaDB-0+deb12u1 for debian-linux-gnu";
  private static final String MYSQL = "Ver 8.4.2 for Linux on x86_64 (conda-forge)";

  private final Properties properties = new Properties();
  private Path bundled;
  private Path installed;
  private Path onPath;

  @BeforeEach
  void nameFolders(@TempDir Path folder) throws IOException {
    bundled = folder.resolve("dist/mariadb");
    installed = folder.toRealPath().resolve("my servers");
    onPath = installed.resolve("bin");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  void is_the_bundled_one_unless_the_installed_one_is_preferred() throws Exception {
    install(bundled, BUNDLED);
    install(installed, DEBIAN_13);
    assertThat(locate().folder()).isEqualTo(bundled);
    properties.setProperty(MariaDbLocator.PREFER_INSTALLED, "true");
    assertThat(locate().folder()).isEqualTo(installed);
  }

  @Test
  void is_the_installed_one_if_the_bundled_one_is_absent_or_cannot_run() throws Exception {
    install(installed, DEBIAN_13);
    assertThat(locate().client()).isEqualTo(installed.resolve("bin/mariadb"));
    install(bundled, "error while loading shared libraries: libcrypt.so.1");
    assertThat(locate().version()).hasToString("11.8.9");
  }

  @Test
  void follows_a_package_managers_link() throws Exception {
    install(installed, "Ver 12.0.2-MariaDB for osx10.20 on arm64 (Homebrew)");
    onPath = Files.createDirectories(installed.resolveSibling("links"));
    Files.createSymbolicLink(onPath.resolve("mariadb"), installed.resolve("bin/mariadb"));
    assertThat(locate().folder()).isEqualTo(installed);
  }

  @Test
  void refuses_a_server_that_is_too_old() throws IOException {
    install(installed, DEBIAN_12);
    assertRefused("MariaDB 10.11.19, in " + installed + ", is too old");
    install(installed, "Ver 11.3.2-MariaDB");
    assertRefused("is too old");
  }

  @Test
  void refuses_mysql_under_either_name() throws IOException {
    program(installed.resolve("bin/mysqld"), MYSQL);
    assertRefused("no program called mariadb on the PATH", "MySQL cannot take its place");
    install(installed, MYSQL);
    assertRefused("is not a working MariaDB server", MYSQL);
  }

  @Test
  void refuses_a_client_without_its_server() throws IOException {
    program(installed.resolve("bin/mariadb"), "");
    assertRefused("There is no mariadbd in " + installed);
  }

  @Test
  void does_not_replace_a_preferred_server_with_the_bundled_one() throws IOException {
    install(bundled, BUNDLED);
    properties.setProperty(MariaDbLocator.PREFER_INSTALLED, "true");
    assertRefused("candour.db.prefer-installed is true");
  }

  private void assertRefused(String... reasons) {
    assertThatThrownBy(this::locate)
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll(reasons)
        .hasMessageContaining("Install MariaDB 11.4 or later")
        .hasMessageNotContaining("candour.db.url");
  }

  private MariaDbBinaries locate() throws StartupException {
    return MariaDbLocator.locate(
        bundled, new LauncherSettings(properties, Map.of("PATH", onPath.toString())));
  }

  private static void install(Path folder, String version) throws IOException {
    program(folder.resolve("sbin/mariadbd"), version);
    program(folder.resolve("bin/mariadb"), "");
    program(folder.resolve("bin/mariadb-install-db"), "");
  }

  private static void program(Path file, String answer) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\necho '" + answer + "'\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
