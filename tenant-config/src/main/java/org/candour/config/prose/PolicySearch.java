package org.candour.config.prose;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.rule.Rule;

/**
 * Finds the topics of a policy that contain every word of a query. The words may be split between a
 * passage and the titles above it, so a name and "quorum" find the quorum of that body.
 */
public final class PolicySearch {
  private static final int MAX_WORDS = 20;
  private static final int MAX_EXCERPT = 280;

  /** The words that people search a policy for, with the policy's words for the same thing. */
  private static final List<List<String>> SYNONYMS =
      List.of(
          List.of(
              "deadline",
              "deadlines",
              "timescale",
              "timescales",
              "timeframe",
              "time limit",
              "is due"),
          List.of("quorum", "quorate", "quoracy", "inquorate"),
          List.of("escalation", "escalate", "dispute", "disputes", "disagreement"),
          List.of("agency", "agencies", "organisation", "organisations", "organization"),
          List.of("member", "members", "membership", "seat", "seats"),
          List.of("vote", "votes", "voting", "majority"),
          List.of("chair", "chairperson", "chairman"),
          List.of("deputy", "deputies", "substitute"),
          List.of("form", "forms", "question", "questions"),
          List.of("criteria", "criterion", "threshold", "thresholds"),
          List.of("extension", "extend", "extensions"),
          List.of("retention", "disposal", "kept for"),
          List.of("notify", "notifies", "notification", "notice"),
          List.of("frequency", "how often", "meets"));

  /** A statement, rule or glossary term, with the id of its rule; empty if it has none. */
  private record Passage(String text, String rule) {}

  /**
   * A topic that matches.
   *
   * @param within the title of the topic that lists it; empty at the top level
   * @param rule the id of the rule that matches best
   */
  public record Result(
      String section, String title, String within, Optional<String> rule, String excerpt) {}

  private record Match(Result result, long titleWords, long passageWords) {}

  private final List<PolicyTopic> topics;
  private final List<String> words;

  public PolicySearch(PlainPolicy policy, String query) {
    this.topics = PolicyTopic.of(policy);
    this.words =
        Stream.of(normalise(query).split("[^\\p{L}\\p{N}'-]+"))
            .filter(word -> !word.isEmpty())
            .limit(MAX_WORDS)
            .toList();
  }

  /** Returns one result for each matching topic, those with most words in their title first. */
  public List<Result> results() {
    if (words.isEmpty()) {
      return List.of();
    }
    return topics.stream()
        .flatMap(topic -> match(topic).stream())
        .sorted(
            Comparator.comparingLong(Match::titleWords)
                .thenComparingLong(Match::passageWords)
                .reversed())
        .map(Match::result)
        .toList();
  }

  private Optional<Match> match(PolicyTopic topic) {
    String parent =
        topics.stream()
            .filter(other -> other.id().equals(topic.parentId()))
            .map(PolicyTopic::title)
            .findFirst()
            .orElse("");
    String titles = parent + " " + topic.title() + " ";
    return Stream.concat(passages(topic), Stream.of(new Passage("", "")))
        .filter(passage -> countWords(titles + passage.text()) == words.size())
        .max(
            Comparator.<Passage>comparingLong(passage -> countWords(passage.text()))
                // A statement starts with its topic, so an early match is the most relevant.
                .thenComparing(passage -> firstMatch(passage.text()), Comparator.reverseOrder()))
        .map(
            passage ->
                new Match(
                    new Result(
                        topic.id(),
                        topic.title(),
                        parent,
                        Optional.of(passage.rule()).filter(id -> !id.isEmpty()),
                        excerpt(passage.text())),
                    countWords(topic.title()),
                    countWords(passage.text())));
  }

  private long countWords(String text) {
    String normalised = normalise(text);
    return words.stream().filter(word -> indexWithSynonyms(normalised, word) >= 0).count();
  }

  private int firstMatch(String text) {
    String normalised = normalise(text);
    return words.stream()
        .mapToInt(word -> indexWithSynonyms(normalised, word))
        .filter(at -> at >= 0)
        .min()
        .orElse(0);
  }

  private static String normalise(String text) {
    return text.toLowerCase(Locale.UK).replace('’', '\'');
  }

  private static Stream<Passage> passages(PolicyTopic topic) {
    return Stream.concat(
        topic.clauses().stream().flatMap(PolicySearch::passages),
        topic.terms().stream().map(PolicySearch::passage));
  }

  private static Stream<Passage> passages(PolicyClause clause) {
    String ruleId = clause.rule().id().value();
    return Stream.concat(
        clause.statements().stream().map(statement -> new Passage(text(statement), ruleId)),
        clause.rules().map(rule -> new Passage(text(rule), rule.id().value())));
  }

  private static Passage passage(Glossary.Term term) {
    return new Passage(
        term.name() + ": " + term.means() + term.reading().map(note -> " " + note).orElse(""), "");
  }

  private static String text(PolicyStatement statement) {
    return statement.topic() + ": " + PolicyStatement.joinLines(statement.lines().toList());
  }

  private static String text(Rule rule) {
    return Stream.concat(
            Stream.of(
                rule.text(), rule.cites().displayText() + " (rule " + rule.id().value() + ")."),
            rule.assumed().stream())
        .collect(Collectors.joining(" "));
  }

  /** Shortens a long passage to whole words, starting just before the first match. */
  private String excerpt(String text) {
    if (text.length() <= MAX_EXCERPT) {
      return text;
    }
    int from = text.lastIndexOf(' ', firstMatch(text) - MAX_EXCERPT / 4) + 1;
    int to = text.indexOf(' ', from + MAX_EXCERPT);
    return (from > 0 ? "… " : "")
        + (to < 0 ? text.substring(from) : text.substring(from, to) + " …");
  }

  /** Returns the position of a word, or of a synonym, in lower-case text; -1 if there is none. */
  private static int indexWithSynonyms(String text, String word) {
    return text.contains(word)
        ? text.indexOf(word)
        : SYNONYMS.stream()
            .filter(group -> group.contains(word))
            .flatMap(List::stream)
            .mapToInt(synonym -> (" " + text).indexOf(" " + synonym))
            .filter(at -> at >= 0)
            .min()
            .orElse(-1);
  }
}
