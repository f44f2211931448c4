package org.candour.config.review;

import static org.candour.config.parser.InformalInputNormaliser.NUMBER_WORDS;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.config.form.EditablePolicy;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.domain.rule.Rule;

/**
 * A rule whose wording no longer agrees with what the draft sets.
 *
 * @param at the document path of the setting
 * @param message the disagreement, as a sentence
 * @param suggested the wording with the new number in it, or unchanged if there is no one number
 */
public record WordingMismatch(
    String rule, String at, String message, String text, String suggested) {
  private static final String OWN_FIGURE = " In our own policy, this is ";

  private static final Pattern AMOUNT =
      Pattern.compile(
          "(?i)(?<![\\w.-])(\\d{1,4}|"
              + String.join("|", NUMBER_WORDS)
              + ")\\b(?! unchanged)(?:[ -](working day|day|week|month|hour|year)s?\\b)?");

  /** A description quotes the names of steps and facts, whose numbers set nothing. */
  private static final Pattern NAME = Pattern.compile("“[^“”]*”");

  /** A number as written, with its unit of time if it has one. */
  private record Amount(int number, String unit, String written) {
    static List<Amount> setBy(List<String> description) {
      return in(NAME.matcher(String.join(" ", description)).replaceAll("“”"));
    }

    static List<Amount> in(String text) {
      return AMOUNT
          .matcher(text)
          .results()
          .map(
              found -> {
                String number = found.group(1).toLowerCase(Locale.UK);
                return new Amount(
                    NUMBER_WORDS.contains(number)
                        ? NUMBER_WORDS.indexOf(number)
                        : Integer.parseInt(number),
                    Objects.requireNonNullElse(found.group(2), "").toLowerCase(Locale.UK),
                    found.group());
              })
          .distinct()
          .toList();
    }

    boolean isIn(List<Amount> others) {
      return others.stream()
          .anyMatch(
              other ->
                  number == other.number
                      && (unit.isEmpty() || other.unit.isEmpty() || unit.equals(other.unit)));
    }
  }

  /**
   * Returns the disagreements that a draft introduces. Those in its base version are left alone.
   */
  static List<WordingMismatch> between(
      PlainPolicy base,
      PlainPolicy draft,
      EditablePolicy text,
      List<PolicyChanges.Changed> changes) {
    Map<String, String> before = wording(base);
    Map<String, String> now = wording(draft);
    Set<String> national =
        base.rules().stream().filter(Rule::national).map(Rule::text).collect(Collectors.toSet());
    List<WordingMismatch> found = new ArrayList<>();
    for (PolicyChanges.Changed change : changes) {
      String message = now.get(change.rule());
      if (message != null
          && !change.topic().equals(PolicyChanges.THE_RULE)
          && !change.was().isEmpty()
          && !change.is().isEmpty()) {
        inChange(change, message, message.equals(before.get(change.rule())), national, text)
            .ifPresent(found::add);
      }
    }
    Set<PolicyClause> unchanged = base.clauses().collect(Collectors.toSet());
    for (PolicyClause clause : draft.clauses().toList()) {
      if (!unchanged.contains(clause)) {
        inClause(clause, national, text)
            .filter(other -> found.stream().noneMatch(other::isSameAs))
            .filter(other -> !hasSameAmounts(base, clause))
            .map(other -> describedAnotherTime(base, clause) ? other.withoutSuggestion() : other)
            .ifPresent(found::add);
      }
    }
    return List.copyOf(found);
  }

  /** Returns whether the base version has the same disagreement, perhaps under another name. */
  private static boolean hasSameAmounts(PlainPolicy base, PolicyClause clause) {
    List<Amount> written = Amount.in(clause.rule().text());
    List<Amount> set = times(clause);
    return base.clauses()
        .filter(
            old ->
                written.stream().allMatch(amount -> old.rule().text().contains(amount.written())))
        .anyMatch(old -> Amount.in(old.rule().text()).equals(written) && times(old).equals(set));
  }

  /**
   * Returns whether the base version has the same words over a different length of time. They may
   * then be about something else, such as how often a panel meets.
   */
  private static boolean describedAnotherTime(PlainPolicy base, PolicyClause clause) {
    List<Amount> written = Amount.in(clause.rule().text());
    return base.clauses()
        .filter(old -> old.rule().text().equals(clause.rule().text()) && !old.rule().national())
        .map(WordingMismatch::times)
        .anyMatch(set -> !set.isEmpty() && set.stream().noneMatch(time -> time.isIn(written)));
  }

  private WordingMismatch withoutSuggestion() {
    return new WordingMismatch(rule, at, message, text, text);
  }

  private boolean isSameAs(WordingMismatch other) {
    return rule.equals(other.rule) && at.equals(other.at);
  }

  private static Map<String, String> wording(PlainPolicy policy) {
    return policy.rules().stream().collect(Collectors.toMap(rule -> rule.id().value(), Rule::text));
  }

  /**
   * Finds a number that left the setting but is still in the wording, or a quorum that changed
   * alone.
   */
  private static Optional<WordingMismatch> inChange(
      PolicyChanges.Changed change,
      String message,
      boolean sameWording,
      Set<String> national,
      EditablePolicy text) {
    List<Amount> was = Amount.setBy(change.was());
    List<Amount> is = Amount.setBy(change.is());
    List<Amount> written = Amount.in(message);
    List<Amount> fresh = is.stream().filter(amount -> !amount.isIn(was)).toList();
    Optional<Amount> stale =
        written.stream().filter(amount -> amount.isIn(was) && !amount.isIn(is)).findFirst();
    if (stale.isPresent()
        && !fresh.isEmpty()
        && fresh.stream().noneMatch(amount -> amount.isIn(written))) {
      return Optional.of(
          of(change.rule(), change.at(), message, stale.get(), fresh.get(0), national, text));
    }
    boolean quorum =
        sameWording
            && change.at().contains(".quorum")
            && (fresh.isEmpty() || fresh.stream().noneMatch(amount -> amount.isIn(written)))
            && (change.was().size() != change.is().size()
                || !fresh.isEmpty()
                || commas(change.was()) != commas(change.is()));
    return quorum
        ? Optional.of(
            new WordingMismatch(
                change.rule(),
                change.at(),
                "The quorum of “"
                    + text.breadcrumb(change.at())
                    + "” has changed, but the wording of its rule has not.",
                message,
                message))
        : Optional.empty();
  }

  /**
   * A list that gains or loses an organisation changes its punctuation, unlike one that is renamed.
   */
  private static long commas(List<String> lines) {
    return Pattern.compile(",| and | or ").matcher(String.join(" ", lines)).results().count();
  }

  /** Finds wording that gives a length of time which none of the rule's settings here has. */
  private static Optional<WordingMismatch> inClause(
      PolicyClause clause, Set<String> national, EditablePolicy text) {
    String message = clause.rule().text();
    List<Amount> set = times(clause);
    List<Amount> written = Amount.in(message);
    if (set.isEmpty() || set.stream().anyMatch(amount -> amount.isIn(written))) {
      return Optional.empty();
    }
    String at =
        clause.statements().stream()
            .filter(statement -> !times(statement).isEmpty())
            .findFirst()
            .orElseThrow()
            .at();
    return written.stream()
        .filter(amount -> !amount.unit().isEmpty())
        .findFirst()
        .map(
            amount ->
                of(clause.rule().id().value(), at, message, amount, set.get(0), national, text));
  }

  private static List<Amount> times(PolicyClause clause) {
    return clause.statements().stream().flatMap(statement -> times(statement).stream()).toList();
  }

  private static List<Amount> times(PolicyStatement statement) {
    return Amount.setBy(statement.lines().toList()).stream()
        .filter(amount -> !amount.unit().isEmpty())
        .toList();
  }

  /** A national rule's words are not the partnership's to change, so its own figure is added. */
  private static WordingMismatch of(
      String rule,
      String at,
      String message,
      Amount written,
      Amount set,
      Set<String> national,
      EditablePolicy text) {
    boolean isNational = national.contains(message) && !message.contains(OWN_FIGURE);
    String replacement =
        written.unit().isEmpty() || set.unit().isEmpty()
            ? written.written().replaceFirst("\\w+", Integer.toString(set.number()))
            : set.written();
    return new WordingMismatch(
        rule,
        at,
        (isNational ? "The national rule says " : "Your document says ")
            + written.written()
            + ", but “"
            + text.breadcrumb(at)
            + "” is set to "
            + set.written()
            + ".",
        message,
        isNational
            ? message + OWN_FIGURE + set.written() + "."
            : message.replaceFirst(
                "\\b" + Pattern.quote(written.written()) + "\\b",
                Matcher.quoteReplacement(replacement)));
  }
}
