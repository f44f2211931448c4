package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.StoredFramework;
import org.candour.domain.pathway.ReviewType;
import org.candour.proof.ByteString;

/**
 * A policy in which each name of one type of review ends with a made-up word. A search can then
 * tell the review's name from the same words in a step's name or an outcome's label.
 */
record MarkedPolicy(String text) {
  /** Where a name comes from. */
  enum Mark {
    TYPE,
    OUTCOME,
    /** The outcome, in the policy's next version. */
    REVISED;

    private static final Pattern EXCERPT = Pattern.compile("(?i).{0,100}?zq\\w+");

    private String word() {
      return "zq" + name().toLowerCase(Locale.ROOT);
    }

    static Set<Mark> in(Object words) {
      String text = words.toString().toLowerCase(Locale.ROOT);
      return Stream.of(values())
          .filter(mark -> text.contains(mark.word()))
          .collect(Collectors.toSet());
    }

    /** Returns each mark with the words before it. */
    static List<String> excerpts(Object words) {
      return EXCERPT.matcher(words.toString()).results().map(MatchResult::group).toList();
    }
  }

  static MarkedPolicy of(String policy, ReviewType type) {
    String typeName = "(?s)(\\n  %s:.*?name: %s)".formatted(type.id(), Pattern.quote(type.name()));
    String text =
        policy
            .replaceFirst(typeName, "$1 " + Mark.TYPE.word())
            .replaceAll("(?<!also )(called: [^,}\\n]*\\w)", "$1 " + Mark.OUTCOME.word());
    assertThat(Mark.in(text)).containsOnly(Mark.TYPE, Mark.OUTCOME);
    return new MarkedPolicy(text);
  }

  /** Publishes the next version, in which the outcomes give other names, and waits for it. */
  void revise(World world) {
    int version = world.framework().version() + 1;
    Instant now = world.clock().instant();
    LocalDate from = world.clock().today().plusDays(1);
    ByteString next =
        ByteString.utf8(
            Developments.shortened(
                text.replace(Mark.OUTCOME.word(), Mark.REVISED.word()), version, from));
    StoredFramework stored = new StoredFramework(version, from, next, next.sha256(), now);
    world
        .services()
        .queries()
        .store()
        .inTransactionWithRetry(
            tx -> {
              tx.partnerships().publish(world.framework().partnership(), stored);
              return stored;
            });
    world.clock().advance(Duration.ofDays(1));
  }
}
