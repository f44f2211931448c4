package org.candour.config.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.candour.config.error.ErrorCollector;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The cache of values derived from texts")
class TextCacheTest {
  private record Sized(long estimatedBytes) implements TextCache.Value {}

  private final TextCache cache = new TextCache(1_000);
  private final List<String> derived = new ArrayList<>();

  @Test
  void replaces_the_least_recently_used_text_however_often_that_was_used() {
    for (String text : List.of("a", "b", "c", "d", "c", "a")) {
      for (int use = 0; use < 20; use++) {
        get(text, 400);
      }
    }

    assertThat(derived).containsExactly("a", "b", "c", "d", "a");
  }

  @Test
  void neither_keeps_an_oversized_value_nor_evicts_for_it() {
    get("small", 400);
    get("large", 1_000);
    get("large", 1_000);
    get("small", 400);

    assertThat(derived).containsExactly("small", "large", "large");
  }

  @Test
  void serves_another_thread_while_a_value_is_being_derived() {
    cache.get(
        Sized.class,
        "slow",
        () ->
            CompletableFuture.supplyAsync(() -> get("other", 1))
                .orTimeout(1, TimeUnit.MINUTES)
                .join());

    assertThat(derived).containsExactly("other");
  }

  @Test
  void weighs_a_tree_by_its_paths_which_can_be_far_longer_than_its_text() {
    String deep =
        ("{" + "k".repeat(100) + ": ").repeat(20) + "[" + "x,".repeat(500) + "]" + "}".repeat(20);

    assertThat(BoundedYamlParser.parse(deep, new ErrorCollector()).orElseThrow().estimatedBytes())
        .isGreaterThan(500 * 20 * 100);
  }

  private Sized get(String text, long bytes) {
    return cache.get(
        Sized.class,
        text,
        () -> {
          derived.add(text);
          return new Sized(bytes);
        });
  }
}
