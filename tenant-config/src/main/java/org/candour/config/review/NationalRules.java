package org.candour.config.review;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.OptionRestriction;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.parser.NationalRuleParser;
import org.candour.config.prose.PolicyClause;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Rule;
import org.jspecify.annotations.Nullable;

/**
 * Finds the national rules that a draft weakens or removes. It compares the two texts, so it does
 * not matter how the change was made. Any change to a national rule's section counts, unless it is
 * known to be harmless: wording, a stricter limit or an added requirement.
 */
final class NationalRules {
  /** Keys that only affect presentation, or that are compared on the parsed step. */
  private static final Set<String> IGNORED =
      Set.of(
          "name",
          "duty",
          "decision",
          "endorsement",
          "task",
          "done",
          "event",
          "hint",
          "words",
          "stage",
          "stages",
          "clock",
          "phase",
          "milestone",
          "concept",
          "counts as",
          "otherwise",
          "report",
          "register",
          "columns",
          "reference prefix",
          "reminders",
          "notice says",
          "template",
          "prefill",
          "also carries",
          "recommended quorum",
          "if they disagree",
          "after",
          "after one of",
          "deputy",
          "places",
          "agenda");

  /** Keys that relax a rule by being added. */
  private static final Set<String> RELAXING =
      Set.of(
          "when", "for", "unless answered", "needed until", "only who answered", "until", "closes");

  /** Lists that are stricter for being longer. */
  private static final Set<String> CUMULATIVE = Set.of("tells", "facts", "each of", "not if");

  private final Framework was;
  private final Framework is;
  private final EditablePolicy before;
  private final EditablePolicy after;
  private final Set<String> national;
  private final Map<String, Set<String>> changes = new LinkedHashMap<>();
  private final Map<String, String> places = new HashMap<>();
  private final Map<String, Set<String>> settings = new HashMap<>();
  private final Set<String> weakened = new HashSet<>();

  NationalRules(Framework was, EditablePolicy before, Framework is, EditablePolicy after) {
    this.was = was;
    this.is = is;
    this.before = before;
    this.after = after;
    this.national = in(was);
  }

  /** Versions from before rules could be marked are covered by their citations and fixed limits. */
  private static Set<String> in(Framework framework) {
    Stream<Rule> fixed =
        framework.pathways().stream()
            .flatMap(review -> review.steps().stream())
            .flatMap(step -> step.limits().stream())
            .filter(
                limit ->
                    limit.shape() instanceof TimeLimitShape.Within within
                        && !within.limit().skippingClosures().equals(within.limit()))
            .map(TimeLimit::rule);
    boolean marked = framework.rules().values().stream().anyMatch(Rule::national);
    return Stream.concat(
            framework.rules().values().stream()
                .filter(rule -> rule.national() || rule.cites().isLaw()),
            marked ? Stream.empty() : fixed)
        .map(rule -> rule.id().value())
        .collect(Collectors.toSet());
  }

  List<Departure> departures() {
    List<String> removed = new ArrayList<>();
    for (String path : before.layout().paths()) {
      String at = EditablePolicy.parentPath(path);
      if (path.endsWith(".rule")
          && before.layout().value(path).orElse("") instanceof String rule
          && national.contains(rule)
          && removed.stream().noneMatch(gone -> PolicyTree.within(at, gone))) {
        compareSection(at, rule, removed);
      }
    }
    was.pathways().forEach(review -> review.steps().forEach(step -> compareStep(review, step)));
    Map<String, Object> old = before.keys(NationalRuleParser.DEPARTURES);
    Map<String, Object> reasons = after.keys(NationalRuleParser.DEPARTURES);
    return changes.entrySet().stream()
        .map(
            change -> {
              String rule = change.getKey();
              return new Departure(
                  rule,
                  Objects.requireNonNull(was.rules().get(rule)).text(),
                  places.getOrDefault(rule, ""),
                  settings.getOrDefault(rule, Set.of()),
                  List.copyOf(change.getValue()),
                  Optional.ofNullable(reasons.get(rule))
                      .filter(reason -> !reason.equals(old.get(rule)))
                      .map(Object::toString)
                      .filter(reason -> !reason.isBlank()),
                  !weakened.contains(rule));
            })
        .toList();
  }

  private void compareSection(String at, String rule, List<String> removed) {
    String outermost = at;
    for (String path = at; !path.isEmpty(); path = EditablePolicy.parentPath(path)) {
      if (!after.layout().has(path) && before.keys(path).containsKey("rule")) {
        outermost = path;
      }
    }
    Optional<String> now = counterpart(at, rule);
    if (isStepLimit(at) && !(now.isEmpty() && !isStepLimit(outermost))) {
      return;
    }
    if (now.isEmpty()) {
      removed.add(outermost);
      add(rule, outermost, outermost, "removed");
      return;
    }
    Optional<Rule> current =
        Optional.ofNullable(after.keys(now.get()).get("rule")).map(is.rules()::get);
    current
        .map(other -> weakening(Objects.requireNonNull(was.rules().get(rule)), other))
        .orElse(Optional.of("no longer required"))
        .ifPresent(how -> add(rule, at, at, how));
    compareKeys(rule, at, before.keys(at), after.keys(now.get()));
  }

