package org.candour.web.common.help;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HelpPageTest {
  private static final Pattern TARGET = Pattern.compile("(?:href|src)=\"([^\"]*)\"");

  static List<String> topics() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/main/resources/help"))) {
      return files.map(file -> file.getFileName().toString().replace(".md", "")).toList();
    }
  }

  private static List<String> targets(String topic) {
    String html = HelpPage.of(topic).orElseThrow().content().html();
    return TARGET.matcher(html).results().map(link -> link.group(1)).toList();
  }

  @Test
  void the_index_links_to_every_guide() throws IOException {
    assertThat(HelpPage.of(HelpPage.INDEX).orElseThrow().title()).isEqualTo("Help");
    assertThat(targets(HelpPage.INDEX))
        .containsAll(
            topics().stream()
                .filter(topic -> !topic.equals(HelpPage.INDEX))
                .map(topic -> "/help/" + topic)
                .toList());
  }

  /** A link to another page of the manual works in the repository, but not in the service. */
  @ParameterizedTest
  @MethodSource("topics")
  void every_link_and_picture_is_served(String topic) {
    assertThat(targets(topic))
        .allMatch(
            url ->
                url.startsWith("/help/")
                    ? HelpPage.of(url.substring("/help/".length())).isPresent()
                    : url.startsWith("/static/") && HelpPage.class.getResource(url) != null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "no-such-guide", "../pages/help/help", "INDEX"})
  void any_other_name_is_not_found(String topic) {
    assertThat(HelpPage.of(topic)).isEmpty();
  }
}
