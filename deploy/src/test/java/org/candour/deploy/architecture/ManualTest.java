package org.candour.deploy.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.deploy.launch.CommandRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The manual")
class ManualTest {
  private static final Path TOP = Path.of("..").toAbsolutePath().normalize();

  /**
   * Matches a commit hash: seven or forty hex digits, including a numeral. The name of a signature
   * algorithm does not count.
   */
  private static final Pattern COMMIT =
      Pattern.compile(
          "(?<![0-9A-Za-z+=])(?<!JDK-)(?!ed25519)(?=[a-f]*[0-9])([0-9a-f]{7}|[0-9a-f]{40})"
              + "(?![0-9A-Za-z+=])");

  @Test
  void names_no_commit() throws IOException {
    assertEquals(
        List.of(), problems(page -> COMMIT.matcher(text(page)).results().map(MatchResult::group)));
  }

  @Test
  void has_no_dead_link() throws Exception {
    CommandRun.of(new ProcessBuilder("./check-links", "..")).expect(0);
  }

  /** The release archive has the manual without the source, and is not written with a dead link. */
  @Test
  void links_to_no_source_code() throws Exception {
    CommandRun targets = CommandRun.of(new ProcessBuilder("./check-links", "..", "list"));

    assertThat(targets.output().lines()).isNotEmpty().noneMatch(path -> path.endsWith(".java"));
  }

  @Test
  void links_to_each_of_its_pages() throws Exception {
    CommandRun targets = CommandRun.of(new ProcessBuilder("./check-links", "..", "list"));
    assertThat(pagesIn(TOP))
        .map(page -> TOP.relativize(page).toString())
        .filteredOn(page -> !page.equals("README.md"))
        .isNotEmpty()
        .isSubsetOf(targets.output().lines().toList());
  }

  /** Returns the problems on all pages, each with its page. */
  private static List<String> problems(Function<Path, Stream<String>> wrong) throws IOException {
    return pagesIn(TOP).stream()
        .flatMap(page -> wrong.apply(page).map(what -> TOP.relativize(page) + ": " + what))
        .sorted()
        .toList();
  }

  /** Never enters build output, where other tests create and delete files meanwhile. */
  private static List<Path> pagesIn(Path directory) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.filter(path -> isSourcePage(TOP.relativize(path))).toList()) {
        if (Files.isDirectory(entry)) {
          pages.addAll(pagesIn(entry));
        } else if (entry.toString().endsWith(".md")) {
          pages.add(entry);
        }
      }
    }
    return pages;
  }

  /** Checks that a page is neither build output nor hidden, except in {@code .github}. */
  private static boolean isSourcePage(Path page) {
    return Stream.of(page.toString().split("/"))
        .noneMatch(
            part -> part.equals("target") || (part.startsWith(".") && !part.equals(".github")));
  }

  private static String text(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