  private static boolean isStepLimit(String at) {
    return at.matches("(reviews\\.[^.]+\\.steps|case duties)\\.[^.]+\\.(limits|extension).*");
  }

  /** List items are matched by rule, because their positions shift. */
  private Optional<String> counterpart(String at, String rule) {
    if (!at.contains("[") || after.layout().value(at + ".rule").equals(Optional.of(rule))) {
      return Optional.of(at).filter(after.layout()::has);
    }
    String list = withoutPositions(at);
    return after.layout().paths().stream()
        .filter(
            path -> path.endsWith(".rule") && after.layout().value(path).equals(Optional.of(rule)))
        .map(EditablePolicy::parentPath)
        .filter(path -> list.equals("rules") || withoutPositions(path).equals(list))
        .findFirst()
        .or(
            () ->
                Optional.of(at)
                    .filter(
                        path ->
                            after.keys(path).get("rule") instanceof String id
                                && !was.rules().containsKey(id)));
  }

  private static String withoutPositions(String path) {
    return path.replaceAll("\\[\\d+]", "");
  }

  /** Describes how a rule's enforcement or standing has been lowered; empty if it has not. */
  static Optional<String> weakening(Rule old, Rule now) {
    if (now.level().compareTo(old.level()) > 0) {
      return Optional.of(
          PolicyClause.describeEnforcement(old) + " → " + PolicyClause.describeEnforcement(now));
    }
    if (old.level() == now.level() && old.setAside().isPresent() && now.setAside().isEmpty()) {
      return Optional.of("anyone can now depart from it with a reason");
    }
    return (old.national() && !now.national())
            || (old.cites().isLaw() && !now.cites().isLaw() && !now.national())
        ? Optional.of("no longer marked as a national rule")
        : Optional.empty();
  }

  private void compareKeys(
      String rule, String at, Map<String, Object> old, Map<String, Object> now) {
    for (String key :
        Stream.concat(old.keySet().stream(), now.keySet().stream()).distinct().toList()) {
      boolean skipped =
          IGNORED.contains(key)
              || PolicySectionRemoval.RULE_DEFINITION_KEYS.contains(key)
              || (PolicyTree.isStep(at) && PolicyTree.LIMIT_KEYS.contains(key));
      if (!skipped && !Objects.equals(old.get(key), now.get(key))) {
        compareKey(rule, at, key, old.get(key), now.get(key));
      }
    }
  }

  private void compareKey(
      String rule, String at, String key, @Nullable Object old, @Nullable Object now) {
    String path = at + "." + key;
    if (old == null || old.equals("not set") || old.equals("no")) {
      if (RELAXING.contains(key) && !"no".equals(now)) {
        report(rule, path, key.equals("closes") ? "now ends the review" : "applies in fewer cases");
      }
    } else if (key.equals("who")) {
      changes(rule, at, path)
          .add(
              where(at)
                  + ": "
                  + WordDiff.of(
                      named(before, old), named(after, Objects.requireNonNullElse(now, "no one"))));
    } else if (hasOwnRule(old) || (at.endsWith(".asks") && now == null)) {
      // It is compared under its own rule, or it is an optional question.
      return;
    } else if (key.equals("when") || key.equals("for")) {
      if (now != null && !withoutWording(old).equals(withoutWording(now))) {
        report(rule, path, "applies to different cases");
      }
    } else if (old instanceof Map<?, ?>
        && (now instanceof Map<?, ?>
            || key.equals("asks")
            || key.equals("steps")
            || key.equals("tests"))) {
      compareKeys(rule, path, PolicyTree.keys(old), PolicyTree.keys(now));
    } else if (now == null) {
      report(rule, path, "removed");
    } else if (!isHarmless(at, key, old, now)) {
      report(
          rule,
          path,
          old instanceof String && now instanceof String
              ? WordDiff.of(named(before, old), named(after, now))
              : "changed");
    }
  }

  private static boolean isHarmless(String at, String key, Object old, Object now) {
    boolean label =
        at.matches(".*\\.(options|answers|outcomes|one of|any of)") && old instanceof String;
    return label
        || withoutWording(old).equals(withoutWording(now))
        || (CUMULATIVE.contains(key) && PolicyTree.items(now).containsAll(PolicyTree.items(old)));
  }

  private static boolean hasOwnRule(Object value) {
    return PolicyTree.items(value).stream()
        .allMatch(item -> PolicyTree.keys(item).containsKey("rule"));
  }

