package org.candour.domain.body;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/**
 * A chair rule that depends on case facts. The first matching line decides, falling back to {@code
 * otherwise}.
 *
 * <p>While an earlier line is unknown, a later match is not conclusive, so the result lists every
 * post that is still possible.
 */
public record ChairByCase(List<Line> lines, String otherwise) implements ChairRule {
  public ChairByCase {
    lines = List.copyOf(lines);
  }

  /** A condition and the post that chairs when it is met. */
  public record Line(Criterion when, String post) {}

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    Set<String> possible = possiblePosts(facts);
    String names = Sentence.or(possible.stream().map(register::postName).toList());
    String why = Sentence.and(reasons(facts));
    if (possible.size() == 1) {
      return new Chair(
          Chair.State.SET,
          possible,
          Optional.empty(),
          "The chair for this case is the " + names + sinceClause(why));
    }
    return new Chair(
        Chair.State.NOT_KNOWN,
        possible,
        Optional.empty(),
        "The chair depends on information that has not been recorded: "
            + why
            + ". It will be the "
            + names
            + ".");
  }

  private static String sinceClause(String why) {
    return why.isEmpty() ? "." : ", because " + why + ".";
  }

  /** Returns every post that may still turn out to be the chair. */
  private Set<String> possiblePosts(Facts facts) {
    Set<String> posts = new LinkedHashSet<>();
    for (Line line : lines) {
      Answer answer = line.when().evaluate(facts).answer();
      if (answer != Answer.NO) {
        posts.add(line.post());
      }
      if (answer == Answer.YES) {
        return posts;
      }
    }
    posts.add(otherwise);
    return posts;
  }

  private List<String> reasons(Facts facts) {
    return lines.stream()
        .map(line -> line.when().evaluate(facts))
        .filter(finding -> finding.answer() != Answer.NO)
        .findFirst()
        .map(ChairByCase::subConditions)
        .orElse(List.of());
  }

  private static List<String> subConditions(Finding finding) {
    return finding.because(finding.answer());
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    List<RuleDescription> ruleDescriptions = new ArrayList<>();
    lines.forEach(line -> ruleDescriptions.add(describeLine(line, register, vocabulary)));
    ruleDescriptions.add(
        RuleDescription.of("Otherwise the " + register.postName(otherwise) + " chairs."));
    return new RuleDescription(
        "The chair depends on the case. The first of these that applies is used:",
        ruleDescriptions);
  }

  private static RuleDescription describeLine(Line line, Register register, Vocabulary vocabulary) {
    return line.when()
        .describe(vocabulary)
        .after("The " + register.postName(line.post()) + " chairs when");
  }
}
