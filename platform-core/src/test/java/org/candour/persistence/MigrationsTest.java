package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Nodes are upgraded one at a time, so two releases share the schema for a while. */
@DisplayName("A migration is compatible with the previous release")
class MigrationsTest {
  private static final int FIRST = 39;
  private static final int FIRST_INVISIBLE = 42;
  private static final int FIRST_CLUSTER_SAFE = 43;
  private static final Pattern TRIGGER =
      Pattern.compile("(?i)\\bcreate\\s+trigger\\b[^;]*?\\bon\\s+(\\w+)");
  private static final Pattern WIDENS =
      Pattern.compile("(?i)\\badd\\s+column\\b(?!([^,;(]|\\([^)]*\\))*\\binvisible\\b)");
  private static final Pattern NAME = Pattern.compile("V(\\d+)__.*\\.sql");
  private static final Pattern TAKES =
      Pattern.compile(
          "(?i)\\bdrop\\s+(table|column)\\b|\\brename\\b|\\bchange\\s+column\\b"
              + "|\\badd\\s+column\\b(?=[^,;]*\\bnot\\s+null\\b)(?![^,;]*\\bdefault\\b)");

  @Test
  void it_neither_drops_a_column_nor_makes_one_mandatory() throws Exception {
    List<Path> all = migrations();
    assertFalse(all.isEmpty());
    assertEquals(List.of(), all.stream().filter(file -> has(file, TAKES)).toList());
  }

  /** The driver caches the column count of a statement's result and fails if it grows. */
  @Test
  void no_query_depends_on_the_column_count_of_a_table() throws Exception {
    assertEquals(
        List.of(),
        migrations().stream()
            .filter(file -> number(file) >= FIRST_INVISIBLE && has(file, WIDENS))
            .toList(),
        "Add a column as invisible, and name it where it is read.");
  }

  /**
   * Galera does not order a new trigger against writes to its table's parent. MariaDB aborts if it
   * applies one from another server meanwhile, and the migration is left half applied.
   */
  @Test
  void no_trigger_is_created_on_a_table_that_has_a_foreign_key() throws Exception {
    StringBuilder history = new StringBuilder();
    for (Path file : migrationsFrom(1)) {
      String sql = Files.readString(file);
      Matcher trigger = TRIGGER.matcher(sql);
      while (number(file) >= FIRST_CLUSTER_SAFE && trigger.find()) {
        assertFalse(
            hasForeignKey(history + sql.substring(0, trigger.start()), trigger.group(1)),
            file.getFileName() + ": add the foreign key after “" + trigger.group() + "”.");
      }
      history.append(sql);
    }
  }

  private static boolean hasForeignKey(String sql, String table) {
    return Pattern.compile("(?i)\\btable\\s+" + table + "\\b[^;]*\\breferences\\b")
        .matcher(sql)
        .find();
  }

  private static List<Path> migrations() throws IOException, URISyntaxException {
    return migrationsFrom(FIRST);
  }

  private static List<Path> migrationsFrom(int first) throws IOException, URISyntaxException {
    Path folder =
        Path.of(Objects.requireNonNull(Schema.class.getResource("/db/migration")).toURI());
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> number(file) >= first)
          .sorted(Comparator.comparingInt(MigrationsTest::number))
          .toList();
    }
  }

  private static int number(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    return name.matches() ? Integer.parseInt(name.group(1)) : 0;
  }

  private static boolean has(Path file, Pattern what) {
    try {
      return what.matcher(Files.readString(file)).find();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