  private static Object withoutWording(Object value) {
    if (value instanceof List<?> items) {
      return items.size() == 1
          ? withoutWording(items.get(0))
          : items.stream().map(NationalRules::withoutWording).toList();
    }
    if (!(value instanceof Map<?, ?>)) {
      return value;
    }
    Map<String, Object> keys = PolicyTree.keys(value);
    keys.keySet().removeAll(Set.of("words", "name"));
    keys.replaceAll((key, child) -> withoutWording(child));
    return keys;
  }

  private void compareStep(ReviewType review, Step step) {
    Optional<ReviewType> next = is.pathway(review.id());
    Optional<Step> now = next.flatMap(type -> type.step(step.id()));
    if (next.isEmpty() || now.isEmpty()) {
      return;
    }
    String at = PolicyTree.pathOf(review, step.id());
    for (TimeLimit limit : step.limits()) {
      if (national.contains(limit.rule().id().value())) {
        LimitComparison.weakening(limit, now.get())
            .ifPresent(how -> add(limit.rule().id().value(), at, at + ".limits", how));
      }
    }
    if (step instanceof Step.Decision old && now.get() instanceof Step.Decision decision) {
      compareOptions(at, old, decision);
    }
    if (national.contains(step.rule().id().value())) {
      compareOrder(review, step, next.get(), now.get())
          .ifPresent(how -> add(step.rule().id().value(), at, at + ".after", how));
    }
  }

  /** Finds new ways to avoid a review in the cases where a national rule requires one. */
  private void compareOptions(String at, Step.Decision old, Step.Decision now) {
    for (DecisionOption none : old.options()) {
      String rule = none.rule().orElse(old.rule()).id().value();
      if (!none.concepts().contains(OptionRestriction.NO_REVIEW)
          || none.onlyWhen().isEmpty()
          || !national.contains(rule)) {
        continue;
      }
      for (DecisionOption option : now.options()) {
        boolean known =
            old.options().stream()
                .anyMatch(before -> before.id().equals(option.id()) && canAvoidReview(before));
        if (!known && canAvoidReview(option)) {
          add(
              rule,
              at,
              at + ".options." + option.id(),
              "“" + option.label() + "” can be chosen even when a review is required");
        }
      }
    }
  }

  private static boolean canAvoidReview(DecisionOption option) {
    return option.onlyWhen().isEmpty()
        && option.effect().reopens().isEmpty()
        && !option.concepts().contains(OptionRestriction.STATUTORY_REVIEW);
  }

  private static Optional<String> compareOrder(
      ReviewType review, Step step, ReviewType next, Step now) {
    for (Step earlier : review.steps()) {
      Optional<Step> kept =
          next.step(earlier.id()).filter(other -> review.precedes(earlier.id(), step.id()));
      if (kept.isEmpty()) {
        continue;
      }
      boolean direct =
          step.guard().prerequisites().anyMatch(way -> way.step().equals(earlier.id()));
      if (direct && !next.precedes(earlier.id(), step.id())) {
        return Optional.of("no longer waits for “" + earlier.name() + "”");
      }
      List<String> outcomes = UnreachableSteps.outcomes(earlier);
      boolean always =
          outcomes.stream().allMatch(old -> UnreachableSteps.follows(review, step, earlier, old));
      for (String outcome : UnreachableSteps.outcomes(kept.get())) {
        boolean known = outcomes.contains(outcome);
        boolean expected =
            known
                ? UnreachableSteps.follows(review, step, earlier, outcome)
                : direct && always && kept.get().effect(outcome).reopens().isEmpty();
        if (expected && !UnreachableSteps.follows(next, now, kept.get(), outcome)) {
          return Optional.of(
              known
                  ? "no longer follows “" + UnreachableSteps.label(earlier, outcome) + "”"
                  : "does not follow “" + UnreachableSteps.label(kept.get(), outcome) + "”");
        }
      }
    }
    return Optional.empty();
  }

  private void report(String rule, String path, String how) {
    weakened.add(rule);
    changes(rule, path, path)
        .add(
            FormErrorFormatter.describeLocation(before, path).replaceFirst("\\?$", "")
                + ": "
                + how);
  }

  private void add(String rule, String at, String setting, String how) {
    weakened.add(rule);
    changes(rule, at, setting).add(where(at) + ": " + how);
  }

  private Set<String> changes(String rule, String at, String setting) {
    places.putIfAbsent(rule, at);
    settings.computeIfAbsent(rule, id -> new HashSet<>()).add(setting);
    return changes.computeIfAbsent(rule, id -> new LinkedHashSet<>());
  }

  private String where(String at) {
    String trail = before.breadcrumb(at);
    return trail.isEmpty() ? "The rule" : trail;
  }

  private static String named(EditablePolicy policy, Object value) {
    return FormErrorFormatter.of(policy).value(value.toString());
  }
}
