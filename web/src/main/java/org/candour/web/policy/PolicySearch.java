package org.candour.web.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.prose.Glossary;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.domain.rule.Rule;
import org.candour.web.common.RuleLink;
import org.candour.web.policy.PolicyListPage.Item;
import org.candour.web.policy.PolicyOutline.Topic;

/**
 * Finds the topics of a policy that contain every word of a query. The words may be split between a
 * passage and the titles above it, so a name and "quorum" find the quorum of that body.
 */
final class PolicySearch {
  private static final int MAX_WORDS = 20;
  private static final int MAX_EXCERPT = 280;

  /** A statement, rule or glossary term, with the fragment that leads to it. */
  private record Passage(String text, String fragment) {}

  private record Match(Item item, long titleWords, long passageWords) {}

  private final PolicyOutline outline;
  private final List<String> words;

  PolicySearch(PolicyOutline outline, String query) {
    this.outline = outline;
    this.words =
        Stream.of(normalise(query).split("[^\\p{L}\\p{N}'-]+"))
            .filter(word -> !word.isEmpty())
            .limit(MAX_WORDS)
            .toList();
  }

  /** Returns one result for each matching topic, those with most words in their title first. */
  List<Item> results() {
    if (words.isEmpty()) {
      return List.of();
    }
    return outline
        .topics()
        .flatMap(topic -> match(topic).stream())
        .sorted(
            Comparator.comparingLong(Match::titleWords)
                .thenComparingLong(Match::passageWords)
                .reversed())
        .map(Match::item)
        .toList();
  }

  private Optional<Match> match(Topic topic) {
    String parent = outline.parentTitle(topic);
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
                    new Item(
                        topic.title(),
                        outline.urlOf(topic.id()) + passage.fragment(),
                        parent,
                        excerpt(passage.text())),
                    countWords(topic.title()),
                    countWords(passage.text())));
  }

  private long countWords(String text) {
    String normalised = normalise(text);
    return words.stream().filter(normalised::contains).count();
  }

  private int firstMatch(String text) {
    String normalised = normalise(text);
    return words.stream().mapToInt(normalised::indexOf).filter(at -> at >= 0).min().orElse(0);
  }

  private static String normalise(String text) {
    return text.toLowerCase(Locale.UK).replace('’', '\'');
  }

  private static Stream<Passage> passages(Topic topic) {
    return Stream.concat(
        topic.clauses().stream().flatMap(PolicySearch::passages),
        topic.terms().stream().map(PolicySearch::passage));
  }

  private static Stream<Passage> passages(PolicyClause clause) {
    String fragment = RuleLink.to(clause.rule().id().value());
    return Stream.concat(
        clause.statements().stream().map(statement -> new Passage(text(statement), fragment)),
        clause.rules().map(rule -> new Passage(text(rule), RuleLink.to(rule.id().value()))));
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
            Stream.of(rule.says(), rule.cites().words() + " (rule " + rule.id().value() + ")."),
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
}
