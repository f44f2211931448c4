package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Applies retention to one kind of automatic backup: directories named with a common prefix and a
 * date.
 *
 * @param in the parent directory
 * @param names a regular expression for their names
 */
record BackupRetention(Path in, String names) {

  /** Returns whether the backup completed. An interrupted one has no manifest. */
  static boolean isComplete(Path backup) {
    return Files.exists(backup.resolve("manifest.txt"));
  }

  /** Retains the newest {@code maximum} complete backups and deletes the rest. */
  void retainNewest(int maximum) throws IOException {
    List<Path> all;
    try (Stream<Path> folders = Files.list(in)) {
      all =
          folders
              .filter(folder -> in.relativize(folder).toString().matches(names))
              .sorted(Comparator.reverseOrder())
              .toList();
    }
    int whole = 0;
    for (Path folder : all) {
      if (!isComplete(folder) || ++whole > maximum) {
        remove(folder);
      }
    }
  }

  static void remove(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    // delete the manifest first, so that a partly deleted backup never looks complete
    Files.deleteIfExists(folder.resolve("manifest.txt"));
    List<Path> all;
    try (Stream<Path> files = Files.walk(folder)) {
      all = files.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path file : all) {
      Files.delete(file);
    }
  }
}
