package org.candour.deploy.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.Stream;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The embedded database's data")
class MariaDbDataFolderTest {
  private static final MariaDbBinaries SERVER = TestMariaDb.PROGRAMS;
  private static final MariaDbVersion OURS = SERVER.version();

  @AutoClose private DataDirectory home;
  private Path data;

  @BeforeEach
  void acquire() throws StartupException {
    home = DataDirectory.acquire(TestDataDirectories.fresh().resolve("my home"));
    data = home.folder().resolve("database/data");
  }

  @Test
  void is_not_opened_by_an_older_server() throws IOException {
    assertRefused(new MariaDbVersion(OURS.major(), OURS.minor() + 4, 0));
    assertRefused(new MariaDbVersion(OURS.major(), OURS.minor(), OURS.patch() + 1));
  }

  @Test
  void is_not_upgraded_by_a_later_series() throws IOException {
    assertRefused(new MariaDbVersion(OURS.major() - 1, OURS.minor(), OURS.patch()));
  }

  @Test
  void is_accepted_by_a_later_patch_release() throws IOException {
    madeBy(new MariaDbVersion(OURS.major(), OURS.minor(), 0));
    assertThatCode(() -> new MariaDbDataFolder(data).requireUsableBy(SERVER))
        .doesNotThrowAnyException();
  }

  @Test
  void is_not_opened_if_mysql_made_it() throws IOException {
    Files.writeString(Files.createDirectories(data).resolve("mysql.ibd"), "MySQL's dictionary");
    assertRefusedUntouched("which MariaDB made it");
  }

  @Test
  @Tag("long")
  void is_made_reopened_and_backed_up_where_the_paths_have_spaces() throws Exception {
    MariaDbBinaries server = MariaDbBinaries.in(linkedAt(home.folder("my server")));
    EmbeddedDatabase.start(server, home).close();
    try (EmbeddedDatabase database = EmbeddedDatabase.start(server, home);
        BackupDatabaseAccount account = BackupDatabaseAccount.create(server, home.folder())) {
      DatabaseLogin login = account.login();
      assertThat(login.url()).isEqualTo(database.owner().url());
      try (Connection connection =
          DriverManager.getConnection(login.url(), login.user(), login.password())) {
        assertThat(connection.getMetaData().getDatabaseProductVersion()).contains(OURS.toString());
      }
    }
  }

  /** Links to single files, so that whatever deletes the copy cannot reach the server's own. */
  private static Path linkedAt(Path copy) throws IOException {
    Path folder = SERVER.folder();
    Path share =
        Stream.of("share/mariadb", "share/mysql", "share")
            .map(folder::resolve)
            .filter(path -> Files.exists(path.resolve("english/errmsg.sys")))
            .findFirst()
            .orElseThrow();
    Stream<Path> programs =
        Stream.of(
                "bin/mariadb",
                "bin/my_print_defaults",
                "bin/mariadb-install-db",
                "scripts/mariadb-install-db",
                "bin/mariadbd",
                "sbin/mariadbd",
                "libexec/mariadbd")
            .map(folder::resolve);
    try (Stream<Path> shared = Files.walk(share)) {
      for (Path file : Stream.concat(programs, shared).filter(Files::isRegularFile).toList()) {
        Path link = copy.resolve(folder.relativize(file));
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, file);
      }
    }
    return copy;
  }

  private void madeBy(MariaDbVersion maker) throws IOException {
    Path file = Files.createDirectories(data).resolve(MariaDbDataFolder.VERSION_FILE);
    Files.writeString(file, maker + "-MariaDB");
  }

  private void assertRefused(MariaDbVersion maker) throws IOException {
    madeBy(maker);
    assertRefusedUntouched("made by MariaDB " + maker, "so MariaDB " + OURS, "back up");
  }

  private void assertRefusedUntouched(String... phrases) throws IOException {
    List<String> before = files();
    assertThatThrownBy(() -> EmbeddedDatabase.start(SERVER, home).close())
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll(phrases);
    assertThat(files()).isEqualTo(before);
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.walk(home.folder())) {
      return files.map(file -> file + " " + file.toFile().lastModified()).sorted().toList();
    }
  }
}
